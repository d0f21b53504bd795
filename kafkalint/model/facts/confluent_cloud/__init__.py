"""Clusters of Confluent Cloud."""
