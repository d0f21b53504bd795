"""Post the summary as a pull request comment, or update the comment of an earlier run.

Reads TOKEN, PULL_REQUEST (its number), AFFECTS_KAFKA, EXIT_STATUS, MARKDOWN_FILE and SCOPE from the
environment. Each scope has its own comment, so that jobs for different directories do not overwrite
each other. A failure to comment, as in pull requests from forks, is reported but fails no job.
"""

import json
import os
import re
import time
import urllib.error
import urllib.request
from http import HTTPStatus
from http.client import HTTPException
from pathlib import Path
from typing import Any, NamedTuple

# Copies of kafkalint's `ExitStatus`, which a test compares with it.
OK = "0"
FAILED = "1"
INCOMPLETE = "3"

FAILED_HEADING = "### ❌ kafkalint: failed"
NO_REPORT = f"{FAILED_HEADING}\n\nThe latest commit could not be checked. See the log of the job.\n"
TRUSTED = ("OWNER", "MEMBER", "COLLABORATOR")
"""The possible owners of a personal token. Comments of other users are never updated."""
SECONDS = 30
ATTEMPTS = 4
LONGEST_WAIT = 120  # seconds
UNSAFE = re.compile(r"[^\w .,'/-]+")
"""What could be markup or a workflow command in a message of the API."""


class Failure(NamedTuple):
    """The cause of a failed attempt, and the seconds until the next; None if it would fail too."""

    cause: str
    wait: float | None


def main() -> None:
    """Create or update the comment, or else report why it may be outdated."""
    cause = publish_with_retries(comment_text())
    if not cause:
        return
    note = f"The comment was not written, so an existing one is about an earlier run. {cause}"
    is_passed = os.environ["EXIT_STATUS"] == OK
    print(note if is_passed else f"::warning title=kafkalint::{note}")
    with Path(os.environ["GITHUB_STEP_SUMMARY"]).open("a", encoding="utf-8") as file:
        print(f"\n{note}", file=file)


def comment_text() -> str:
    """Return the report, unless there is none or kafkalint crashed after it wrote "passed"."""
    path = os.environ["MARKDOWN_FILE"]
    report = Path(path).read_text(encoding="utf-8") if path else NO_REPORT
    is_finished = os.environ["EXIT_STATUS"] in (OK, FAILED, INCOMPLETE)
    return report if is_finished or report.startswith(FAILED_HEADING) else NO_REPORT


def publish_with_retries(text: str) -> str:
    """Publish the comment, and return the cause of the last failure, or "" on success.

    Each attempt looks for the comment again, because a request that failed may have created it.
    """
    for attempt in range(ATTEMPTS):
        backoff = 2**attempt
        try:
            publish(text)
        except urllib.error.HTTPError as error:
            with error:
                failure = rejection(error, backoff)
        except OSError, HTTPException, json.JSONDecodeError:
            failure = Failure("GitHub's API gave no complete answer.", backoff)
        else:
            return ""
        if failure.wait is None or failure.wait > LONGEST_WAIT or attempt == ATTEMPTS - 1:
            break
        print(f"{failure.cause} Retrying in {failure.wait:.0f} s.", flush=True)
        time.sleep(failure.wait)
    return failure.cause


def rejection(error: urllib.error.HTTPError, backoff: int) -> Failure:
    """Classify an error as GitHub's "Troubleshooting the REST API" does."""
    message = error_message(error)
    cause = f"GitHub answered {error.code} ({message})."
    retry_after = error.headers.get("Retry-After", "")
    if retry_after.isdecimal():
        return Failure(cause, int(retry_after))
    if error.code >= HTTPStatus.INTERNAL_SERVER_ERROR:
        return Failure(cause, backoff)
    reset = error.headers.get("X-RateLimit-Reset", "")
    if error.headers.get("X-RateLimit-Remaining") == "0" and reset.isdecimal():
        return Failure(cause, max(int(reset) - time.time(), backoff))
    if error.code == HTTPStatus.TOO_MANY_REQUESTS or "rate limit" in message:
        return Failure(cause, min(60 * backoff, LONGEST_WAIT))
    if error.code in (HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND):
        cause += " The token needs `pull-requests: write`, which that of a fork does not get."
    return Failure(cause, None)


def error_message(error: urllib.error.HTTPError) -> str:
    """Return the first sentence of GitHub's message, or else the name of the status."""
    try:
        message = str(json.load(error)["message"])
    except OSError, HTTPException, ValueError, TypeError, KeyError:
        message = error.reason
    return UNSAFE.sub(" ", message).partition(". ")[0].strip(" .")


def publish(text: str) -> None:
    """Update the comment of an earlier run, or create one if the change affects Kafka."""
    mark = f"<!-- kafkalint {os.environ['SCOPE']} -->"
    issue = f"issues/{int(os.environ['PULL_REQUEST'])}/comments"
    if earlier := find_comment(issue, mark):
        call_api("PATCH", f"issues/comments/{int(earlier)}", {"body": f"{mark}\n{text}"})
    elif os.environ["AFFECTS_KAFKA"] == "true":
        call_api("POST", issue, {"body": f"{mark}\n{text}"})


def find_comment(issue: str, mark: str) -> str:
    """Return the ID of the comment of an earlier run, or ""."""
    page = 1
    while comments := call_api("GET", f"{issue}?per_page=100&page={page}"):
        for comment in comments:
            user = comment.get("user") or {}
            is_ours = user.get("type") == "Bot" or comment.get("author_association") in TRUSTED
            if is_ours and (comment.get("body") or "").startswith(mark):
                return str(comment["id"])
        page += 1
    return ""


def call_api(method: str, path: str, data: Any = None) -> Any:
    """Send a request to GitHub's API for this repository and return the decoded response."""
    url = f"{os.environ['GITHUB_API_URL']}/repos/{os.environ['GITHUB_REPOSITORY']}/{path}"
    headers = {
        "Accept": "application/vnd.github+json",
        "Authorization": f"Bearer {os.environ['TOKEN']}",
    }
    body = None if data is None else json.dumps(data).encode()
    request = urllib.request.Request(url, body, headers, method=method)
    with urllib.request.urlopen(request, timeout=SECONDS) as answer:
        return json.load(answer)


if __name__ == "__main__":
    main()
