"""Run the examples of a documentation page, and compare the output that it shows.

A code block with a `title` is a file, and is written to the working directory. A `console` block
is one kafkalint command and its whole output, which `pytest --update` rewrites. If the block has a
line `...`, it is an excerpt: its lines must occur in the output, and are updated manually.
"""

import io
import os
import re
import shlex
from collections.abc import Callable
from contextlib import redirect_stderr, redirect_stdout
from pathlib import Path
from unittest import mock

from directories import write

from kafkalint.cli import run

BLOCK = re.compile(
    r'^ *```(?P<language>\w+)(?: title="(?P<file>.*?)")?\n(?P<text>.*?)^ *```', re.M | re.S
)
PROMPT = "$ kafkalint "
OMISSION = "..."
COLUMNS = 80
"""The width of a code block on the site."""
REPORT_STATUSES = (0, 1)


def output_of(arguments: str) -> str:
    """Run kafkalint, and return what a terminal would show."""
    buffer = io.BytesIO()  # `fix` writes its diff as bytes
    terminal = io.TextIOWrapper(buffer, encoding="utf-8", write_through=True)
    with (
        mock.patch.dict(os.environ, COLUMNS=str(COLUMNS)),
        redirect_stdout(terminal),
        redirect_stderr(terminal),
    ):
        status = run(shlex.split(arguments))
    output = buffer.getvalue().decode()
    assert status in REPORT_STATUSES, output
    return output


def replay(page: Path, execute: Callable[[str], str] = output_of) -> str:
    """Run a documentation page's commands in order, and return the page with their new output."""

    def replay_block(block: re.Match[str]) -> str:
        if block["file"]:
            write(Path(), {block["file"]: block["text"]})
        if block["language"] != "console":
            return block[0]

        command, *shown = block["text"].splitlines()
        assert command.startswith(PROMPT)
        output = execute(command.removeprefix(PROMPT))
        lines = [line.rstrip() for line in output.rstrip().splitlines()]
        if OMISSION in shown:
            assert set(shown) - set(lines) <= {OMISSION}, output
            return block[0]
        return "\n".join(["```console", command, *lines, "```"])

    return BLOCK.sub(replay_block, page.read_text(encoding="utf-8"))


def assert_current(page: Path, current: str, update: bool) -> None:
    """Assert that the file `page` has the text `current`; with `update`, write that text first."""
    if update:
        page.write_text(current, encoding="utf-8")
    assert page.read_text(encoding="utf-8") == current, "run this test with --update"
