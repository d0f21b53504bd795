"""Check whether an Apache Kafka deployment is ready for production."""

__version__ = "0.4.0"
