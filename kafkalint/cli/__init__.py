"""The command line. Each command returns an `ExitStatus` (`core/exit_status.py`).

`next_commands.py` chooses the commands with which the text report ends. It repeats the typed
options that the other command accepts (`invocation.py`), and asks `fixes/editability.py` whether
`fix` has an edit, only if it is about to offer that command.

Modules log at the level `DEBUG` below the logger `kafkalint`. `verbose.py` enables only that
logger, and escapes each line. `core/log.py` states what a message may contain.
`audit/log_messages.py` lists the files after linking, because a reader may load a file that
discovery skipped, and takes clusters and notices from the redacted report.
"""

import gc
import io
import os
import sys
from collections.abc import Sequence
from typing import NoReturn

import click

from kafkalint.cli.group import kafkalint
from kafkalint.core import crashes
from kafkalint.core.errors import KafkalintError
from kafkalint.core.exit_status import ExitStatus
from kafkalint.core.limits import limit_processor_time, limited_memory
from kafkalint.core.visible import visible

_OUT_OF_MEMORY = "incomplete: this takes too much memory: name fewer files, or use --exclude"
_READING_UNTRUSTED_FILES = frozenset({"check", "fix", "init", "show", "upgrade"})


def main() -> NoReturn:
    """Run the command line of this process, and exit."""
    gc.disable()  # a short life with few cycles: collecting costs more than it frees
    if _READING_UNTRUSTED_FILES.intersection(sys.argv[1:2]):
        limit_processor_time()
    with limited_memory():
        _end(run(sys.argv[1:]))


def _end(status: int) -> NoReturn:
    """Flush the output and exit at once.

    A normal exit would free every object, and wait for threads that a hung broker blocks.
    """
    try:
        for stream in (sys.stdout, sys.stderr):
            if stream and not stream.closed:
                stream.flush()
    except OSError:
        sys.exit(status)
    os._exit(status)


def run(arguments: Sequence[str]) -> int:
    """Run one command line and return its exit status. Errors go to standard error."""
    try:
        if "_KAFKALINT_COMPLETE" in os.environ:  # a shell asks for completions
            kafkalint.main(list(arguments), "kafkalint")
        with kafkalint.make_context("kafkalint", list(arguments)) as context:
            status = kafkalint.invoke(context)
        if not sys.stdout.closed:  # the language server closes it
            sys.stdout.flush()
    except click.exceptions.Exit as leaving:
        return leaving.exit_code
    except click.ClickException as problem:
        output = io.StringIO()
        problem.show(output)
        click.echo(visible(output.getvalue(), keep="\n"), nl=False, err=True)
        return problem.exit_code
    except KafkalintError as problem:
        # Deferred like the commands: it imports the model, which `--version` does not need.
        from kafkalint.reporters.redaction import redact_error

        click.echo(f"kafkalint: {redact_error(problem)}", err=True)
        return problem.exit_status
    except KeyboardInterrupt, click.Abort:
        click.echo("kafkalint: interrupted", err=True)
        return ExitStatus.INTERRUPTED
    except BrokenPipeError:
        from kafkalint.cli.terminal import silence_stdout  # It imports the model too.

        silence_stdout()
        return ExitStatus.BROKEN_PIPE
    except MemoryError as exhaustion:
        exhaustion.__traceback__ = exhaustion.__context__ = None  # Their frames hold the models.
        gc.collect()
        click.echo(f"kafkalint: {_OUT_OF_MEMORY}", err=True)
        return ExitStatus.INCOMPLETE
    except Exception as bug:
        click.echo(f"kafkalint: {crashes.notice(bug, 'running the command').message}", err=True)
        return ExitStatus.BUG
    return status if isinstance(status, int) else ExitStatus.OK
