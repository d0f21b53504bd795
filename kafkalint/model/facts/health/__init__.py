"""Current problems of a running cluster."""
