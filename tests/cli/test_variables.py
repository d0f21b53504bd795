"""kafkalint reads variables from `--var-file` files and from TF_VAR_ environment variables."""

from pathlib import Path

import pytest

from kafkalint.audit import options
from kafkalint.core.errors import UsageError


def test_lines_of_variables_are_read_and_later_files_win(tmp_path: Path) -> None:
    (tmp_path / "a.env").write_text("TAG=1\nZONE=a\n")
    (tmp_path / "b.env").write_text("TAG=2\n")

    read = options.read_var_file([str(tmp_path / "a.env"), str(tmp_path / "b.env")])

    assert read == {"TAG": "2", "ZONE": "a"}


@pytest.mark.parametrize(
    ("name", "content"),
    [("prod.tfvars", "a = [1, 2]\n"), ("prod.tfvars.json", '{"a": [1, 2]}')],
)
def test_terraforms_own_files_are_left_to_terraform(
    name: str, content: str, tmp_path: Path
) -> None:
    (tmp_path / name).write_text(content)

    assert options.read_var_file([str(tmp_path / name)]) == {}


@pytest.mark.parametrize(
    ("name", "content", "line"),
    [("prod.tfvars", "a = 1\nb = = 2\n", 2), ("prod.tfvars.json", '{\n"a": }', 2)],
)
def test_malformed_variable_file_is_a_usage_error(
    name: str, content: str, line: int, tmp_path: Path
) -> None:
    (tmp_path / name).write_text(content)

    with pytest.raises(UsageError) as refused:
        options.read_var_file([str(tmp_path / name)])
    assert refused.value.line == line


def test_missing_variable_file_is_a_usage_error(tmp_path: Path) -> None:
    with pytest.raises(UsageError, match="does not exist"):
        options.read_var_file([str(tmp_path / "missing.tfvars")])


def test_only_terraform_environment_variables_are_used(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("TF_VAR_brokers", "3")
    monkeypatch.setenv("BROKERS", "6")

    assert options.environment_variables()["TF_VAR_brokers"] == "3"
    assert "BROKERS" not in options.environment_variables()
