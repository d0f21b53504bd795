"""Voters and node ids."""
