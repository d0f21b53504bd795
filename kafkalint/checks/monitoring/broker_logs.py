"""Checks that the application logs of brokers are kept and rotated."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import all_origins
from kafkalint.model import Node
from kafkalint.model.facts import managed


@check
def log_retention(node: Node) -> Problems:
    """Yield a problem if logs are discarded or grow without a limit."""
    container, delivered = node.container, managed.managed_settings(node.cluster).logs_delivered
    if not delivered.is_absent:
        if not delivered.need():
            yield Problem("delivery-disabled", delivered.origins, delivered=delivered)
    elif container is not None:
        driver, options = container.log_driver, container.log_options
        name = driver.get() or ("json-file" if options else None)
        if name == "none":
            yield Problem("discarded", driver.origins)
        elif name == "json-file" and "max-size" not in options:
            yield Problem("size-unlimited", driver.origins or all_origins(options.values()))
