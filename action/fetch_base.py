"""Choose the commit to compare with, and fetch its history and its changed files.

Reads the event and TOKEN from the environment. The output `since` is the base, and `trusted` is
the base of a change that is not merged yet. kafkalint itself reports a base that is missing.
"""

import base64
import json
import os
import subprocess
from pathlib import Path
from typing import Any

DEPTHS = ("--depth=20", "--depth=500", "--unshallow")
REMOTE = "refs/remotes/origin/"
SECONDS = 300
USAGE = 2
"""A copy of kafkalint's `ExitStatus.USAGE`, which a test compares with it."""
WRONG_CHECKOUT = (
    "::error title=kafkalint::The checkout does not contain the pull request. Under "
    "pull_request_target, actions/checkout takes the base by default, which would be compared with "
    "itself. Use the pull_request event, or check out github.event.pull_request.head.sha."
)
NO_BASE = (
    "::error title=kafkalint::Under {event}, kafkalint has no base to compare a change with. The "
    "change's own configuration would count, and its results would be filed under the default "
    "branch. Use the pull_request event, which also works for forks."
)


def main() -> None:
    """Fetch the base and write the step outputs."""
    event = json.loads(Path(os.environ["GITHUB_EVENT_PATH"]).read_bytes())
    if follows_change(event):
        print(NO_BASE.format(event=os.environ["GITHUB_EVENT_NAME"]))
        raise SystemExit(USAGE)
    trusted = merge_target(event)
    base = trusted or push_base(event)
    if base:
        fetch(base)
        base = git("rev-parse", "--verify", base) or base
        fetch_changed_files(base)
    if os.environ.get("GITHUB_EVENT_NAME") == "pull_request_target":
        head = event["pull_request"]["head"]["sha"]
        if git("merge-base", "--is-ancestor", head, "HEAD") is None:
            print(WRONG_CHECKOUT)
            raise SystemExit(USAGE)
    with Path(os.environ["GITHUB_OUTPUT"]).open("a", encoding="utf-8") as file:
        file.write(f"since={base}\ntrusted={trusted}\n")


def follows_change(event: Any) -> bool:
    """Return whether the event runs on the default branch, but may be about an unmerged change."""
    if "workflow_run" not in event:
        return "pull_request" in event.get("issue", {})
    run = event["workflow_run"]
    repository = event.get("repository", {})
    # A fork's branch can have any name.
    is_own = (run.get("head_repository") or {}).get("full_name") == os.environ["GITHUB_REPOSITORY"]
    return not is_own or run.get("head_branch") != repository.get("default_branch")


def merge_target(event: Any) -> str:
    """Return the commit that a pull request or a merge queue merges into, or ""."""
    if "pull_request" not in event:
        return str(event.get("merge_group", {}).get("base_sha", ""))
    request = event["pull_request"]
    # The event's base can be older than the commit that GitHub made its test merge on.
    if git("rev-parse", "HEAD") == os.environ["GITHUB_SHA"]:
        header = (git("cat-file", "commit", "HEAD") or "").partition("\nauthor ")[0]
        parents = header.split("\nparent ")[1:]
        if parents[1:] == [request["head"]["sha"]]:
            return parents[0]
    return str(request["base"]["sha"])


def push_base(event: Any) -> str:
    """Return the revision that a push builds on; "" for a first push and for other events."""
    if "before" not in event:
        return ""
    before: str = event["before"] if event["before"].strip("0") else ""
    default = event["repository"]["default_branch"]
    if event["ref"] == f"refs/heads/{default}" or (before and not event["forced"]):
        return before
    return f"{REMOTE}{default}"


def fetch(base: str) -> None:
    """Deepen the checkout until it has the base and every commit since, for their trailers."""
    head = git("rev-parse", "HEAD")
    branch = base.removeprefix(REMOTE)
    refspec = base if branch == base else f"+refs/heads/{branch}:{base}"
    for depth in DEPTHS:
        # A commit at which the history is cut off looks as if it had no parents.
        if not head or git("rev-list", "--max-parents=0", f"{base}..HEAD", "--") == "":
            return
        options = ["--no-tags", "--no-recurse-submodules"]
        if git("rev-parse", "--is-shallow-repository") == "true":
            options.append(depth)
        if git("fetch", *options, "origin", head, refspec) is None:
            print(f"Could not fetch the history since {base}. Is `contents: read` granted?")
            return


def fetch_changed_files(base: str) -> None:
    """Fetch into a partial clone the files that differ from HEAD, because kafkalint never fetches.

    The policy comes from the base, and the comparison is with the merge base.
    """
    if git("config", "--get-regexp", r"^remote\..*\.promisor$") is None:
        return
    for commit in {base, git("merge-base", "HEAD", base) or base}:
        # To count the changed lines, Git fetches all missing blobs of the diff in one request.
        if git("diff-tree", "-r", "--shortstat", "--end-of-options", commit, "HEAD") is None:
            print(f"Could not fetch the files of {commit}. Is `contents: read` granted?")


def git(*arguments: str) -> str | None:
    """Run Git and return its output, or None if it fails."""
    header = f"http.{os.environ['GITHUB_SERVER_URL']}/.extraheader"
    credentials = base64.b64encode(f"x-access-token:{os.environ['TOKEN']}".encode()).decode()
    settings = (
        *("core.fsmonitor=false", f"core.hooksPath={os.devnull}"),
        *("safe.bareRepository=explicit", "safe.directory=*"),
        f"{header}=",  # drops the header that actions/checkout may have stored
    )
    options = [word for setting in settings for word in ("-c", setting)]
    options += [f"--config-env={header}=HEADER", "-C", os.environ["DIRECTORY"]]
    environment = {"HEADER": f"Authorization: Basic {credentials}", "GIT_TERMINAL_PROMPT": "0"}
    try:
        output = subprocess.check_output(
            ["git", *options, *arguments],
            env=os.environ | environment,
            stderr=subprocess.DEVNULL,
            timeout=SECONDS,
        )
    except OSError, subprocess.SubprocessError:
        return None
    return output.decode(errors="replace").strip()


if __name__ == "__main__":
    main()
