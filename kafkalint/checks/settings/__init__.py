"""Checks of broker settings."""
