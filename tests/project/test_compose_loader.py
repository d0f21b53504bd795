"""The wrapper of Docker Compose's loader reports errors, and skips tests if Go is missing."""

from pathlib import Path

import compose_loader
import pytest

pytestmark = pytest.mark.conformance


@pytest.mark.parametrize(("name", "outcome"), [("CI", pytest.fail), ("NOT_CI", pytest.skip)])
def test_missing_go_skips_with_a_reason(
    name: str, outcome: type, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("CI", raising=False)
    monkeypatch.setenv(name, "true")
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))

    with pytest.raises(outcome.Exception, match="not run, because Go is not installed"):
        compose_loader.load_errors([])


def test_loader_reports_compose_errors(tmp_path: Path) -> None:
    good, bad = tmp_path / "compose.yml", tmp_path / "twice.yml"
    good.write_text("services: {kafka: {image: apache/kafka}}")
    bad.write_text("services: {kafka: {image: apache/kafka, image: apache/kafka}}")

    no_error, error = compose_loader.load_errors([[good], [bad]])

    assert no_error == ""
    assert 'mapping key "image" already defined' in error
