"""Assembly of clusters from the results of all readers."""
