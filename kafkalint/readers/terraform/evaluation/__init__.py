"""Bounded evaluation of Terraform expressions, with unknown values and origin tracking."""
