"""Write operators/strimzi_schemas.json from the CRDs of every Strimzi release.

    python maintenance/refresh_strimzi_schemas.py CLONE

CLONE is a clone of strimzi/strimzi-kafka-operator with its tags. Afterwards, `.ci/run --all`
compares the result with Kubernetes' API server.

The schemas of all releases are merged, and equal definitions are stored once. A definition lists
its `types`, enum `values`, `fields`, `required` fields and other `constraints`, which are members
of a JSON Schema as text. The field "[]" stands for the items of a list, and "*" for any name or
value. Each member has the releases that define it, as "v1beta2:0.40-0.51 v1:0.49-1.2", or "" for
all that have the definition. A field starts with the name of its own definition.

Of a resource, only `spec` is kept. Rules in CEL (`x-kubernetes-validations`) are left out.
"""

import json
import re
import subprocess
import sys
from collections import defaultdict
from collections.abc import Iterator
from itertools import count
from pathlib import Path
from typing import Any

import yaml

TABLE = Path(__file__).resolve().parent.parent / "schemas/data/operators/strimzi_schemas.json"
_OLDEST = (0, 23)
_APIS = ("v1beta2", "v1")
_CRD = re.compile(r"-Crd-kafka(|nodepool|topic|user|connect|connector|mirrormaker2|bridge)\.yaml")
_CONSTRAINTS = ("pattern", "minimum", "maximum", "minItems")

type Variants = list[tuple[str, str, dict[str, Any]]]
"""The API version, release and OpenAPI schema of one field, oldest release first."""


def _git(clone: str, *arguments: str) -> str:
    return subprocess.check_output(["git", "-C", clone, *arguments], encoding="utf-8")


def _crds(clone: str) -> Iterator[tuple[str, dict[str, Any]]]:
    tags = re.findall(r"(?m)^(\d+)\.(\d+)\.(\d+)$", _git(clone, "tag", "--sort=version:refname"))
    newest = {tag[:2]: ".".join(tag) for tag in tags if tuple(map(int, tag)) >= _OLDEST}
    for minor, tag in newest.items():
        paths = _git(clone, "ls-tree", "--name-only", tag, "install/cluster-operator/").split()
        for path in filter(_CRD.search, paths):
            yield ".".join(minor), yaml.load(_git(clone, "show", f"{tag}:{path}"), yaml.CSafeLoader)


def _members(schema: dict[str, Any]) -> dict[str, dict[str, Any]]:
    fields = dict(schema.get("properties", {}))
    if "items" in schema:
        fields["[]"] = schema["items"]
    if "additionalProperties" in schema or schema.get("x-kubernetes-preserve-unknown-fields"):
        fields["*"] = schema.get("additionalProperties", {})
    is_either = schema.get("x-kubernetes-int-or-string")
    types = ("integer", "string") if is_either else (schema.get("type", "*"),)
    return {
        "types": dict.fromkeys(types),
        "values": dict.fromkeys(schema.get("enum", "*")),
        "fields": fields,
        "required": dict.fromkeys(schema.get("required", ())),
        "constraints": dict.fromkeys(map(json.dumps, _constraints(schema))),
    }


def _constraints(schema: dict[str, Any]) -> Iterator[dict[str, Any]]:
    for keyword in _CONSTRAINTS:
        if keyword in schema:
            yield {keyword: schema[keyword]}
    # The `properties` of an alternative are empty, and a single alternative requires nothing.
    alternatives = schema.get("oneOf", ())
    if len(alternatives) > 1:
        yield {"oneOf": [{"required": alternative["required"]} for alternative in alternatives]}


def _ranges(variants: Variants) -> str:
    releases = defaultdict(list)
    for api, release, _ in variants:
        releases[api].append(release)
    return " ".join(f"{api}:{names[0]}-{names[-1]}" for api, names in sorted(releases.items()))


def define(name: str, variants: Variants, names: dict[str, str]) -> str:
    """Merge the variants of a field and return the name of its definition.

    `names` collects the name of each distinct definition by its JSON text.
    """
    members: dict[tuple[str, str], Variants] = defaultdict(list)
    for api, release, schema in variants:
        for group, children in _members(schema).items():
            for key, child in children.items():
                members[group, key].append((api, release, child))
    definition: dict[str, dict[str, str]] = defaultdict(dict)
    for (group, key), accepted in members.items():
        text = "" if _ranges(accepted) == _ranges(variants) else _ranges(accepted)
        if group == "fields":
            child = define(name + key if key in ("[]", "*") else key, accepted, names)
            text = f"{child} {text}".strip()
        definition[group][key] = text
    if definition["values"] == {"*": ""}:
        del definition["values"]
    if len(definition) == 1:
        name = "|".join(definition["types"])
    text = json.dumps(definition, sort_keys=True, separators=(",", ":"))
    candidates = (f"{name}{number or ''}" for number in count())
    if text not in names:
        names[text] = next(free for free in candidates if free not in names.values())
    return names[text]


def main() -> None:
    roots: dict[str, Variants] = defaultdict(list)
    for release, crd in _crds(sys.argv[1]):
        for version in crd["spec"]["versions"]:
            if version["name"] in _APIS:
                schema = version["schema"]["openAPIV3Schema"]
                root = schema | {"properties": {"spec": schema["properties"]["spec"]}}
                roots[crd["spec"]["names"]["kind"]].append((version["name"], release, root))
    names: dict[str, str] = {}
    kinds = {kind: f"{define(kind, root, names)} {_ranges(root)}" for kind, root in roots.items()}
    releases = list(dict.fromkeys(release for _, release, _ in roots["Kafka"]))
    lines = ",\n".join(sorted(f'"{name}":{text}' for text, name in names.items()))
    head = f'"releases":{json.dumps(releases)},\n"kinds":{json.dumps(kinds)}'
    TABLE.write_text(f'{{{head},\n"definitions":{{\n{lines}\n}}}}\n', encoding="utf-8")


if __name__ == "__main__":
    main()
