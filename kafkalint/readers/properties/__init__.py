"""Java property files and templates of them, as settings."""
