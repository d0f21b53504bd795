"""Evaluate alerts and validate Prometheus files with promtool.

If promtool is not on the path, it is downloaded from Debian or built with Go, and cached.
"""

import contextlib
import os
import shutil
import subprocess
import tempfile
from collections.abc import Sequence
from functools import cache
from pathlib import Path

import yaml
from tools import unavailable

from kafkalint.fixes.editing.edits import alerting_rule

GO_PACKAGE = "github.com/prometheus/prometheus/cmd/promtool@v0.316.0"
APT_TIMEOUT_SECONDS = 300
BUILD_TIMEOUT_SECONDS = 1200


def alert(signal: str, expression: str) -> dict[str, str]:
    """Return the alerting rule that kafkalint proposes for, say, "the active controller"."""
    (rule,) = yaml.safe_load("\n".join(alerting_rule(signal, expression)))
    return rule


def firing(series: dict[str, str], directory: Path, *alerts: dict[str, str]) -> list[bool]:
    """Return whether each alert fires after 55 minutes of `series`, sampled once a minute."""
    rules = directory / "tested.yml"
    rules.write_text(yaml.safe_dump({"groups": [{"name": "kafka", "rules": [*alerts]}]}))
    return [_fires(alert["alert"], series, directory) for alert in alerts]


def _fires(name: str, series: dict[str, str], directory: Path) -> bool:
    query = f'count(ALERTS{{alertname="{name}",alertstate="firing"}}) > bool 0 or vector(0)'
    test = {
        "interval": "1m",
        "input_series": [{"series": metric, "values": values} for metric, values in series.items()],
        "promql_expr_test": [
            {"expr": query, "eval_time": "55m", "exp_samples": [{"labels": "{}", "value": 1}]}
        ],
    }
    file = directory / "test.yml"
    file.write_text(yaml.safe_dump({"rule_files": ["tested.yml"], "tests": [test]}))
    problem = _promtool_errors("test", "rules", str(file))
    assert not problem or "got:" in problem, problem
    return not problem


def metric_problems(text: str) -> str:
    """Return the problems that `promtool check metrics` finds; "" if it accepts the text."""
    return _promtool_errors("check", "metrics", stdin=text)


def configuration_problems(file: Path) -> str:
    """Return the problems of a Prometheus configuration and its rule files; "" if it has none."""
    return _promtool_errors("check", "config", str(file))


def _promtool_errors(*arguments: str, stdin: str = "") -> str:
    command = [str(_promtool()), *arguments]
    process = subprocess.run(command, input=stdin, capture_output=True, text=True, check=False)
    return f"{process.returncode}: {process.stdout}{process.stderr}" if process.returncode else ""


@cache
def _promtool() -> Path:
    """Return the path of promtool. If it cannot be installed, skip the test (fail in CI)."""
    if on_path := shutil.which("promtool"):
        return Path(on_path)
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "kafkalint-tests"
    program = cache / "promtool"
    cache.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=cache) as scratch:
        for fetch in () if program.exists() else (_from_debian, _from_go):
            if (fetched := fetch(Path(scratch))) is not None:
                fetched.rename(program)
                break
    return _existing(program) or unavailable("neither Debian nor Go provides promtool")


def _from_debian(directory: Path) -> Path | None:
    if not all(map(shutil.which, ("apt-get", "dpkg-deb"))):
        return None
    download = ["apt-get", "download", "prometheus"]
    _run(download, directory, APT_TIMEOUT_SECONDS)
    if not [*directory.glob("*.deb")]:  # the list of packages is missing or old
        _run(["apt-get", "update"], directory, APT_TIMEOUT_SECONDS)
        _run(download, directory, APT_TIMEOUT_SECONDS)
    for package in directory.glob("*.deb"):
        _run(["dpkg-deb", "-x", package.name, "."], directory, APT_TIMEOUT_SECONDS)
    return _existing(directory / "usr/bin/promtool")


def _from_go(directory: Path) -> Path | None:
    if shutil.which("go") is None:
        return None
    install = ["go", "install", "-tags", "remove_all_sd", GO_PACKAGE]
    _run(install, directory, BUILD_TIMEOUT_SECONDS, GOBIN=str(directory), CGO_ENABLED="0")
    return _existing(directory / "promtool")


def _run(command: Sequence[str], directory: Path, seconds: int, **variables: str) -> None:
    environment = {**os.environ, **variables}
    with contextlib.suppress(subprocess.TimeoutExpired):
        subprocess.run(
            command,
            cwd=directory,
            env=environment,
            capture_output=True,
            timeout=seconds,
            check=False,
        )


def _existing(program: Path) -> Path | None:
    return program if program.exists() else None
