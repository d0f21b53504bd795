"""Connections to a cluster, as its `client.properties` say."""
