"""Broker connections configured by `client.properties`."""
