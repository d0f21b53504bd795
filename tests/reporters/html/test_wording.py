"""The HTML report refers to no option of kafkalint."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from invocation import Cli
from policies import CONFIGURATION, PLAINTEXT

from kafkalint.core.phrases import templates
from kafkalint.reporters.html.wording import replacements, without_options

OPTION = re.compile(r"(?<![\w-])--[a-z]")
COMMAND = re.compile(r"`(?!--|kafkalint (?:fix|plan|live) )[^`]*`|(`[^`]*`)")
"""A command of another program, or else, as a group, any other code."""
NOT_ON_THE_PAGE = (
    *("fixing.", "rules.", "show.", "upgrade.", "selection.", "matrix.text-legend"),
    "input.piped-formats",
)
OF_OTHER_PROGRAMS = (
    "accept.skips-hooks",
    "compose.with-profile",
    "container.not-from-env-file",
    "nothing.chart",
    "script.may-override",
)


def strings(data: Any) -> Iterator[str]:
    if isinstance(data, str):
        yield data
    else:
        for item in data.values() if isinstance(data, dict) else data:
            yield from strings(item)


def texts_of(*files: Path) -> list[str]:
    return list(strings([yaml.load(file.read_bytes(), yaml.CBaseLoader) for file in files]))


def names_option(text: str) -> bool:
    prose = COMMAND.sub(lambda match: match[1] or "", without_options(text))
    return bool(OPTION.search(prose))


def test_every_text_with_an_option_has_a_replacement(checkout: Path) -> None:
    data = checkout / "schemas/data"
    texts = texts_of(data / "requirements.yaml", data / "ko.yaml", data / "effects.yaml")
    for key, forms in templates().items():
        if not key.startswith(NOT_ON_THE_PAGE + OF_OTHER_PROGRAMS):
            texts += forms.values()

    assert list(filter(names_option, texts)) == []


@pytest.mark.slow
def test_every_replacement_is_used(checkout: Path) -> None:
    data = checkout / "schemas/data"
    files = [data / f"{name}.yaml" for name in ("phrases", "requirements", "ko", "effects")]
    whole = "\n".join(texts_of(*files, *checkout.glob("rules/*/*.yaml")))

    assert [part for part in replacements() if part not in whole] == []


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ko"])
def test_page_names_no_option(cli: Cli, checkout: Path, language: str) -> None:
    webshop = (checkout / "examples/webshop/compose.yml").read_text(encoding="utf-8")
    files = {"compose.yml": webshop, "kafka.yaml": PLAINTEXT}

    page = cli("check", "--format=html", "--fail-on=never", "--lang", language, files=files).stdout

    assert re.findall(r"--(?:full|env|fail-on|new|select|out|show)\b", page) == []


def test_reason_of_an_exception_is_not_reworded(cli: Cli) -> None:
    configuration = "suppress: [{rule: tls, reason: CI runs with --exclude}]"
    files = {"kafka.yaml": PLAINTEXT, CONFIGURATION: configuration}

    assert "CI runs with --exclude" in cli("check", "--format=html", files=files).stdout
