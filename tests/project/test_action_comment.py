"""The Action's comment when GitHub's API fails, as "Troubleshooting the REST API" describes it."""

import runpy
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from directories import CHECKOUT
from github_api import FakeGitHubApi, Rejection, serving

MARK = "<!-- kafkalint scope -->\n"
PASSED = "### ✅ kafkalint: passed, no known harm found\n"
FAILED = "### ❌ kafkalint: failed\n\n**1 finding**.\n"
SECONDARY = "You have exceeded a secondary rate limit. Please wait a few minutes."
NOW = 1_800_000_000


@pytest.fixture
def api() -> Iterator[FakeGitHubApi]:
    with serving() as server:
        yield server


class Step:
    """Runs the script of the comment, and records its waits."""

    def __init__(self, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.waits: list[float] = []
        self._directory = directory
        self._monkeypatch = monkeypatch
        monkeypatch.setattr(time, "sleep", self.waits.append)
        monkeypatch.setattr(time, "time", lambda: NOW)

    def run(self, api: FakeGitHubApi, report: str = FAILED, status: int = 1) -> str:
        """Return what the script adds to the job summary."""
        markdown = self._directory / "report.md"
        markdown.write_text(report, encoding="utf-8")
        summary = self._directory / "summary.md"
        summary.touch()
        variables = {
            "AFFECTS_KAFKA": "true",
            "EXIT_STATUS": status,
            "GITHUB_API_URL": api.url,
            "GITHUB_REPOSITORY": "webshop/infra",
            "GITHUB_STEP_SUMMARY": summary,
            "MARKDOWN_FILE": markdown,
            "PULL_REQUEST": 7,
            "SCOPE": "scope",
            "TOKEN": "secret",
        }
        for name, value in variables.items():
            self._monkeypatch.setenv(name, str(value))
        runpy.run_path(str(CHECKOUT / "action/comment.py"))["main"]()
        return summary.read_text(encoding="utf-8")


@pytest.fixture
def step(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Step:
    return Step(tmp_path, monkeypatch)


def primary_limit(seconds: int) -> Rejection:
    headers = {"x-ratelimit-remaining": "0", "x-ratelimit-reset": str(NOW + seconds)}
    return Rejection("GET", 403, "API rate limit exceeded for installation.", headers)


@pytest.mark.parametrize(
    ("rejection", "wait"),
    [
        (Rejection("GET", 502), 1),
        (Rejection("GET", 200), 1),
        (Rejection("GET", 403, SECONDARY, {"retry-after": "7"}), 7),
        (Rejection("GET", 403, SECONDARY), 60),
        (Rejection("GET", 429), 60),
        (primary_limit(20), 20),
    ],
)
def test_temporary_failure_is_retried(
    step: Step, api: FakeGitHubApi, rejection: Rejection, wait: int
) -> None:
    api.rejections = [rejection]

    assert step.run(api) == ""
    assert step.waits == [wait]
    assert api.changes[-1][2] == {"body": MARK + FAILED}


def test_retry_creates_no_second_comment(step: Step, api: FakeGitHubApi) -> None:
    api.rejections = [Rejection("POST", 502)]

    step.run(api)

    assert [method for method, *_ in api.changes] == ["POST", "PATCH"]


@pytest.mark.parametrize(
    ("rejection", "waits", "cause"),
    [
        (Rejection("GET", 502), [1, 2, 4], "502 (Bad Gateway)."),
        (Rejection("GET", 403, SECONDARY), [60, 120, 120], "a secondary rate limit)."),
        (primary_limit(3000), [], "(API rate limit exceeded for installation)."),
        (Rejection("GET", 401, "Bad credentials"), [], "401 (Bad credentials)."),
        (Rejection("GET", 403, "Resource not accessible"), [], "of a fork does not get."),
    ],
)
def test_lasting_failure_is_reported_with_its_cause(
    step: Step,
    api: FakeGitHubApi,
    capsys: pytest.CaptureFixture[str],
    rejection: Rejection,
    waits: list[int],
    cause: str,
) -> None:
    api.rejections = [rejection] * 10

    note = step.run(api).strip()

    assert step.waits == waits
    assert "an earlier run" in note
    assert note.endswith(cause)
    assert f"::warning title=kafkalint::{note}" in capsys.readouterr().out.splitlines()


def test_comment_without_user_or_body_is_skipped(step: Step, api: FakeGitHubApi) -> None:
    api.other_comments = [
        {"id": 1, "user": None, "author_association": "NONE", "body": MARK},
        {"id": 2, "user": {"type": "Bot"}, "author_association": "NONE"},
    ]

    step.run(api)

    assert [method for method, *_ in api.changes] == ["POST"]


def test_crash_after_the_report_does_not_pass(step: Step, api: FakeGitHubApi) -> None:
    step.run(api, PASSED, status=70)

    assert "could not be checked" in api.changes[-1][2]["body"]
