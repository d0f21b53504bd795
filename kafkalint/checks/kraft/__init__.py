"""Checks of KRaft mode."""
