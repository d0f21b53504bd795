"""Compare schemas/data/kafka/vulnerabilities.json with the public CVE records of Apache Kafka.

    git clone --depth 1 https://github.com/CVEProject/cvelistV5 /tmp/cvelist
    python maintenance/refresh_vulnerabilities.py /tmp/cvelist

Writes the ranges and dates of the records into the table, and lists records that it lacks: whether
they are about brokers, and what an attacker can do, is for a person to read and add. If a record
cannot be parsed, or an entry of the table has none, it writes nothing and exits with status 1.

The description of each entry is in schemas/data/phrases.yaml, which this script does not change.
"""

import argparse
import datetime
import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT))

from kafkalint.knowledge import versions  # noqa: E402

TABLE = ROOT / "schemas" / "data" / "kafka" / "vulnerabilities.json"
SECTIONS = ("vulnerabilities", "opened_by_settings")

_PRODUCT = re.compile(r"(Apache )?Kafka( Clients?| Connect( API)?| Streams)?")
_NUMBERS = r"\d+(?:\.\d+){1,3}"
_RELEASE = re.compile(_NUMBERS)
# Old records have text such as "Apache Kafka 2.0.x", "Apache Kafka 2.8.0 2.8.0" or "1.0 to 2.1.0".
_VERSION = re.compile(
    rf"(?:Apache Kafka(?: Clients?| Connect)? )?(?P<first>{_NUMBERS})"
    rf"(?:\.x| (?P=first)| to (?P<last>{_NUMBERS}))?"
)

type Record = dict[str, Any]


class RecordError(Exception):
    """A record is missing, or its affected releases cannot be parsed."""


def records(directory: Path) -> Iterator[Record]:
    """Yield the published records about Apache Kafka."""
    for path in sorted(directory.glob("cves/*/*/CVE-*.json")):
        text = path.read_text(encoding="utf-8")
        if "Apache Kafka" in text:
            record = json.loads(text)
            if record["cveMetadata"]["state"] == "PUBLISHED" and _products(record):
                yield record


def _products(record: Record) -> list[Record]:
    affected = record["containers"]["cna"].get("affected", ())
    return [item for item in affected if _PRODUCT.fullmatch(item.get("product", "").strip())]


def ranges(record: Record) -> list[list[str]]:
    """Return the first and last release of each affected range, oldest first.

    Raises:
        RecordError: The record has no range, or one of a form that is not supported.
    """
    spans = []
    for product in _products(record):
        if product.get("defaultStatus") == "affected":
            raise RecordError("it lists the releases that are not affected")
        for version in product.get("versions", ()):
            if version.get("status") != "unaffected":
                spans.append(_span(version))
    if not spans:
        raise RecordError("it lists no affected release")

    merged: list[list[str]] = []
    for first, last in sorted(spans, key=lambda span: versions.release_numbers(span[0])):
        if merged and _continues(merged[-1][1], first):
            merged[-1][1] = max(merged[-1][1], last, key=versions.release_numbers)
        else:
            merged.append([first, last])
    return merged


def _span(version: Record) -> tuple[str, str]:
    match = _VERSION.fullmatch(str(version.get("version", "")).strip())
    bound = str(version.get("lessThan", version.get("lessThanOrEqual", ""))).strip()
    is_plain = version.get("status") == "affected" and "changes" not in version
    if match is None or not is_plain or (bound and not _RELEASE.fullmatch(bound)):
        raise RecordError(f"cannot parse {json.dumps(version)}")
    if "lessThan" in version:
        return match["first"], _release_before(bound)
    last = bound or match["last"] or match["first"]
    if not versions.has_patch_level(last):
        raise RecordError(f"the last release has no patch level in {json.dumps(version)}")
    return match["first"], last


def _release_before(release: str) -> str:
    """Return the previous patch, or else the newest known patch of the previous minor version."""
    start, _, level = release.rpartition(".")
    if versions.has_patch_level(release) and level != "0":
        return f"{start}.{int(level) - 1}"
    minor = versions.minor(release)
    # The releases of 0.x have four numbers, which the table of releases does not have.
    if minor not in versions.known_from("1.1"):
        raise RecordError(f"the release before {release} is not in releases.json")
    return versions.patch_releases(versions.before(minor))[-1]


def _continues(last: str, first: str) -> bool:
    """Return whether a range from `first` overlaps one up to `last`, or is its next patch."""
    *start, level = versions.release_numbers(last)
    return versions.release_numbers(first) <= (*start, level + 1)


def refresh(table: dict[str, Any], directory: Path) -> list[str]:
    """Put what the records say into `table`, and describe the records that it has no entry for.

    Raises:
        RecordError: With one line for each unparsed record and each entry without a record.
    """
    entries = {entry["id"]: entry for section in SECTIONS for entry in table[section]}
    missing = []
    errors = []
    for record in records(directory):
        about = record["cveMetadata"]
        entry = entries.pop(about["cveId"], None)
        try:
            affected = ranges(record)
        except RecordError as error:
            errors.append(f"{about['cveId']}: {error}")
            continue
        if entry is None:
            title = record["containers"]["cna"].get("title", "")
            missing.append(f"{about['cveId']} {affected} {title}")
        else:
            entry["affected"] = affected
            entry["published"] = about["datePublished"][:10]
    errors += [f"{identifier}: no record in {directory}" for identifier in entries]
    if errors:
        raise RecordError("\n".join(errors))
    table["as_of"] = datetime.date.today().isoformat()
    return missing


def written(table: dict[str, Any]) -> str:
    """Return the table as text, with one line for each vulnerability."""
    head = {key: value for key, value in table.items() if key not in SECTIONS}
    blocks = [json.dumps(head, indent=0, ensure_ascii=False).removesuffix("\n}")]
    for section in SECTIONS:
        entries = ",\n".join(json.dumps(entry, ensure_ascii=False) for entry in table[section])
        blocks.append(f'"{section}": [\n{entries}\n]')
    return ",\n".join(blocks) + "\n}\n"


def main() -> None:
    """Refresh the table, or exit with the errors."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("records", type=Path, help="a checkout of CVEProject/cvelistV5")
    table = json.loads(TABLE.read_text(encoding="utf-8"))
    try:
        missing = refresh(table, parser.parse_args().records)
    except RecordError as error:
        raise SystemExit(str(error)) from None
    for line in missing:
        print("not in the table:", line)
    TABLE.write_text(written(table), encoding="utf-8")


if __name__ == "__main__":
    main()
