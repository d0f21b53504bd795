"""TLS of listeners."""
