"""Loading and evaluation of rules, readiness, suppressions, baselines and comparisons."""
