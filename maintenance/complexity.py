"""List the functions whose cyclomatic complexity is above the limit, and fail if there are any.

    python maintenance/complexity.py [DIRECTORY…]

ruff's C901 counts only statements. radon also counts `and`, `or`, conditional expressions and the
clauses of comprehensions, so it finds the functions that are short but dense.
"""

import sys
from collections.abc import Iterator
from pathlib import Path

from radon.complexity import add_inner_blocks, cc_visit
from radon.visitors import Function

LIMIT = 15
ROOT = Path(__file__).resolve().parent.parent
DIRECTORIES = ("kafkalint", "action", "maintenance")


def complex_functions(path: Path) -> Iterator[str]:
    """Yield a line for each function, method or closure of a module that is above the limit."""
    for block in add_inner_blocks(cc_visit(path.read_text(encoding="utf-8"))):
        if isinstance(block, Function) and block.complexity > LIMIT:
            yield f"{path}:{block.lineno}: {block.name} has a complexity of {block.complexity}"


def main() -> int:
    """Check the directories, and return the exit status."""
    directories = list(map(Path, sys.argv[1:])) or [ROOT / name for name in DIRECTORIES]
    lines: list[str] = []
    for directory in directories:
        for path in sorted(directory.rglob("*.py")):
            lines += complex_functions(path)
    if not lines:
        return 0
    print(*lines, f"Split them into named steps: the limit is {LIMIT}.", sep="\n")
    return 1


if __name__ == "__main__":
    sys.exit(main())
