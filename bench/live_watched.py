"""`kafkalint live` with its memory and its requests counted.

    python bench/live_watched.py FILE ARGUMENT…

FILE takes JSON: `memory`, the most that the process held, in megabytes, and `requests`, how many
of each kind went over the wire.
"""

from __future__ import annotations

import json
import os
import resource
import sys
from collections import Counter
from pathlib import Path
from typing import Any


def main() -> None:
    from kafkalint.cli import main as kafkalint
    from kafkalint.network.client.single_connection import BrokerConnection

    target, fetch, leave = Path(sys.argv[1]), BrokerConnection.fetch, os._exit
    requests: Counter[str] = Counter()

    def counting(self: BrokerConnection, request: Any) -> Any:
        requests[type(request).__name__.removesuffix("Request").split("_v")[0]] += 1
        return fetch(self, request)

    def leaving(status: int) -> None:
        memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
        found = {"memory": memory, "requests": requests}
        target.write_text(json.dumps(found), encoding="utf-8")
        leave(status)

    BrokerConnection.fetch = counting  # type: ignore[method-assign]
    os._exit = leaving  # type: ignore[assignment]
    sys.argv = ["kafkalint", *sys.argv[2:]]
    kafkalint()


if __name__ == "__main__":
    main()
