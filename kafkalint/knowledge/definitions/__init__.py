"""Kafka's settings by version: types, defaults, accepted values, former names."""
