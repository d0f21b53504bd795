"""Defaults and behaviour of Apache Kafka, its container images and its platforms."""
