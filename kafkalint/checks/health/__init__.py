"""Checks of the current state of a running cluster."""
