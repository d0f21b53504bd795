"""Write kafka/error_codes.json: how Kafka and its client libraries word each error code.

    python maintenance/refresh_error_codes.py FILE...

FILE are the sources that list the codes: Errors.java of Kafka's newest release and of an old one,
rdkafka.h and rdkafka.c of librdkafka, errors.go of Sarama, error.go of kafka-go, kerr.go of
franz-go, errors.py of kafka-python, and protocol/error.js of KafkaJS.
"""

from __future__ import annotations

import json
import re
import sys
from collections import Counter, defaultdict
from pathlib import Path

TABLE = Path(__file__).resolve().parent.parent / "schemas" / "data" / "kafka" / "error_codes.json"
_SHORTEST, _LONGEST = 13, 90  # characters of a wording

_STRING = r"""(?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')"""
_STRINGS = rf"(?:{_STRING}[\s+]*)+"
_CODE = re.compile(r"\b(\w+)(?:[ ]+K?Error)?[ ]*=[ ]*(-?\d+)\b")
_BY_NAME = (
    re.compile(rf"_ERR_DESC\(\s*(?P<name>\w+),\s*(?P<text>{_STRINGS})"),
    re.compile(rf"case (?P<name>\w+):\s*return (?P<text>{_STRING})"),
)
_BY_CODE = (
    re.compile(
        rf"(?P<name>[A-Z_]+)\((?P<code>-?\d+),\s*(?P<text>{_STRINGS}),\s*(?P<kind>\w+)::new"
    ),
    re.compile(rf'"(?P<name>[A-Z_]+)", (?P<code>-?\d+), \w+, (?P<text>{_STRING})'),
    re.compile(
        rf"type: '(?P<name>\w+)',\s*code: (?P<code>-?\d+),[^}}]*?message:\s*(?P<text>{_STRING})"
    ),
    re.compile(
        rf"class (?P<kind>\w+)\([^)]*\):\s*errno = (?P<code>-?\d+)\s*message = '(?P<name>\w+)'\s*"
        rf"description = \(?(?P<text>{_STRINGS})"
    ),
)


def wordings(source: str, codes: dict[str, int]) -> list[tuple[int, str]]:
    """Each code in a source file with each of its names and texts."""
    codes |= {name: int(code) for name, code in _CODE.findall(source)}
    found = []
    for pattern in (*_BY_CODE, *_BY_NAME):
        for match in pattern.finditer(source):
            parts = match.groupdict()
            code = int(parts.get("code") or codes.get(parts["name"], 0))
            text = "".join(part[1:-1] for part in re.findall(_STRING, parts["text"]))
            names = (parts["name"], parts.get("kind") or "") if "code" in parts else ()
            found += [(code, wording) for wording in (*names, text.partition(". ")[0]) if wording]
    return found


def main() -> None:
    found: defaultdict[int, dict[str, str]] = defaultdict(dict)
    codes: dict[str, int] = {}
    for path in sys.argv[1:]:
        for code, wording in wordings(Path(path).read_text(encoding="utf-8"), codes):
            short = re.sub(r"(?:Exception|Error)$|^kafka server: ", "", wording).rstrip(".")[
                :_LONGEST
            ]
            found[code].setdefault(re.sub(r"[\W_]", "", short).lower(), short)
    uses = Counter(key for texts in found.values() for key in texts)
    table = {}
    for code, texts in sorted(found.items()):
        own = {key: text for key, text in texts.items() if uses[key] == 1 and len(key) >= _SHORTEST}
        shortest = [text for key, text in own.items() if not any(o in key for o in own if o != key)]
        if code == -1 or code > 0:
            table[next(iter(texts.values()))] = shortest
    TABLE.write_text(json.dumps(table, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
