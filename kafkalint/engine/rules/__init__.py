"""Rule files: their loading, validation and selection.

Rules are parsed when there is a cluster, and the built-in ones only once in a process: an audit
gets copies with its own `Selection`, which share the compiled parts.
"""
