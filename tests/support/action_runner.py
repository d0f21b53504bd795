"""A minimal GitHub Actions runner for composite actions.

`run` steps execute in their shell, with the inputs, outputs and files of a real runner. `uses`
steps are only recorded, with their inputs. Each step's standard output, and then its standard
error, is scanned for workflow commands.
"""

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
_TOKEN = re.compile(r"\s*('(?:[^']|'')*'|cancelled\(\)|[A-Za-z_][\w.-]*|==|!=|&&|\|\||!|\(|\))")
_SHELLS = {"bash": "bash --noprofile --norc -eo pipefail {0}"}
_COMMAND = re.compile(r"\s*::([\w-]+)[^:]*::(.*)|.*##\[([\w-]+)")


@dataclass
class Job:
    """The exit status, log and outputs of one run of the action."""

    status: int = 0
    log: str = ""
    commands: list[str] = field(default_factory=list)  # names of the workflow commands in the log
    summary: str = ""
    outputs: dict[str, str] = field(default_factory=dict)
    used_actions: dict[str, dict[str, str]] = field(default_factory=dict)  # inputs by action name
    skipped: list[str] = field(default_factory=list)


class Runner:
    """A runner for the composite action in the directory `action`.

    Installation is the slowest step, so only the first run performs it. Later runs reuse the
    outputs of all steps up to the one with the id `install`.
    """

    def __init__(self, action: Path, temporary: Path) -> None:
        self.directory = action
        self.installed: dict[str, Any] = {}
        self.action: Any = yaml.safe_load((action / "action.yml").read_text(encoding="utf-8"))
        self.temporary = temporary
        self.cache_keys: set[str] = set()
        self.failing_actions: tuple[str, ...] = ()
        self.api_url = ""  # unless the environment of a run has GITHUB_API_URL

    def run(
        self,
        workspace: Path,
        event: dict[str, Any] | None = None,
        environment: Mapping[str, str] | None = None,
        **action_inputs: str,
    ) -> Job:
        """Run the action's steps in `workspace`.

        Args:
            workspace: The checkout.
            event: The payload of the event that triggered the workflow.
            environment: The variables that the workflow sets for all steps.
            **action_inputs: The action's inputs, with `_` for `-` in their names.
        """
        github = {"action_path": str(self.directory), "event": event or {}, "token": "secret"}
        github["event_name"] = (environment or {}).get("GITHUB_EVENT_NAME", "")
        github["repository"] = "webshop/infra"
        inputs = {
            name: interpolate(str(definition.get("default", "")), {"github": github})
            for name, definition in self.action["inputs"].items()
        }
        supplied = {name.replace("_", "-"): value for name, value in action_inputs.items()}
        assert set(supplied) <= set(inputs)
        contexts: dict[str, Any] = {
            "inputs": {**inputs, **supplied},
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
        install_index = [step.get("id") for step in steps].index("install")
        for step in steps[install_index + 1 :] if self.installed else steps:
            earlier_status = job.status
            # A condition without a status function implies success().
            if earlier_status and "cancelled()" not in step.get("if", ""):
                continue
            self._step(step, contexts, workspace, summary, job)
            if earlier_status or step.get("continue-on-error"):
                job.status = earlier_status
            if step.get("id") == "install" and not job.status:
                self.installed = dict(contexts["steps"])
        job.summary = summary.read_text(encoding="utf-8")
        job.outputs = {
            name: interpolate(definition["value"], contexts)
            for name, definition in self.action["outputs"].items()
        }
        return job

    def _step(
        self, step: Any, contexts: dict[str, Any], workspace: Path, summary: Path, job: Job
    ) -> None:
        condition = str(step.get("if", "true"))
        inner = _EXPRESSION.fullmatch(condition)
        if not is_truthy(evaluate(inner[1] if inner else condition, contexts)):
            job.skipped.append(step["name"])
            return
        if "uses" in step:
            step_inputs = {
                name: interpolate(str(value), contexts) for name, value in step["with"].items()
            }
            action = step["uses"].partition("@")[0]
            job.used_actions[action] = step_inputs
            job.status = int(action in self.failing_actions)
            if action == "actions/setup-python":
                contexts["steps"][step["id"]] = {"outputs": {"python-path": sys.executable}}
            if action == "actions/cache/save":
                self.cache_keys.add(step_inputs["key"])
            if action == "actions/cache/restore" and step_inputs["key"] in self.cache_keys:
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
        environment |= {
            name: interpolate(str(value), contexts) for name, value in step.get("env", {}).items()
        }
        environment |= {
            "CI": "true",
            "GITHUB_OUTPUT": str(output),
            "GITHUB_STEP_SUMMARY": str(summary),
            "GITHUB_SERVER_URL": contexts["env"].get("GITHUB_SERVER_URL", "https://github.com"),
            "GITHUB_API_URL": contexts["env"].get("GITHUB_API_URL", self.api_url),
            "GITHUB_REPOSITORY": "webshop/infra",
            "GITHUB_SHA": contexts["env"].get("GITHUB_SHA", "0123abc"),
            "GITHUB_EVENT_PATH": str(self.temporary / "event.json"),
            "GITHUB_WORKSPACE": str(workspace),
            "RUNNER_TEMP": str(self.temporary),
        }
        script = self.temporary / "script.sh"
        script.write_text(interpolate(step["run"], contexts), encoding="utf-8")
        shell = _SHELLS.get(step["shell"], step["shell"])
        process = subprocess.run(
            [word.replace("{0}", str(script)) for word in shlex.split(shell)],
            cwd=workspace / interpolate(step.get("working-directory", "."), contexts),
            env=environment,
            capture_output=True,
            text=True,
            timeout=600,
            check=False,
        )
        job.log += process.stdout + process.stderr
        job.commands += workflow_commands(process.stdout + process.stderr)
        job.status = process.returncode
        if "id" in step:
            outputs = dict(line.split("=", 1) for line in output.read_text().splitlines())
            contexts["steps"][step["id"]] = {"outputs": outputs}


def workflow_commands(output: str) -> list[str]:
    """Return the names of the workflow commands that a runner executes, except stop-commands."""
    executed, token = [], ""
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
            executed.append(name)
    assert not token, "the step leaves workflow commands stopped"
    return executed


def interpolate(text: str, contexts: dict[str, Any]) -> str:
    """Replace each `${{ }}` expression in the text with its value."""

    def value(match: re.Match[str]) -> str:
        result = evaluate(match[1], contexts)
        return "" if result is None else str(result)

    return _EXPRESSION.sub(value, text)


def is_truthy(value: Any) -> bool:
    return value not in (None, "", False, 0)


def evaluate(text: str, contexts: dict[str, Any]) -> Any:
    """Evaluate a workflow expression of context names, strings, booleans and `== != && || !`."""
    tokens: list[str] = []
    position = 0
    while position < len(text.rstrip()):
        match = _TOKEN.match(text, position)
        assert match, f"unsupported expression: {text[position:]!r}"
        tokens.append(match[1])
        position = match.end()
    value = _parse_or(tokens, contexts)
    assert not tokens, f"unsupported expression: {tokens}"
    return value


def _parse_or(tokens: list[str], contexts: dict[str, Any]) -> Any:
    value = _parse_and(tokens, contexts)
    while tokens and tokens[0] == "||":
        tokens.pop(0)
        right = _parse_and(tokens, contexts)
        value = value if is_truthy(value) else right
    return value


def _parse_and(tokens: list[str], contexts: dict[str, Any]) -> Any:
    value = _parse_comparison(tokens, contexts)
    while tokens and tokens[0] == "&&":
        tokens.pop(0)
        right = _parse_comparison(tokens, contexts)
        value = right if is_truthy(value) else value
    return value


def _parse_comparison(tokens: list[str], contexts: dict[str, Any]) -> Any:
    value = _parse_operand(tokens, contexts)
    if tokens and tokens[0] in ("==", "!="):
        expects_equal = tokens.pop(0) == "=="
        return _are_equal(value, _parse_operand(tokens, contexts)) is expects_equal
    return value


def _are_equal(left: Any, right: Any) -> bool:
    """Compare as GitHub does: null, "" and false are equal, because each is coerced to 0."""
    if is_truthy(left) and is_truthy(right):
        return bool(left == right)
    return is_truthy(left) == is_truthy(right)


def _parse_operand(tokens: list[str], contexts: dict[str, Any]) -> Any:
    token = tokens.pop(0)
    if token == "!":
        return not is_truthy(_parse_operand(tokens, contexts))
    if token == "(":
        inner = _parse_or(tokens, contexts)
        assert tokens.pop(0) == ")"
        return inner
    if token.startswith("'"):
        return token[1:-1].replace("''", "'")
    if token in ("true", "false", "cancelled()"):
        return token == "true"
    value: Any = contexts
    for part in token.split("."):
        value = value.get(part) if isinstance(value, dict) else None
    return value
