"""The Action's hashed requirements agree with pyproject.toml and constraints.txt.

If one of these tests fails, run maintenance/refresh_constraints.sh.
"""

import re
import tomllib
from collections.abc import Iterable
from itertools import product

import pytest
from directories import CHECKOUT
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

SYSTEMS = [
    ("linux", "x86_64"),
    ("linux", "aarch64"),
    ("darwin", "x86_64"),
    ("darwin", "arm64"),
    ("win32", "AMD64"),
]
ENVIRONMENTS = [
    {
        "sys_platform": platform,
        "platform_machine": machine,
        "python_version": python,
        "python_full_version": f"{python}.0",
    }
    for (platform, machine), python in product(SYSTEMS, ["3.14", "3.15"])
]


def entries(path: str) -> list[str]:
    text = (CHECKOUT / path).read_text(encoding="utf-8").replace("\\\n", "")
    return [line for line in text.splitlines() if not line.startswith("#")]


def applicable(lines: Iterable[str], environment: dict[str, str]) -> list[Requirement]:
    requirements = [Requirement(line.partition("--hash")[0]) for line in lines]
    return [item for item in requirements if not item.marker or item.marker.evaluate(environment)]


def pinned_versions(path: str, environment: dict[str, str]) -> dict[str, str]:
    pins = applicable(entries(path), environment)
    return {canonicalize_name(pin.name): str(pin.specifier).removeprefix("==") for pin in pins}


def test_every_entry_is_a_pin_with_hashes_and_without_an_address() -> None:
    pin = re.compile(r"[\w.-]+==[\w.]+( ; [\w '.=!<>()]+)?( +--hash=sha256:[0-9a-f]{64})+")
    assert [line for line in entries("action/requirements.txt") if not pin.fullmatch(line)] == []


@pytest.mark.parametrize("environment", ENVIRONMENTS, ids=lambda values: "-".join(values.values()))
class TestOnEachSystem:
    def test_dependencies_and_build_backend_are_pinned(self, environment: dict[str, str]) -> None:
        project = tomllib.loads((CHECKOUT / "pyproject.toml").read_text(encoding="utf-8"))
        declared = [*project["project"]["dependencies"], *project["build-system"]["requires"]]
        versions = pinned_versions("action/requirements.txt", environment)

        for requirement in applicable(declared, environment):
            assert versions[canonicalize_name(requirement.name)] in requirement.specifier

    def test_versions_are_the_tested_ones(self, environment: dict[str, str]) -> None:
        installed = pinned_versions("action/requirements.txt", environment)
        tested = pinned_versions("constraints.txt", environment)

        assert installed == {name: tested.get(name, version) for name, version in installed.items()}
