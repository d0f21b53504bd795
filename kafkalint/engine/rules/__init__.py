"""Rule files: their loading, validation and selection."""
