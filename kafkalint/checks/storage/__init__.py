"""Checks of data directories and volumes."""
