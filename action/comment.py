"""Post the summary as a pull request comment, or update the comment of an earlier run.

Reads TOKEN, PULL_REQUEST (its number), AFFECTS_KAFKA, MARKDOWN_FILE and SCOPE from the environment.
Each scope has its own comment, so that jobs for different directories do not overwrite each other.
A token without permission, as in pull requests from forks, does not fail the job.
"""

from __future__ import annotations

import json
import os
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

NO_REPORT = "### kafkalint\n\nThe latest commit could not be checked. See the log of the job.\n"
TRUSTED = ("OWNER", "MEMBER", "COLLABORATOR")
"""The possible owners of a personal token. Comments of other users are never updated."""
SECONDS = 30


def main() -> None:
    """Create or update the comment."""
    report = os.environ["MARKDOWN_FILE"]
    text = Path(report).read_text(encoding="utf-8") if report else NO_REPORT
    mark = f"<!-- kafkalint {os.environ['SCOPE']} -->"
    issue = f"issues/{int(os.environ['PULL_REQUEST'])}/comments"
    try:
        earlier = find_comment(issue, mark)
        if earlier:
            call_api("PATCH", f"issues/comments/{int(earlier)}", {"body": f"{mark}\n{text}"})
        elif os.environ["AFFECTS_KAFKA"] == "true":
            call_api("POST", issue, {"body": f"{mark}\n{text}"})
    except urllib.error.HTTPError as problem:
        print(f"No comment (HTTP status {problem.code}): it needs `pull-requests: write`.")
    except OSError:
        print("No comment: GitHub's API cannot be reached.")


def find_comment(issue: str, mark: str) -> str:
    """Return the ID of the comment of an earlier run, or ""."""
    page = 1
    while comments := call_api("GET", f"{issue}?per_page=100&page={page}"):
        for comment in comments:
            is_ours = comment["user"]["type"] == "Bot" or comment["author_association"] in TRUSTED
            if is_ours and comment["body"].startswith(mark):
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
