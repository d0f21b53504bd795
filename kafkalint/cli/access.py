"""`kafkalint access`: the effective permissions on a running cluster."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from typing import Any

import click
from rich.table import Table

from kafkalint.cli import configured, options, running_cluster, terminal
from kafkalint.core.errors import InputError
from kafkalint.core.visible import visible_json, visible_name
from kafkalint.model.authorizer import EVERY_CLIENT, OPERATIONS, Resource
from kafkalint.model.facts import effective_access as access
from kafkalint.reporters.text.paint import Paint

_ByHost = dict[str, tuple[str, ...]]


@click.command(cls=configured.Command, context_settings=options.SETTINGS)
@click.option("--topic", metavar="NAME", help="Show who can do what on this topic.")
@click.option("--principal", metavar="User:NAME", help="Show what this principal can do.")
@running_cluster.cluster_options
@click.option(
    "--format",
    "format_",
    type=click.Choice(["text", "json"]),
    default="text",
    envvar="KAFKALINT_FORMAT",
    show_default=True,
    help="Output format.",
)
@options.color_option
@click.pass_context
def command(ctx: click.Context, /, topic: str | None, principal: str | None, **params: Any) -> int:
    """Show who can use a topic, or what a principal can do.

    The exit status is 3 if the ACLs cannot be read or do not decide the answer.
    """
    if not topic and not principal:
        raise click.UsageError("Specify --topic, --principal or both.")
    if principal and ":" not in principal:
        principal = f"User:{principal}"
    cluster, _ = running_cluster.load_cluster(ctx)
    if cluster.gaps.unknown_acls_reason:
        raise InputError(f"access is unknown: {cluster.gaps.unknown_acls_reason}")
    names = [principal] if principal else access.known_principals(cluster)
    notes = [*access.notes(cluster)]
    if topic:
        resources = [Resource("topic", topic)]
        by_name = {name: access.operations_by_host(cluster, name, resources[0]) for name in names}
        title, (data, rows) = f"Access to topic {topic}", _topic_result(by_name)
        notes += _producer_notes(by_name)
        if all(other.name != topic for other in cluster.declared_topics):
            notes.append(f"The cluster did not list a topic {topic}.")
    else:
        resources = access.relevant_resources(cluster, names[0])
        by_resource = {key: access.operations_by_host(cluster, names[0], key) for key in resources}
        title, (data, rows) = f"Access of {principal}", _principal_result(by_resource)
        notes += _producer_notes({key: rows[key] for key in rows if key.startswith("topic")})
    unknown = [*access.unknown_reasons(cluster, resources)]
    if params["format_"] == "json":
        data |= {"complete": not unknown, "notes": unknown + notes}
        terminal.show([visible_json(json.dumps(data, indent=2))])
    else:
        paint = Paint(terminal.stdout_style(params["color"]))
        terminal.show([*paint.wrap(paint.text(title, "bold"), 0), *_table(rows, paint)])
        terminal.show(line for note in unknown + notes for line in ("", *paint.wrap(note, 0)))
    return InputError.exit_status if unknown else 0


def _producer_notes(rows: Mapping[str, _ByHost]) -> list[str]:
    return [
        f"Write without Describe is useless ({visible_name(name)}): a producer needs Describe to "
        "find the leaders of the topic."
        for name, hosts in rows.items()
        if any("write" in own and "describe" not in own for own in hosts.values())
    ]


def _topic_result(by_name: dict[str, _ByHost]) -> tuple[dict[str, Any], dict[str, _ByHost]]:
    allowed = {name: hosts for name, hosts in by_name.items() if any(hosts.values())}
    # Without a row of its own, a denied principal would appear to have the access of User:*.
    rows = by_name if EVERY_CLIENT in allowed else allowed
    entries = [{"principal": name, **_as_dict("topic", hosts)} for name, hosts in allowed.items()]
    return {"principals": entries, "denied": sorted(rows.keys() - allowed.keys())}, rows


def _principal_result(
    by_resource: dict[Resource, _ByHost],
) -> tuple[dict[str, Any], dict[str, _ByHost]]:
    entries = []
    rows = {}
    allowed = {resource for resource, hosts in by_resource.items() if any(hosts.values())}
    for resource, hosts in by_resource.items():
        if allowed.intersection(resource.matching_patterns()):
            entries.append(resource._asdict() | _as_dict(resource.type, hosts))
            prefix = " prefix" if resource.pattern == "prefixed" else ""
            rows[f"{resource.type}{prefix}: {resource.name}"] = hosts
    return {"resources": entries}, rows


def _spelled(operations: Iterable[str]) -> list[str]:
    return [name.title().replace("_", "") for name in operations]


def _as_dict(kind: str, hosts: _ByHost) -> dict[str, Any]:
    anywhere = (name for name in OPERATIONS[kind] if any(name in own for own in hosts.values()))
    details = {"hosts": {host: _spelled(names) for host, names in hosts.items()}}
    return {"operations": _spelled(anywhere), **(details if len(hosts) > 1 else {})}


def _table(rows: Mapping[str, _ByHost], paint: Paint) -> list[str]:
    grid = Table(box=None, pad_edge=False, header_style="dim")
    for heading in ("", "From", "Operations"):
        grid.add_column(heading, overflow="fold")
    for name, hosts in rows.items():
        label = f"{name} (all others)" if name == EVERY_CLIENT and len(rows) > 1 else name
        for host, operations in hosts.items():
            source = host if host != "*" else "other hosts" if len(hosts) > 1 else "any host"
            cells = visible_name(label), source, ", ".join(_spelled(operations)) or "none"
            grid.add_row(*map(paint.text, cells))
    return paint.render(grid, 2) if rows else ["  The ACLs allow no operation."]
