"""Checks of listeners, their ports and their clients."""
