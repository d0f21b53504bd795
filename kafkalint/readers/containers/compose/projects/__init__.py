"""Compose projects: which files are started together, and what they say as one."""
