"""Which alerts fire, by Prometheus' own tool: from the path, from Debian, or built by Go."""

from __future__ import annotations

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

SOURCE = "github.com/prometheus/prometheus/cmd/promtool@v0.316.0"
DEBIAN_SECONDS = 300
BUILD_SECONDS = 1200


def alert(signal: str, expression: str) -> dict[str, str]:
    """The alert on a signal as kafkalint writes it."""
    (written,) = yaml.safe_load("\n".join(alerting_rule(signal, expression)))
    return written


def firing(series: dict[str, str], directory: Path, *alerts: dict[str, str]) -> list[bool]:
    """For each alert whether it fires 55 minutes into the series, which have a value a minute."""
    rules = directory / "tested.yml"
    rules.write_text(yaml.safe_dump({"groups": [{"name": "kafka", "rules": [*alerts]}]}))
    return [_fires(alert["alert"], series, directory) for alert in alerts]


def _fires(name: str, series: dict[str, str], directory: Path) -> bool:
    query = f'count(ALERTS{{alertname="{name}",alertstate="firing"}}) > bool 0 or vector(0)'
    test = {
        "interval": "1m",
        "input_series": [{"series": each, "values": values} for each, values in series.items()],
        "promql_expr_test": [
            {"expr": query, "eval_time": "55m", "exp_samples": [{"labels": "{}", "value": 1}]}
        ],
    }
    file = directory / "test.yml"
    file.write_text(yaml.safe_dump({"rule_files": ["tested.yml"], "tests": [test]}))
    problem = _test_rules(file)
    assert not problem or "got:" in problem, problem
    return not problem


def metric_problems(text: str) -> str:
    """Return the problems that `promtool check metrics` finds; "" if it accepts the text."""
    command = [str(_program()), "check", "metrics"]
    done = subprocess.run(command, input=text, capture_output=True, text=True, check=False)
    return f"{done.returncode}: {done.stdout}{done.stderr}" if done.returncode else ""


def configuration_problems(file: Path) -> str:
    """Return the problems of a Prometheus configuration and its rule files; "" if it has none."""
    command = [str(_program()), "check", "config", str(file)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return done.stdout + done.stderr if done.returncode else ""


def _test_rules(file: Path) -> str:
    """What is wrong with the unit tests of rules in `file`, "" if they pass."""
    done = subprocess.run(
        [str(_program()), "test", "rules", str(file)], capture_output=True, text=True, check=False
    )
    return done.stdout + done.stderr if done.returncode else ""


@cache
def _program() -> Path:
    """The program. Skips where there can be none; fails so in CI."""
    if found := shutil.which("promtool"):
        return Path(found)
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "kafkalint-tests"
    program = cache / "promtool"
    cache.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=cache) as scratch:
        for fetch in () if program.exists() else (_from_debian, _from_go):
            if (new := fetch(Path(scratch))) is not None:
                new.rename(program)
                break
    return _existing(program) or unavailable("neither Debian nor Go provides promtool")


def _from_debian(directory: Path) -> Path | None:
    if not all(map(shutil.which, ("apt-get", "dpkg-deb"))):
        return None
    download = ["apt-get", "download", "prometheus"]
    _run(download, directory, DEBIAN_SECONDS)
    if not [*directory.glob("*.deb")]:  # the list of packages is missing or old
        _run(["apt-get", "update"], directory, DEBIAN_SECONDS)
        _run(download, directory, DEBIAN_SECONDS)
    for package in directory.glob("*.deb"):
        _run(["dpkg-deb", "-x", package.name, "."], directory, DEBIAN_SECONDS)
    return _existing(directory / "usr/bin/promtool")


def _from_go(directory: Path) -> Path | None:
    if shutil.which("go") is None:
        return None
    install = ["go", "install", "-tags", "remove_all_sd", SOURCE]
    _run(install, directory, BUILD_SECONDS, GOBIN=str(directory), CGO_ENABLED="0")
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
