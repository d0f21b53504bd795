"""Go's template language as Helm uses it: enough of it to render charts without Helm."""
