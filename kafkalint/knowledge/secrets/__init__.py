"""Detection of secrets in settings and source text."""
