"""Limits and escapes, so that no input and no bug costs more than the part it happens in."""
