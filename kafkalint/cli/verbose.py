"""`--verbose`: the log of kafkalint on standard error."""

import logging
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress

import click

from kafkalint import __version__
from kafkalint.core.log import PACKAGE_LOGGER
from kafkalint.core.visible import visible
from kafkalint.reporters.redaction import Redaction

_logger = logging.getLogger(__name__)


class _StandardErrorHandler(logging.Handler):
    """Writes each record as one line, without credentials, control characters or CI commands."""

    def __init__(self) -> None:
        super().__init__()
        self._redaction = Redaction((), {})

    def emit(self, record: logging.LogRecord) -> None:
        message = visible(self._redaction.hide(record.getMessage()))
        with suppress(OSError):  # A closed pipe must not end the audit.
            click.echo(f"kafkalint: {message}", err=True)


@contextmanager
def _log_to_standard_error() -> Iterator[None]:
    # The root logger stays as it is, because the debug logs of libraries can contain credentials.
    handler = _StandardErrorHandler()
    level = PACKAGE_LOGGER.level
    PACKAGE_LOGGER.addHandler(handler)
    PACKAGE_LOGGER.setLevel(logging.DEBUG)
    try:
        yield
    finally:
        PACKAGE_LOGGER.setLevel(level)
        PACKAGE_LOGGER.removeHandler(handler)


def _start_log(ctx: click.Context, param: click.Parameter, is_verbose: bool) -> None:
    if not is_verbose or ctx.resilient_parsing:
        return
    if any(isinstance(handler, _StandardErrorHandler) for handler in PACKAGE_LOGGER.handlers):
        return  # The language server parses the options of `check` for each audit.
    # Unlike the command's context, the root is also closed after a usage error.
    ctx.find_root().with_resource(_log_to_standard_error())
    _logger.debug("version %s, Python %s, %s", __version__, sys.version.split()[0], sys.platform)


verbose_option = click.option(
    "--verbose",
    "-v",
    is_flag=True,
    is_eager=True,  # Other options load the configuration, which is logged.
    expose_value=False,
    callback=_start_log,
    help="Log files read or skipped, environments, requests and timings to standard error.",
)
