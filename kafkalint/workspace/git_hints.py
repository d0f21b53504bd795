"""The commands that make a missing Git revision available.

None of them has `--depth`, which would truncate the history of a full clone.
"""

from collections.abc import Sequence

from kafkalint.core import shell_words
from kafkalint.core.phrases import NO_REASON, Reason, phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.workspace import git

_REVISION = regex(r"(?P<name>@|\w[\w./@#+-]*)(?:[~^]\d*|\^\{\w*\})*")
"""A name, optionally with the way to one of its ancestors (gitrevisions(7))."""
_LOCAL_NAME = regex(r"0+|[A-Z_]+_HEAD")
"""Names that no remote has. CI gives zeros as the previous commit of a new branch."""
_FULL_ID = regex(r"[0-9a-f]{40}|[0-9a-f]{64}")
_ABBREVIATED_ID = regex(r"[0-9a-f]{7,}")


def missing_revision_reason(revision: str) -> Reason:
    """Return the reason that explains how to get a missing revision, or its merge base."""
    remotes = sorted(git.remotes(), key=lambda remote: remote != "origin")
    advice = _advice(revision, remotes)
    if git.commit(revision):
        return phrase("git.no-merge-base", revision=revision, advice=advice)
    return phrase("git.missing-commit", revision=revision, advice=advice)


def _advice(revision: str, remotes: Sequence[str]) -> Reason:
    is_missing = not git.commit(revision)
    for remote in remotes:
        if is_missing and git.commit(f"{remote}/{revision}"):
            return phrase("git.use-remote-branch", branch=f"{remote}/{revision}")

    match = _REVISION.fullmatch(revision)
    if match and remotes and (command := _fetch_command(match["name"], remotes)):
        return phrase("git.fetch", command=command)
    return phrase("git.use-revision")


def _fetch_command(name: str, remotes: Sequence[str]) -> Reason:
    """Return the command after which `name` resolves with its history, or NO_REASON."""
    if _LOCAL_NAME.fullmatch(name):
        return NO_REASON
    # The merge base and the commit trailers need the history of HEAD too.
    options = ["--unshallow"] if git.is_shallow() else []
    default_remote = remotes[0]
    if git.commit(name):
        return _fetch(*options, default_remote) if options else NO_REASON
    if _FULL_ID.fullmatch(name):
        return _fetch(*options, default_remote, name)
    if _ABBREVIATED_ID.fullmatch(name):  # A server does not resolve these.
        return _fetch(*options, default_remote, f"refs/heads/*:refs/remotes/{default_remote}/*")

    # Without a destination, a single-branch clone stores the commit only in FETCH_HEAD.
    remote, _, branch = name.removeprefix("refs/").removeprefix("remotes/").partition("/")
    if remote in remotes and branch:
        return _fetch(*options, remote, f"{branch}:refs/remotes/{remote}/{branch}")
    command = _fetch(*options, default_remote, f"{name}:{name}")
    if name.startswith("refs/"):
        return command
    return phrase(
        "git.fetch-branch-or-tag", branch=command, tag=_fetch(*options, default_remote, "tag", name)
    )


def _fetch(*arguments: str) -> Reason:
    return verbatim(f"`git fetch {shell_words.join(arguments)}`")
