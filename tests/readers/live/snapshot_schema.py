"""Generate the JSON schema of snapshot files from the `Snapshot` class."""

from typing import Any

import msgspec

from kafkalint.readers.live.snapshot import VERSION, Snapshot


def schema() -> dict[str, Any]:
    """Return the JSON schema of a snapshot, as stored in `schemas/snapshot.schema.json`."""
    result = msgspec.json.schema(Snapshot)
    definitions = result["$defs"]
    for definition in definitions.values():
        definition["description"] = " ".join(definition.get("description", "").split())
    definitions["Snapshot"]["properties"]["version"] = {"const": VERSION}
    definitions["Snapshot"]["required"] = ["version"]
    return {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "$id": f"urn:kafkalint:snapshot:{VERSION}",
        "title": "kafkalint snapshot of a cluster",
        "description": "What `kafkalint live --snapshot FILE` writes. Within version 1 properties "
        "are only ever added. Null, and what is left out where null is the default, is not known.",
        **result,
    }
