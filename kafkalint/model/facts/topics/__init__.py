"""Topics: declared, internal, and those using broker defaults."""
