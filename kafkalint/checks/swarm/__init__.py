"""Checks of Docker Swarm services."""
