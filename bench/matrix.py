"""Time each command, format and the editor on each shape, at a usual size and at ten times that.

    python bench/matrix.py [--shape NAME…] [--command NAME…] [--rounds N]

Each figure is processor time as a multiple of `check --format json` on the same files; for `show`,
the multiple of its memory follows in parentheses. Prints a Markdown table, marks each missed bound
with "!", and then exits with status 1.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from shapes import SHAPES, Files
from speed import GIT, PYTHON, Command, Cost

KAFKALINT = (*PYTHON, "-m", "kafkalint")
REFERENCE = ("check", "--format=json")
COMPLETE = (0, 1)


class Column(NamedTuple):
    """The arguments of a command, and its bounds at the usual size and at ten times that.

    Attributes:
        bounds_memory: Whether the bounds are also those of its memory.
        shapes: The only shapes on which it can run; () for all.
        statuses: The exit statuses of a complete run.
    """

    arguments: str
    bounds: tuple[float, float] = (1.5, 1.5)
    bounds_memory: bool = False
    shapes: tuple[str, ...] = ()
    statuses: tuple[int, ...] = COMPLETE


OTHER_FORMATS = ("concise", "sarif", "markdown", "github", "gitlab", "junit")
COLUMNS = {
    "text": Column("check"),
    **{name: Column(f"check --format={name}") for name in OTHER_FORMATS},
    "html": Column("check --format=html", (3, 3)),
    "full": Column("check --full", (3, 3)),
    "since": Column("check --since=HEAD~1", (3, 6)),
    "explain": Column("explain replication .", (4, 6)),
    "upgrade": Column("upgrade", (2, 2), statuses=(*COMPLETE, 3)),
    "topics": Column("show topics --full", bounds_memory=True),
    "topics-json": Column("show topics --format=json", bounds_memory=True),
    "topics-csv": Column("show topics --format=csv", bounds_memory=True),
    "settings": Column("show settings --key=*", bounds_memory=True),
    "diff": Column(
        "show diff", bounds_memory=True, shapes=("environments", "overlays", "clusters")
    ),
    "fix": Column("fix", (4, 5)),
    "fix-new": Column("fix --new", (5, 10)),
    "editor": Column("lsp", (3, 3)),
}


def write_repository(directory: Path, files: Files) -> None:
    """Commit the files, and then a change that adds a line to each and partitions to topics."""
    changed = {
        path: "# reviewed\n" + text.replace("partitions: 3", "partitions: 9").replace("= 6", "= 9")
        for path, text in files.items()
    }
    Command((*GIT, "init"), [directory]).run()
    for revision in (files, changed):
        for path, text in revision.items():
            (directory / path).parent.mkdir(parents=True, exist_ok=True)
            (directory / path).write_text(text)
        Command((*GIT, "add", "."), [directory]).run()
        Command((*GIT, "-c", "gc.auto=0", "commit", "-m", "Change"), [directory]).run()


def editor_session(directory: Path) -> bytes:
    """Return the messages of an editor that opens a file and asks for the fix of a finding."""
    output = subprocess.run((*KAFKALINT, *REFERENCE), cwd=directory, capture_output=True).stdout
    location = json.loads(output)["findings"][0]["locations"][0]
    file = directory / location["path"]
    document = {"uri": file.as_uri()}
    opened = {**document, "languageId": "", "version": 1, "text": file.read_text()}
    cursor = {"line": location["line"] - 1, "character": 0}
    request = {
        "textDocument": document,
        "range": {"start": cursor, "end": cursor},
        "context": {"diagnostics": []},
    }
    messages = [
        {"id": 1, "method": "initialize", "params": {"capabilities": {}}},
        {"method": "textDocument/didOpen", "params": {"textDocument": opened}},
        {"id": 2, "method": "textDocument/codeAction", "params": request},
        {"id": 3, "method": "shutdown"},
        {"method": "exit"},
    ]
    bodies = (json.dumps({"jsonrpc": "2.0", **message}).encode() for message in messages)
    return b"".join(b"Content-Length: %d\r\n\r\n%s" % (len(body), body) for body in bodies)


def measure(files: Files, names: Sequence[str], rounds: int) -> Iterator[Cost]:
    """Yield the cost of the JSON report, and then those of each column."""
    with tempfile.TemporaryDirectory() as scratch:
        directory = Path(scratch).resolve() / "repository"
        directory.mkdir()
        write_repository(directory, files)
        session = directory.with_name("session")
        session.write_bytes(editor_session(directory))
        for column in (Column(" ".join(REFERENCE)), *(COLUMNS[name] for name in names)):
            words = (*KAFKALINT, *column.arguments.split())
            command = Command(words, [directory], column.statuses, stdin=session)
            yield min((command.run() for _ in range(rounds)), key=lambda cost: cost.processor)


def cell(column: Column, cost: Cost, reference: Cost, scale: int) -> str:
    """Return the multiples of the reference, and "!" if one misses its bound."""
    multiples = [cost.processor / reference.processor]
    text = f"{multiples[0]:.1f}"
    if column.bounds_memory:
        multiples.append(cost.megabytes / reference.megabytes)
        text += f" ({multiples[1]:.1f})"
    return f"{text}!" if max(multiples) > column.bounds[scale] else text


def main() -> int:
    """Print the table, and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--shape", nargs="+", choices=SHAPES, default=list(SHAPES))
    parser.add_argument("--command", nargs="+", choices=COLUMNS, default=list(COLUMNS))
    parser.add_argument("--rounds", type=int, default=2, help="the fastest one counts")
    options = parser.parse_args()

    print("| shape | size | JSON |", " | ".join(options.command), "|")
    print("|---" * (3 + len(options.command)) + "|")
    status = 0
    for name in options.shape:
        shape = SHAPES[name]
        names = [key for key in options.command if name in (COLUMNS[key].shapes or SHAPES)]
        for scale, size in enumerate((shape.usual_size, 10 * shape.usual_size)):
            reference, *costs = measure(shape.files(size), names, options.rounds)
            cells = dict.fromkeys(options.command, "")
            for key, cost in zip(names, costs, strict=True):
                cells[key] = cell(COLUMNS[key], cost, reference, scale)
            row = " | ".join(cells.values())
            status |= "!" in row
            print(f"| {name} | {size:,} | {reference.processor:.1f} s | {row} |", flush=True)
    return status


if __name__ == "__main__":
    sys.exit(main())
