"""File access: discovery, exclusion, the read boundary and Git."""
