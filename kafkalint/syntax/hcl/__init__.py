"""Parser for HCL, the language of Terraform and OpenTofu, with source positions."""

from kafkalint.syntax.hcl.reader import read, read_expression, read_template

__all__ = ["read", "read_expression", "read_template"]
