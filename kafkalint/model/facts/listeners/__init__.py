"""Listeners: names, addresses, ports, and whether Kafka accepts them."""
