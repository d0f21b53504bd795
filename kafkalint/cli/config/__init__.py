"""What a team decides: `.kafkalint.yaml`, accepted findings, and first versions of its files."""
