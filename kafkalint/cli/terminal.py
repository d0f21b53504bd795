"""The terminal or pipe that is written to: colours, width, encoding."""

import codecs
import io
import json
import os
import sys
from collections.abc import Callable, Collection, Iterable
from typing import Literal, TextIO

from kafkalint.core.errors import UsageError
from kafkalint.core.visible import visible_texts
from kafkalint.reporters import Style

ColorChoice = Literal["auto", "always", "never"]

_ASCII_SYMBOLS = "kafkalint-symbols"
_SYMBOLS = {"✓": "+", "✗": "x", "·": "-", "─": "-", "–": "-", "→": ">", "…": "..."}
_SYMBOLS |= {"‹": "<", "›": ">", "§": "section ", "×": "x"}


def _replace_symbols(error: UnicodeError) -> tuple[str, int]:
    """Write the symbols of reports in ASCII, and other unencodable characters as escapes."""
    assert isinstance(error, UnicodeEncodeError)
    characters = error.object[error.start : error.end]
    return "".join(_SYMBOLS.get(char) or ascii(char)[1:-1] for char in characters), error.end


codecs.register_error(_ASCII_SYMBOLS, _replace_symbols)


def stdout_style(color: ColorChoice, show: Collection[str] = (), full: bool = False) -> Style:
    """Return the style for standard output."""
    return Style(_colored(color), terminal_width(sys.stdout), frozenset(show), full)


def stderr_style() -> Style:
    """Return the style for standard error, which may be a terminal while the output is piped."""
    return Style(width=terminal_width(sys.stderr))


def terminal_width(stream: TextIO) -> int:
    """Return COLUMNS, the terminal width, or 100 for a pipe."""
    width = os.environ.get("COLUMNS", "")
    if width.isdigit() and int(width):
        return int(width)
    try:
        return os.get_terminal_size(stream.fileno()).columns or 80
    except OSError, ValueError:
        return 100


def _colored(color: ColorChoice) -> bool:
    if color != "auto":
        return color == "always"
    if os.environ.get("NO_COLOR") or os.environ.get("TERM") == "dumb":
        return False
    return sys.stdout.isatty() and not _is_legacy_console()


def _is_legacy_console() -> bool:
    """Return whether this is a Windows console that would print colour codes as text."""
    from rich.console import detect_legacy_windows  # Deferred: `--version` does not need rich.

    return detect_legacy_windows()


def prepare_stdout(for_program: bool) -> None:
    """Configure stdout to accept any text, using UTF-8 for machine-readable output.

    Undecodable file names are written as JSON-compatible escapes. Lines end in LF on every system.
    """
    if isinstance(sys.stdout, io.TextIOWrapper):
        encoding = "utf-8" if for_program else None
        sys.stdout.reconfigure(encoding=encoding, errors=_ASCII_SYMBOLS, newline="\n")


def write_stdout(write: Callable[[], object]) -> None:
    """Call `write` and flush stdout. Raises UsageError on I/O errors other than a broken pipe."""
    try:
        write()
        sys.stdout.flush()
    except BrokenPipeError:
        raise
    except OSError as problem:
        silence_stdout()
        raise UsageError(f"cannot write to standard output: {problem.strerror}") from None


def show(lines: Iterable[str]) -> None:
    """Write already styled lines to standard output."""
    prepare_stdout(for_program=False)
    write_stdout(lambda: sys.stdout.writelines(f"{line}\n" for line in lines))


def show_json(document: object) -> None:
    """Write JSON to standard output in UTF-8, with control characters escaped."""
    prepare_stdout(for_program=True)
    text = json.dumps(visible_texts(document), ensure_ascii=False, indent=2)
    write_stdout(lambda: print(text))


def silence_stdout() -> None:
    """Redirect stdout to the null device, so that flushing at exit cannot fail."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
