"""Values, problems, errors, limits and escaping, shared by all other packages."""
