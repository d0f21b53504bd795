"""Loading of `.kafkalint.yaml`, and the files that `kafkalint init` generates."""
