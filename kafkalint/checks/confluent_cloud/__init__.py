"""Checks of Confluent Cloud."""
