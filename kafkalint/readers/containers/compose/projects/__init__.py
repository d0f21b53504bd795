"""Group Compose files into projects and merge them."""
