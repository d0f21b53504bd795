"""A small runner for composite actions: runs their steps as GitHub's would.

Shell steps run under the shell that they name, with inputs, outputs and files as on a runner;
steps that use other actions are only noted, with their inputs. What a step prints is searched
for workflow commands as the runner does it, standard error after standard output.
"""

from __future__ import annotations

import json
import os
import re
import shlex
import subprocess
import sys
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

_EXPRESSION = re.compile(r"\$\{\{(.*?)\}\}", re.DOTALL)
_TOKEN = re.compile(r"\s*('(?:[^']|'')*'|[A-Za-z_][\w.-]*|==|!=|&&|\|\||!|\(|\))")
_SHELLS = {"bash": "bash --noprofile --norc -eo pipefail {0}"}
_COMMAND = re.compile(r"\s*::([\w-]+)[^:]*::(.*)|.*##\[([\w-]+)")


@dataclass
class Job:
    """What a run of the action left behind."""

    status: int = 0
    log: str = ""
    commands: list[str] = field(default_factory=list)  # names of the workflow commands in the log
    summary: str = ""
    outputs: dict[str, str] = field(default_factory=dict)
    used: dict[str, dict[str, str]] = field(default_factory=dict)  # action to its inputs
    skipped: list[str] = field(default_factory=list)


class Runner:
    """Runs the action in the directory `action`.

    Installing takes longer than all other steps, so only the first run does it: later ones start
    with the outputs of its steps up to the one called `install`.
    """

    def __init__(self, action: Path, temporary: Path) -> None:
        self.directory = action
        self.installed: dict[str, Any] = {}
        self.action: Any = yaml.safe_load((action / "action.yml").read_text(encoding="utf-8"))
        self.temporary = temporary
        self.cache_keys: set[str] = set()
        self.failing_actions: tuple[str, ...] = ()

    def run(
        self,
        workspace: Path,
        event: dict[str, Any] | None = None,
        environment: Mapping[str, str] | None = None,
        **given: str,
    ) -> Job:
        """Run all steps in `workspace`, with inputs by name (`_` for `-`).

        `environment` is what the workflow sets for all steps.
        """
        github = {"action_path": str(self.directory), "event": event or {}, "token": "secret"}
        inputs = {
            name: fill(str(told.get("default", "")), {"github": github})
            for name, told in self.action["inputs"].items()
        }
        named = {name.replace("_", "-"): value for name, value in given.items()}
        assert set(named) <= set(inputs)
        contexts: dict[str, Any] = {
            "inputs": {**inputs, **named},
            "github": github,
            "runner": {"temp": str(self.temporary)},
            "env": environment or {},
            "steps": dict(self.installed),
        }
        job = Job()
        (self.temporary / "event.json").write_text(json.dumps(event or {}), encoding="utf-8")
        summary = self.temporary / "summary.md"
        summary.write_text("", encoding="utf-8")
        steps = self.action["runs"]["steps"]
        last = [step.get("id") for step in steps].index("install")
        for step in steps[last + 1 :] if self.installed else steps:
            self._step(step, contexts, workspace, summary, job)
            if step.get("continue-on-error"):
                job.status = 0
            if job.status:
                break
            if step.get("id") == "install":
                self.installed = dict(contexts["steps"])
        job.summary = summary.read_text(encoding="utf-8")
        job.outputs = {
            name: fill(told["value"], contexts) for name, told in self.action["outputs"].items()
        }
        return job

    def _step(
        self, step: Any, contexts: dict[str, Any], workspace: Path, summary: Path, job: Job
    ) -> None:
        condition = str(step.get("if", "true"))
        inner = _EXPRESSION.fullmatch(condition)
        if not truth(evaluate(inner[1] if inner else condition, contexts)):
            job.skipped.append(step["name"])
            return
        if "uses" in step:
            told = {name: fill(str(value), contexts) for name, value in step["with"].items()}
            action = step["uses"].partition("@")[0]
            job.used[action] = told
            job.status = int(action in self.failing_actions)
            if action == "actions/setup-python":
                contexts["steps"][step["id"]] = {"outputs": {"python-path": sys.executable}}
            if action == "actions/cache/save":
                self.cache_keys.add(told["key"])
            if action == "actions/cache/restore" and told["key"] in self.cache_keys:
                contexts["steps"][step["id"]] = {"outputs": {"cache-hit": "true"}}
            return
        output = self.temporary / "output"
        output.write_text("", encoding="utf-8")
        environment = {
            name: value
            for name, value in os.environ.items()
            if not name.startswith(("KAFKALINT_", "GITHUB_", "PYTHON"))
        }
        environment |= contexts["env"]
        environment |= {name: fill(str(v), contexts) for name, v in step.get("env", {}).items()}
        environment |= {
            "CI": "true",
            "GITHUB_OUTPUT": str(output),
            "GITHUB_STEP_SUMMARY": str(summary),
            "GITHUB_SERVER_URL": contexts["env"].get("GITHUB_SERVER_URL", "https://github.com"),
            "GITHUB_API_URL": contexts["env"].get("GITHUB_API_URL", "http://127.0.0.1:1"),
            "GITHUB_REPOSITORY": "webshop/infra",
            "GITHUB_SHA": contexts["env"].get("GITHUB_SHA", "0123abc"),
            "GITHUB_EVENT_PATH": str(self.temporary / "event.json"),
            "GITHUB_WORKSPACE": str(workspace),
            "RUNNER_TEMP": str(self.temporary),
        }
        script = self.temporary / "script.sh"
        script.write_text(fill(step["run"], contexts), encoding="utf-8")
        shell = _SHELLS.get(step["shell"], step["shell"])
        done = subprocess.run(
            [word.replace("{0}", str(script)) for word in shlex.split(shell)],
            cwd=workspace / fill(step.get("working-directory", "."), contexts),
            env=environment,
            capture_output=True,
            text=True,
            timeout=600,
            check=False,
        )
        job.log += done.stdout + done.stderr
        job.commands += commands(done.stdout + done.stderr)
        job.status = done.returncode
        if "id" in step:
            outputs = dict(line.split("=", 1) for line in output.read_text().splitlines())
            contexts["steps"][step["id"]] = {"outputs": outputs}


