"""External programs that the conformance tests compare kafkalint with."""

import os
import shutil
from typing import NoReturn

import pytest


def unavailable(reason: str) -> NoReturn:
    """Skip the current test, or fail it if `CI` is set, so that CI never skips a comparison."""
    if os.environ.get("CI"):
        pytest.fail(reason, pytrace=False)
    pytest.skip(reason)


def require(program: str) -> None:
    """Skip or fail the current test unless `program` is on the path."""
    if shutil.which(program) is None:
        unavailable(f"{program} is not installed")
