"""Text edits in the syntax of each kind of file, and their diffs."""
