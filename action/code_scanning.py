"""Check whether code scanning is available, because a rejected upload leaves an error annotation.

Reads TOKEN from the environment, and sets the output `available`.
"""

import os
import urllib.error
import urllib.request
from http import HTTPStatus
from pathlib import Path

NOTE = (
    "The upload to code scanning was skipped: it is not enabled for this repository, or the job "
    "lacks `security-events: write`. Set `upload: false` to remove this note."
)
SECONDS = 30


def main() -> None:
    """Set the output, or else add a note to the log and the job summary."""
    variable, text = "GITHUB_OUTPUT", "available=true"
    if is_forbidden():
        print(NOTE)
        variable, text = "GITHUB_STEP_SUMMARY", f"\n{NOTE}"
    with Path(os.environ[variable]).open("a", encoding="utf-8") as file:
        print(text, file=file)


def is_forbidden() -> bool:
    """Return whether GitHub denies the list of analyses. It is "not found" before the first one."""
    repository = f"{os.environ['GITHUB_API_URL']}/repos/{os.environ['GITHUB_REPOSITORY']}"
    request = urllib.request.Request(
        f"{repository}/code-scanning/analyses?per_page=1",
        headers={"Authorization": f"Bearer {os.environ['TOKEN']}"},
    )
    try:
        urllib.request.urlopen(request, timeout=SECONDS).close()
    except urllib.error.HTTPError as error:
        # A rate limit can have the same status. The upload retries, and reports its own failure.
        with error:
            return error.code == HTTPStatus.FORBIDDEN and b"rate limit" not in error.read()
    except OSError:
        return False
    return False


if __name__ == "__main__":
    main()
