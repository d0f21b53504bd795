"""The data of a Compose node stays only if its volume keeps its name and its subpath."""

from __future__ import annotations

import pytest
from checked_changes import ChangeResult, CheckChange

DECLARED = {".kafkalint.yaml": "environments: {production: [compose.yml]}\n"}
VARIABLE = "COMPOSE_PROJECT_NAME={}\n"


def compose(name: str = "", mount: str = "data:/data", volume: str = "") -> str:
    heading = f"name: {name}\n" if name else ""
    return f"""{heading}\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment: {{KAFKA_LOG_DIRS: /data/logs}}
    volumes:
      - {mount}
volumes:
  data: {volume}
"""


def loss(result: ChangeResult) -> str:
    for change in result.changes:
        if change["effect"] == "deletes-data":
            return "possible" if change.get("possible") else "certain"
    return "none"


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        (("kafka", ""), ("kafka", "events"), "certain"),
        (("kafka", "events"), ("kafka", ""), "certain"),
        (("", "kafka"), ("events", "kafka"), "none"),
        (("", "kafka"), ("kafka", ""), "none"),
        (("", ""), ("prodeu", ""), "none"),
        (("", ""), ("prod-eu", ""), "certain"),
        (("", ""), ("${STACK}", ""), "possible"),
        (("${STACK}", ""), ("${STACK}-eu", ""), "possible"),
        (("${STACK}", "kafka"), ("${STACK}-eu", "kafka"), "none"),
    ],
)
def test_variable_wins_over_the_name_and_the_name_over_the_directory(
    check_change: CheckChange, before: tuple[str, str], after: tuple[str, str], expected: str
) -> None:
    def files(name: str, variable: str) -> dict[str, str]:
        return {"Prod.EU/compose.yml": compose(name), "Prod.EU/.env": VARIABLE.format(variable)}

    assert loss(check_change(files(*before), files(*after))) == expected


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        (compose(), compose("events"), "possible"),
        (compose("events"), compose(), "possible"),
        (compose(), compose(volume="{name: events_data}"), "possible"),
        (compose(mount="/data"), compose("events", mount="/data"), "possible"),
        (compose(mount="data:/other"), compose("events", mount="data:/other"), "possible"),
        (compose(volume="{name: own}"), compose("events", volume="{name: own}"), "none"),
        (compose(mount="/srv:/data"), compose("events", mount="/srv:/data"), "none"),
        (compose("kafka"), compose("events", volume="{name: kafka_data}"), "none"),
        (compose(), compose().replace("4.1.0", "4.1.1"), "none"),
    ],
)
def test_project_at_the_root_may_have_any_name(
    check_change: CheckChange, before: str, after: str, expected: str
) -> None:
    result = check_change({**DECLARED, "compose.yml": before}, {"compose.yml": after})

    assert loss(result) == expected
