"""The script that compares the table of vulnerabilities with the public CVE records."""

import importlib
import json
from pathlib import Path
from types import ModuleType

import pytest

type Version = dict[str, object]


@pytest.fixture
def script(checkout: Path, monkeypatch: pytest.MonkeyPatch) -> ModuleType:
    monkeypatch.syspath_prepend(str(checkout / "maintenance"))
    return importlib.import_module("refresh_vulnerabilities")


def affected(version: str, **bounds: object) -> Version:
    return {"status": "affected", "version": version, **bounds}


def publish(directory: Path, identifier: str, *versions: Version, name: str = "Kafka") -> None:
    about = {"cveId": identifier, "state": "PUBLISHED", "datePublished": "2026-05-04T03:02:01Z"}
    product = {"product": name, "versions": versions}
    cna = {"affected": [product], "title": "Apache Kafka: Denial of service"}
    path = directory / "cves" / "2026" / "1xxx" / f"{identifier}.json"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps({"cveMetadata": about, "containers": {"cna": cna}}))


def table_with(*identifiers: str) -> dict[str, list[dict[str, object]]]:
    entries: list[dict[str, object]] = [{"id": identifier} for identifier in identifiers]
    return {"vulnerabilities": entries, "opened_by_settings": []}


@pytest.mark.parametrize(
    ("versions", "ranges"),
    [
        ([affected("4.0.0")], [["4.0.0", "4.0.0"]]),
        ([affected("3.1.0", lessThanOrEqual="3.2.1")], [["3.1.0", "3.2.1"]]),
        ([affected("0.10.2.0", lessThan="3.7.2")], [["0.10.2.0", "3.7.1"]]),
        ([affected("3.1.0", lessThan="4.0.0")], [["3.1.0", "3.9.2"]]),
        ([affected("0.11.0.0 to 2.1.0")], [["0.11.0.0", "2.1.0"]]),
        ([affected("Apache Kafka 2.0.x", lessThanOrEqual="2.0.1")], [["2.0", "2.0.1"]]),
        (
            [affected("Apache Kafka 2.8.0 2.8.0 "), affected("Apache Kafka 2.8.1 2.8.1")],
            [["2.8.0", "2.8.1"]],
        ),
        ([affected("3.2.0"), affected("3.2.2")], [["3.2.0", "3.2.0"], ["3.2.2", "3.2.2"]]),
        (  # one range for each Scala version
            [affected("2.4.0", lessThan="4.2.2"), affected("0.11.0.0", lessThan="2.5.0")],
            [["0.11.0.0", "4.2.1"]],
        ),
    ],
)
def test_entry_takes_ranges_and_date_from_its_record(
    script: ModuleType, tmp_path: Path, versions: list[Version], ranges: list[list[str]]
) -> None:
    publish(tmp_path, "CVE-2026-1", *versions)
    table = table_with("CVE-2026-1")

    assert script.refresh(table, tmp_path) == []

    (entry,) = table["vulnerabilities"]
    assert entry == {"id": "CVE-2026-1", "affected": ranges, "published": "2026-05-04"}


def test_new_records_are_listed_if_they_are_about_kafka(script: ModuleType, tmp_path: Path) -> None:
    publish(tmp_path, "CVE-2026-1", affected("4.3.0", lessThan="4.3.2"), name="Apache Kafka")
    publish(tmp_path, "CVE-2026-2", affected("n/a"), name="streams for Apache Kafka")

    assert script.refresh(table_with(), tmp_path) == [
        "CVE-2026-1 [['4.3.0', '4.3.1']] Apache Kafka: Denial of service"
    ]


@pytest.mark.parametrize(
    "version",
    [
        affected("unspecified"),
        affected("before 3.7.2"),
        affected("4.1"),
        affected("4.0.0", lessThan="*"),
        affected("4.0.0", lessThan="9.0.0"),
        affected("4.0.0", lessThan="4.2.0", changes=[{"at": "4.0.2", "status": "unaffected"}]),
        {"status": "unknown", "version": "4.0.0"},
        {"status": "unaffected", "version": "4.0.0"},
    ],
)
def test_unsupported_record_is_an_error(
    script: ModuleType, tmp_path: Path, version: Version
) -> None:
    publish(tmp_path, "CVE-2026-1", version)

    with pytest.raises(script.RecordError, match="CVE-2026-1"):
        script.refresh(table_with(), tmp_path)


def test_entry_without_record_is_an_error(script: ModuleType, tmp_path: Path) -> None:
    with pytest.raises(script.RecordError, match="CVE-2026-1: no record"):
        script.refresh(table_with("CVE-2026-1"), tmp_path)


def test_unchanged_table_is_written_as_it_is_stored(script: ModuleType) -> None:
    text = script.TABLE.read_text(encoding="utf-8")
    assert script.written(json.loads(text)) == text
