"""What the variables of GitHub Actions and GitLab CI say about the job that runs kafkalint."""

import os

_EVENTS_AFTER_REVIEW = ("push", "merge_group")
"""The events of GitHub Actions at which the commit message can no longer be edited."""


def is_gitlab_default_branch() -> bool:
    """Return whether this is the pipeline whose reports merge requests are compared with."""
    branch = os.environ.get("CI_COMMIT_BRANCH")
    return bool(branch) and branch == os.environ.get("CI_DEFAULT_BRANCH")


def is_after_review() -> bool:
    """Return whether the job checks commits that can no longer be amended."""
    return os.environ.get("GITHUB_EVENT_NAME") in _EVENTS_AFTER_REVIEW or is_gitlab_default_branch()
