"""Readers for the property files that no deployment uses."""
