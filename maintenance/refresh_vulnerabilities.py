"""Compare schemas/data/kafka/vulnerabilities.json with the public CVE records of Apache Kafka.

    git clone --depth 1 https://github.com/CVEProject/cvelistV5 /tmp/cvelist
    python maintenance/refresh_vulnerabilities.py /tmp/cvelist

Writes the ranges and dates of the records into the table, and lists records that it lacks: whether
they are about brokers, and what an attacker can do, is for a person to read and add.
"""

from __future__ import annotations

import argparse
import datetime
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

TABLE = (
    Path(__file__).resolve().parent.parent / "schemas" / "data" / "kafka" / "vulnerabilities.json"
)
_RELEASE = re.compile(r"\d+(?:\.\d+){1,3}")


def records(directory: Path) -> Iterator[dict[str, Any]]:
    """The published records about Apache Kafka."""
    for path in sorted(directory.glob("cves/*/*/CVE-*.json")):
        text = path.read_text(encoding="utf-8")
        if "Apache Kafka" in text:
            record = json.loads(text)
            if record["cveMetadata"]["state"] == "PUBLISHED" and ranges(record):
                yield record


def ranges(record: dict[str, Any]) -> list[list[str]]:
    """The first and last release of each affected range; none if one of them cannot be read."""
    found: list[list[str]] = []
    for product in record["containers"]["cna"].get("affected", ()):
        if str(product.get("product", "")).strip() not in ("Apache Kafka", "Kafka"):
            continue
        for version in product.get("versions", ()):
            if version.get("status") != "affected":
                continue
            first = _RELEASE.findall(str(version.get("version", "")))
            last = _RELEASE.findall(str(version.get("lessThanOrEqual", ""))) or first
            if not first or "lessThan" in version:
                return []
            if found and found[-1][1].rpartition(".")[0] == first[-1].rpartition(".")[0]:
                found[-1][1] = last[-1]  # patches of one minor release, one by one
            else:
                found.append([first[-1], last[-1]])
    return found


def refresh(table: dict[str, Any], directory: Path) -> list[str]:
    """Put what the records say into `table`; the ids of records that it has no entry for."""
    entries = {entry["id"]: entry for entry in table["vulnerabilities"]}
    missing = []
    for record in records(directory):
        about = record["cveMetadata"]
        entry = entries.get(about["cveId"])
        if entry is None:
            title = record["containers"]["cna"].get("title", "")
            missing.append(f"{about['cveId']} {ranges(record)} {title}")
        else:
            entry["affected"] = ranges(record)
            entry["published"] = about["datePublished"][:10]
    table["as_of"] = datetime.date.today().isoformat()
    return missing


def written(table: dict[str, Any]) -> str:
    """The table as text, with one line for each vulnerability."""
    head = {key: value for key, value in table.items() if key != "vulnerabilities"}
    lines = json.dumps(head, indent=0, ensure_ascii=False)[:-2]
    entries = ",\n".join(json.dumps(each, ensure_ascii=False) for each in table["vulnerabilities"])
    return f'{lines},\n"vulnerabilities": [\n{entries}\n]\n}}\n'


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("records", type=Path, help="a checkout of CVEProject/cvelistV5")
    table = json.loads(TABLE.read_text(encoding="utf-8"))
    for line in refresh(table, parser.parse_args().records):
        print("not in the table:", line)
    TABLE.write_text(written(table), encoding="utf-8")


if __name__ == "__main__":
    main()
