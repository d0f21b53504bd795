"""The kafkalint process: crashes, signals, broken pipes and output encodings."""

import json
import os
import signal
import subprocess
import sys
import tomllib
from pathlib import Path
from typing import Any

import pytest
from directories import Tree
from invocation import Cli

from kafkalint import audit, reporters
from kafkalint.knowledge import versions

BROKER = "process.roles=broker,controller\nnode.id=1\nmin.insync.replicas=1\n"
PROGRAM = [sys.executable, "-m", "kafkalint"]


@pytest.fixture
def broker(tree: Tree) -> Path:
    """Write a broker's server.properties into the working directory, and return its path."""
    return tree({"server.properties": BROKER}) / "server.properties"


def environment(checkout: Path, **more: str) -> dict[str, str]:
    kept = {name: value for name, value in os.environ.items() if not name.startswith("KAFKALINT_")}
    return {**kept, "PYTHONPATH": str(checkout), **more}


class TestBugs:
    @pytest.fixture
    def bug(self, monkeypatch: pytest.MonkeyPatch) -> None:
        def audit_paths(*_: Any) -> None:
            raise KeyError("hunter" + str(2))

        monkeypatch.setattr("kafkalint.cli.check.audit_with_sources", audit_paths)

    def test_crash_prints_bug_report_instructions(self, cli: Cli, bug: None) -> None:
        result = cli("check")
        assert result.status == 70
        assert (
            "this is a bug in kafkalint, not in your files: KeyError at cli/check.py:"
            in result.stderr
        )
        assert "Please report it" in result.stderr
        assert "Python 3." in result.stderr
        assert "Traceback" not in result.stderr

    def test_crash_output_omits_file_content(self, cli: Cli, bug: None) -> None:
        result = cli("check")
        assert "hunter2" not in result.stderr

    def test_traceback_is_available_on_request(
        self, cli: Cli, bug: None, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("KAFKALINT_DEBUG", "1")
        result = cli("check")
        assert result.status == 70
        assert "Traceback (most recent call last)" in result.stderr
        assert "hunter2" not in result.stderr


def restore_sigint() -> None:
    """Restore the default SIGINT handler, because background jobs inherit an ignored SIGINT."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)


INTERRUPT_AT_IMPORT = """\
import os
import sys

ENTRY_MODULES = {"kafkalint", "kafkalint.__main__"}


class Interrupter:
    is_counting = False
    imports_left = int(os.environ["IMPORTS_BEFORE_INTERRUPT"])

    def find_spec(self, name, path, target=None):
        if name in ENTRY_MODULES:
            self.is_counting = True
        elif self.is_counting:
            self.imports_left -= 1
            if self.imports_left == -1:
                raise KeyboardInterrupt


sys.meta_path.insert(0, Interrupter())
"""
"""A `sitecustomize` module that acts like Ctrl-C during one of kafkalint's imports."""


def console_script(checkout: Path) -> list[str]:
    """Return a command that does the same as the script that an installer generates."""
    project = tomllib.loads((checkout / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    module, function = project["scripts"]["kafkalint"].split(":")
    return [sys.executable, "-c", f"from {module} import {function}; {function}()"]


class TestTermination:
    @pytest.mark.slow
    @pytest.mark.parametrize("imports", [0, 20, 200])
    @pytest.mark.parametrize("start", ["script", "module"])
    def test_ctrl_c_during_start_up_ends_quietly(
        self, broker: Path, checkout: Path, start: str, imports: int
    ) -> None:
        (broker.parent / "sitecustomize.py").write_text(INTERRUPT_AT_IMPORT, encoding="utf-8")
        program = console_script(checkout) if start == "script" else PROGRAM
        variables = environment(
            checkout,
            PYTHONPATH=os.pathsep.join([str(broker.parent), str(checkout)]),
            IMPORTS_BEFORE_INTERRUPT=str(imports),
        )

        done = subprocess.run(
            [*program, "check"], env=variables, capture_output=True, text=True, check=False
        )

        assert (done.returncode, done.stderr) == (130, "kafkalint: interrupted\n")

    def test_ctrl_c_ends_quietly(self, cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
        def interrupted(*_: Any) -> None:
            raise KeyboardInterrupt

        monkeypatch.setattr("kafkalint.cli.check.audit_with_sources", interrupted)
        result = cli("check")
        assert result.status == 130
        assert result.stderr.strip() == "kafkalint: interrupted"

    @pytest.mark.slow
    def test_a_real_interrupt_ends_quietly_too(self, broker: Path, checkout: Path) -> None:
        command = [*PROGRAM, "check", "-", "--stdin-filename", "server.properties"]
        with subprocess.Popen(
            command,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            env=environment(checkout, PYTHONUNBUFFERED="1"),
            text=True,
            preexec_fn=restore_sigint,
        ) as process:
            assert process.stdin
            process.stdin.write("#" * 100_000)  # Blocks until the process reads.
            process.stdin.flush()
            process.send_signal(signal.SIGINT)
            _, stderr = process.communicate()
        assert process.returncode == 130
        assert stderr.strip() == "kafkalint: interrupted"

    @pytest.mark.slow
    @pytest.mark.parametrize("command", ["check", "rules", "explain min-isr-blocks-writes"])
    def test_broken_pipe_is_not_an_error(self, command: str, broker: Path, checkout: Path) -> None:
        reading, writing = os.pipe()
        os.close(reading)
        done = subprocess.run(
            [*PROGRAM, *command.split()],
            stdout=writing,
            stderr=subprocess.PIPE,
            env=environment(checkout),
            text=True,
            check=False,
        )
        os.close(writing)
        assert done.returncode == 141
        assert done.stderr == ""

    @pytest.mark.slow
    @pytest.mark.parametrize("command", ["check", "rules", "explain min-isr-blocks-writes"])
    def test_full_disk_is_reported(self, command: str, broker: Path, checkout: Path) -> None:
        with Path("/dev/full").open("w") as full:
            done = subprocess.run(
                [*PROGRAM, *command.split()],
                stdout=full,
                stderr=subprocess.PIPE,
                env=environment(checkout),
                text=True,
                check=False,
            )
        assert done.returncode == 2
        assert "no space left on device" in done.stderr.lower()
        assert "Traceback" not in done.stderr


class TestEncodings:
    @pytest.mark.slow
    def test_a_terminal_that_knows_no_symbols_gets_ascii(
        self, broker: Path, checkout: Path
    ) -> None:
        done = subprocess.run(
            [*PROGRAM, "check", "--full", "--fail-on", "never"],
            capture_output=True,
            env=environment(checkout, PYTHONIOENCODING="ascii"),
            check=False,
        )
        assert done.returncode == 0
        assert b"\nx tls" in done.stdout

    @pytest.mark.slow
    def test_programs_get_utf8_whatever_the_terminal_knows(
        self, broker: Path, checkout: Path
    ) -> None:
        broker.rename(broker.with_name("주문.properties"))
        done = subprocess.run(
            [*PROGRAM, "check", "--format", "json", "--fail-on", "never"],
            capture_output=True,
            env=environment(checkout, PYTHONIOENCODING="ascii"),
            check=False,
        )
        report = json.loads(done.stdout.decode("utf-8"))
        assert report["clusters"][0]["files"] == ["주문.properties"]

    @pytest.mark.slow
    def test_undecodable_file_name_can_be_reported(self, broker: Path, checkout: Path) -> None:
        broker.rename(broker.with_name("\udcff.properties"))
        for form in ("json", "sarif", "text"):
            done = subprocess.run(
                [*PROGRAM, "check", "--format", form, "--fail-on", "never"],
                capture_output=True,
                env=environment(checkout),
                check=False,
            )
            assert done.returncode == 3
            assert b"rename it" in done.stderr + done.stdout
            if form != "text":
                json.loads(done.stdout.decode("utf-8"))


@pytest.mark.slow
def test_package_runs_as_a_module(checkout: Path) -> None:
    done = subprocess.run(
        [*PROGRAM, "--version"],
        capture_output=True,
        env=environment(checkout),
        text=True,
        check=True,
    )
    assert done.stdout.startswith("kafkalint ")


def test_version_has_the_date_of_the_release_data(cli: Cli) -> None:
    result = cli("--version")
    assert result.status == 0
    assert f"as of {versions.data_date()}" in result.stdout
    assert versions.data_date() <= versions.AS_OF


def test_several_reports_are_of_one_audit(
    cli: Cli, broker: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    calls = []
    run_audit = audit.audit_with_sources

    def counted(*arguments: Any) -> Any:
        calls.append(arguments)
        return run_audit(*arguments)

    monkeypatch.setattr("kafkalint.cli.check.audit_with_sources", counted)
    cli("check", "--format", "json=a.json", "--format", "sarif=b.sarif", "--format", "text=c.txt")
    assert len(calls) == 1
    assert json.loads(Path("a.json").read_text(encoding="utf-8"))["findings"]
    assert json.loads(Path("b.sarif").read_text(encoding="utf-8"))["runs"][0]["results"]
    assert "\x1b" not in Path("c.txt").read_text(encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("form", reporters.FORMATS)
def test_no_report_of_the_example_holds_a_secret(
    cli: Cli, form: str, checkout: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(checkout)
    everything = ("--full", "--env", "production", "--show", "passed,unknown,suppressed")
    report = cli("check", "examples/webshop", "--format", form, *everything).stdout
    assert "control-port-exposed" in report
    for secret in ("tls-2021", "Jae3-iequ8-ohng", "winter-2023", "change-me-before-launch"):
        assert any(
            secret in path.read_text()
            for path in (checkout / "examples").rglob("*.*")
            if path.is_file()
        )
        assert secret not in report
