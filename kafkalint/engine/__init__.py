"""Rules: their files, and judging clusters by them."""
