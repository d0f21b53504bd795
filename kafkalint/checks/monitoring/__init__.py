"""Checks of the monitoring rules."""
