"""What scripts, templates, units, containers and stacks would do, without running them.

Code belongs here if several readers need it. An interpreter claims no files and imports no reader:
a reader passes it a text or a description, and builds its clusters from the result.
"""
