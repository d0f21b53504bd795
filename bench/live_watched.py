"""Run `kafkalint live`, and record its peak memory and its requests.

    python bench/live_watched.py FILE ARGUMENT…

FILE receives JSON with `memory`, the peak resident memory in megabytes, and `requests`, the number
of requests of each type.
"""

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

    target, fetch, real_exit = Path(sys.argv[1]), BrokerConnection.fetch, os._exit
    requests: Counter[str] = Counter()

    def counting_fetch(self: BrokerConnection, request: Any) -> Any:
        requests[type(request).__name__.removesuffix("Request").split("_v")[0]] += 1
        return fetch(self, request)

    def record_and_exit(status: int) -> None:
        memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
        measurements = {"memory": memory, "requests": requests}
        target.write_text(json.dumps(measurements), encoding="utf-8")
        real_exit(status)

    BrokerConnection.fetch = counting_fetch  # type: ignore[method-assign]
    os._exit = record_and_exit  # type: ignore[assignment]
    sys.argv = ["kafkalint", *sys.argv[2:]]
    kafkalint()


if __name__ == "__main__":
    main()
