"""`kafkalint access`: the effective permissions on a running cluster."""

import json
from collections.abc import Iterable, Mapping, Sequence
from typing import Literal, NamedTuple

import click
from rich.table import Table

from kafkalint.cli import configured, options, running_cluster, terminal
from kafkalint.cli.arguments import pass_arguments
from kafkalint.cli.running_cluster import ClusterArguments
from kafkalint.cli.terminal import ColorChoice
from kafkalint.core.errors import InputError
from kafkalint.core.exit_status import ExitStatus
from kafkalint.core.phrases import phrase
from kafkalint.core.visible import visible_json, visible_name
from kafkalint.model import Cluster
from kafkalint.model.authorizer import EVERY_CLIENT, OPERATIONS, Resource
from kafkalint.model.facts import effective_access as access
from kafkalint.reporters.text.paint import Paint

type _ByHost = dict[str, tuple[str, ...]]
"""The allowed operations by client host; "*" stands for all other hosts."""


class AccessArguments(ClusterArguments):
    """The arguments of `kafkalint access`."""

    topic: str | None
    principal: str | None
    format_: Literal["text", "json"]
    color: ColorChoice


class _Answer(NamedTuple):
    """The access to a topic, or that of a principal.

    Attributes:
        resources: The resources whose ACLs decide it.
        document: The fields of the JSON output.
        rows: The rows of the text output, by principal or resource.
    """

    title: str
    resources: Sequence[Resource]
    document: dict[str, object]
    rows: dict[str, _ByHost]
    notes: list[str]


@click.command(
    cls=configured.Command,
    context_settings=options.SETTINGS,
    epilog=options.examples(
        "kafkalint access --bootstrap kafka-1:9092 --topic orders",
        "kafkalint access --from-snapshot cluster.json --principal User:billing",
    ),
)
@click.option("--topic", metavar="NAME", help="Show who can do what on this topic.")
@click.option("--principal", metavar="User:NAME", help="Show what this principal can do.")
@running_cluster.cluster_options
@options.single_format_option("text", "json")
@options.color_option
@pass_arguments(AccessArguments)
def command(ctx: click.Context, args: AccessArguments) -> ExitStatus:
    """Show who can use a topic, or what a principal can do.

    The exit status is 3 if the ACLs cannot be read or do not decide the answer.
    """
    if not args.topic and not args.principal:
        raise click.UsageError("Specify --topic, --principal or both.")
    principal = args.principal or ""
    if principal and ":" not in principal:
        principal = f"User:{principal}"
    cluster, _ = running_cluster.load_cluster(ctx, args)
    if cluster.gaps.unknown_acls_reason:
        raise InputError(phrase("live.access-unknown", reason=cluster.gaps.unknown_acls_reason))

    if args.topic:
        answer = _access_to_topic(cluster, args.topic, principal)
    else:
        answer = _access_of_principal(cluster, principal)
    unknown_reasons = [*access.unknown_reasons(cluster, answer.resources)]
    notes = [*unknown_reasons, *access.notes(cluster), *answer.notes]
    if args.format_ == "json":
        document = {**answer.document, "complete": not unknown_reasons, "notes": notes}
        terminal.show([visible_json(json.dumps(document, indent=2))])
    else:
        _show_text(answer, notes, Paint(terminal.stdout_style(args.color)))
    return ExitStatus.INCOMPLETE if unknown_reasons else ExitStatus.OK


def _access_to_topic(cluster: Cluster, topic: str, principal: str) -> _Answer:
    """Return the access of `principal` to a topic; if that is "", of every known principal."""
    resource = Resource("topic", topic)
    principals = [principal] if principal else access.known_principals(cluster)
    by_name = {name: access.operations_by_host(cluster, name, resource) for name in principals}
    allowed = {name: hosts for name, hosts in by_name.items() if any(hosts.values())}
    # Without a row of its own, a denied principal would appear to have the access of User:*.
    rows = by_name if EVERY_CLIENT in allowed else allowed
    entries = [{"principal": name, **_as_dict("topic", hosts)} for name, hosts in allowed.items()]
    denied = sorted(rows.keys() - allowed.keys())

    notes = _producer_notes(by_name)
    if all(other.name != topic for other in cluster.declared_topics):
        notes.append(f"The cluster did not list a topic {topic}.")
    return _Answer(
        title=f"Access to topic {topic}",
        resources=[resource],
        document={"principals": entries, "denied": denied},
        rows=rows,
        notes=notes,
    )


def _access_of_principal(cluster: Cluster, principal: str) -> _Answer:
    resources = access.relevant_resources(cluster, principal)
    by_resource = {
        resource: access.operations_by_host(cluster, principal, resource) for resource in resources
    }
    allowed = {resource for resource, hosts in by_resource.items() if any(hosts.values())}
    entries = []
    rows = {}
    for resource, hosts in by_resource.items():
        if allowed.intersection(resource.matching_patterns()):
            entries.append(resource._asdict() | _as_dict(resource.type, hosts))
            prefix = " prefix" if resource.pattern == "prefixed" else ""
            rows[f"{resource.type}{prefix}: {resource.name}"] = hosts

    topic_rows = {label: hosts for label, hosts in rows.items() if label.startswith("topic")}
    return _Answer(
        title=f"Access of {principal}",
        resources=resources,
        document={"resources": entries},
        rows=rows,
        notes=_producer_notes(topic_rows),
    )


def _producer_notes(rows: Mapping[str, _ByHost]) -> list[str]:
    notes = []
    for name, hosts in rows.items():
        if any("write" in allowed and "describe" not in allowed for allowed in hosts.values()):
            notes.append(
                f"Write without Describe is useless ({visible_name(name)}): a producer needs "
                "Describe to find the leaders of the topic."
            )
    return notes


def _kafka_names(operations: Iterable[str]) -> list[str]:
    return [name.title().replace("_", "") for name in operations]


def _as_dict(resource_type: str, hosts: _ByHost) -> dict[str, object]:
    from_any_host = {name for operations in hosts.values() for name in operations}
    ordered = [name for name in OPERATIONS[resource_type] if name in from_any_host]
    entry: dict[str, object] = {"operations": _kafka_names(ordered)}
    if len(hosts) > 1:
        entry["hosts"] = {host: _kafka_names(operations) for host, operations in hosts.items()}
    return entry


def _show_text(answer: _Answer, notes: Iterable[str], paint: Paint) -> None:
    lines = [*paint.wrap(paint.text(answer.title, "bold"), 0), *_table(answer.rows, paint)]
    for note in notes:
        lines += ["", *paint.wrap(note, 0)]
    terminal.show(lines)


def _table(rows: Mapping[str, _ByHost], paint: Paint) -> list[str]:
    grid = Table(box=None, pad_edge=False, header_style="dim")
    for heading in ("", "From", "Operations"):
        grid.add_column(heading, overflow="fold")
    for name, hosts in rows.items():
        label = f"{name} (all others)" if name == EVERY_CLIENT and len(rows) > 1 else name
        wildcard = "other hosts" if len(hosts) > 1 else "any host"
        for host, operations in hosts.items():
            source = wildcard if host == "*" else host
            cells = visible_name(label), source, ", ".join(_kafka_names(operations)) or "none"
            grid.add_row(*map(paint.text, cells))
    return paint.render(grid, 2) if rows else ["  The ACLs allow no operation."]
