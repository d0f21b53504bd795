"""Checks of the rules in `rules/zookeeper`."""
