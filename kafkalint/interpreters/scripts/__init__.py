"""The files that steps write: user data, the start commands of containers, and Ansible's tasks.

Nothing is run. `files` holds the table from path to text, which only four kinds of step change:
write, append, substitute and unknown. `evaluation` turns the commands of a shell script into such
steps, with `words` for its variables, `file_commands` for the programs that change text and
`programs` for all others. `settings` parses a file of the table.

Conditions are not evaluated. A step that may not run, or whose path is partly unknown, leaves the
lines that it touches in doubt. Unknown text is a placeholder such as `${NAME}` or `$(command)`.
"""

SEARCH_PATH = ("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin")
