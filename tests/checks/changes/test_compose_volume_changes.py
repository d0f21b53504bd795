"""The data of a Compose node stays only if its volume keeps its name and its subpath."""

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


@pytest.mark.slow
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


@pytest.mark.slow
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


def long_syntax(subpath: str = "", target: str = "/data") -> str:
    options = f", volume: {{subpath: '{subpath}'}}" if subpath else ""
    return f"{{type: volume, source: data, target: {target}{options}}}"


BOUND = "{driver_opts: {type: none, o: bind, device: /srv/kafka}}"


@pytest.mark.slow
@pytest.mark.parametrize("volume", ["", BOUND])
@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        (long_syntax(), long_syntax("kafka"), "certain"),
        (long_syntax("kafka"), "data:/data", "certain"),
        (long_syntax("one"), long_syntax("two"), "certain"),
        (long_syntax(), long_syntax("${NODE}"), "possible"),
        (long_syntax("kafka"), long_syntax("./kafka/"), "none"),
        (long_syntax(), long_syntax("logs", target="/data/logs"), "none"),
    ],
)
def test_subpath_selects_another_directory(
    check_change: CheckChange, volume: str, before: str, after: str, expected: str
) -> None:
    result = check_change(
        {"prod/compose.yml": compose(mount=before, volume=volume)},
        {"prod/compose.yml": compose(mount=after, volume=volume)},
    )

    assert loss(result) == expected


def test_another_export_of_a_file_server_needs_a_review(check_change: CheckChange) -> None:
    volume = "{driver_opts: {type: nfs, o: addr=files, device: ':/kafka'}}"

    result = check_change(
        {"prod/compose.yml": compose(volume=volume)},
        {"prod/compose.yml": compose(volume=volume.replace(":/kafka", ":/events"))},
    )

    assert [change["effect"] for change in result.changes] == ["unchecked"]
    assert "driver_opts.device" in result.comment


def test_renamed_project_that_keeps_its_data_needs_a_review(check_change: CheckChange) -> None:
    result = check_change(
        {"prod/compose.yml": compose("kafka", mount="/srv:/data")},
        {"prod/compose.yml": compose("events", mount="/srv:/data")},
    )

    assert {change["effect"] for change in result.changes} == {"restarts", "unchecked"}
