"""Checks of topics, quotas and mirrors."""
