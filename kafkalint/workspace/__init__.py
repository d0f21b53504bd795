"""Access to files: which are read, which are left out, and what Git knows of them."""
