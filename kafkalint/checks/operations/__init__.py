"""Checks of resources, memory, shutdown, logs, system limits and upgrades."""
