"""Bounded evaluation of Jinja, for Ansible's variables and for templates of configuration files.

`expressions` evaluates one expression, and `templates` runs the statements of a file. Nothing is
compiled or run, and an unknown part stays in the output as a placeholder. The `ansible_` modules
find the plays and tasks that decide which variables a template gets.
"""
