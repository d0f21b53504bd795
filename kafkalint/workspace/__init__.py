"""File access: discovery, exclusion, the read boundary and Git.

Nothing outside the repository of the checked paths is read (`boundary`). All access to audited
files goes through `disk`, which can show a commit instead of the working tree, and only `git` runs
Git.

Inside kafkalint, every path is a string with `/`, also on Windows, where an absolute one is like
`C:/infra`. Only `core/paths.py` knows the system's separator. Paths from the command line pass
through the parameter type `LocalPath`, and those from an editor through `report_path`. ruff bans
the functions that would produce another separator, such as `os.path.join`. `str()` of a
`pathlib.Path` does so too, and ruff cannot see it: use `as_posix()`.

Files are read and written without translating line endings.
"""