def commands(output: str) -> list[str]:
    """The names of the workflow commands that a runner obeys, but for stopping and resuming."""
    obeyed, token = [], ""
    for line in output.splitlines():
        match = _COMMAND.match(line)
        if match is None:
            continue
        name = match[1] or match[3]
        if token:
            token = "" if name == token else token
        elif name == "stop-commands":
            token = match[2]
        else:
            obeyed.append(name)
    assert not token, "commands stay stopped for the steps that follow"
    return obeyed


def fill(text: str, contexts: dict[str, Any]) -> str:
    """`text` with its expressions evaluated."""

    def value(match: re.Match[str]) -> str:
        found = evaluate(match[1], contexts)
        return "" if found is None else str(found)

    return _EXPRESSION.sub(value, text)


def truth(value: Any) -> bool:
    return value not in (None, "", False, 0)


def evaluate(text: str, contexts: dict[str, Any]) -> Any:
    """An expression of names, texts, booleans, `== != && || !`, as in workflow files."""
    tokens: list[str] = []
    at = 0
    while at < len(text.rstrip()):
        match = _TOKEN.match(text, at)
        assert match, f"the runner does not know {text[at:]!r}"
        tokens.append(match[1])
        at = match.end()
    value = _either(tokens, contexts)
    assert not tokens, f"the runner does not know {tokens}"
    return value


def _either(tokens: list[str], contexts: dict[str, Any]) -> Any:
    value = _both(tokens, contexts)
    while tokens and tokens[0] == "||":
        tokens.pop(0)
        right = _both(tokens, contexts)
        value = value if truth(value) else right
    return value


def _both(tokens: list[str], contexts: dict[str, Any]) -> Any:
    value = _comparison(tokens, contexts)
    while tokens and tokens[0] == "&&":
        tokens.pop(0)
        right = _comparison(tokens, contexts)
        value = right if truth(value) else value
    return value


def _comparison(tokens: list[str], contexts: dict[str, Any]) -> Any:
    value = _operand(tokens, contexts)
    if tokens and tokens[0] in ("==", "!="):
        same = tokens.pop(0) == "=="
        return _same(value, _operand(tokens, contexts)) is same
    return value


def _same(left: Any, right: Any) -> bool:
    """Nothing, the empty text and false are the same, as all count as 0."""
    if truth(left) and truth(right):
        return bool(left == right)
    return truth(left) == truth(right)


def _operand(tokens: list[str], contexts: dict[str, Any]) -> Any:
    token = tokens.pop(0)
    if token == "!":
        return not truth(_operand(tokens, contexts))
    if token == "(":
        inner = _either(tokens, contexts)
        assert tokens.pop(0) == ")"
        return inner
    if token.startswith("'"):
        return token[1:-1].replace("''", "'")
    if token in ("true", "false"):
        return token == "true"
    value: Any = contexts
    for part in token.split("."):
        value = value.get(part) if isinstance(value, dict) else None
    return value
