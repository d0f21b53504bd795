"""From paths to a report: reads files, joins clusters, judges them."""
