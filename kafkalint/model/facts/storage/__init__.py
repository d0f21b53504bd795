"""Data directories and retention."""
