"""The entry point of `kafkalint` and `python -m kafkalint`.

Ctrl-C prints a traceback until `main` runs. This module and the package's `__init__` therefore
import only modules that the interpreter has already loaded.
"""

import os


def main() -> None:
    """Load and run the command line, which exits the process."""
    try:
        from kafkalint import cli

        cli.main()
    except KeyboardInterrupt:
        # The same message and status as in `cli.run`, which may not have been loaded.
        os.write(2, b"kafkalint: interrupted\n")
        os._exit(130)


if __name__ == "__main__":
    main()
