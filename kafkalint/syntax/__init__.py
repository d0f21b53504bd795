"""Parsers that turn text into trees with source positions, independent of Kafka."""
