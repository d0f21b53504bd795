"""A sample report of a two-broker Compose file, and a function that renders reports."""

import io
from typing import Any

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Provenance, Span, Value
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Passed, Report, UndecidedRule
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.engine.rules.rule import Rule
from kafkalint.model import Cluster, Node
from kafkalint.reporters import Style, load
from kafkalint.reporters.redaction import Redaction
from kafkalint.reporters.tables import document, export, text

COMPOSE = """\
services:
  kafka1:
    image: confluentinc/cp-kafka:7.7.1
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_DEFAULT_REPLICATION_FACTOR: 3
      KAFKA_MIN_INSYNC_REPLICAS: "3"
      KAFKA_SSL_KEYSTORE_PASSWORD: orders-2019
      KAFKA_BROKER_RACK: ${RACK}
  kafka2:
    image: confluentinc/cp-kafka:7.7.1
    environment:
      KAFKA_NODE_ID: 2
      KAFKA_MIN_INSYNC_REPLICAS: "3"
"""
PATH = "infra/compose.yml"


def origin_at(
    line: int, column: int, end_column: int, logical: str = "", path: str = PATH
) -> Origin:
    return Origin(path, Span(line, column, line, end_column), logical)


RULE = """\
id: {id}
title: What {id} is about
severity: {{production: high, test: medium, development: low}}
for: broker
require: broker["min.insync.replicas"] < 3
message: "never used here"
guide: "6"
references: [https://kafka.apache.org/documentation/#brokerconfigs_min.insync.replicas]
why: |
  One broker down stops every write. Nobody notices until then.
fix: |
  Set min.insync.replicas to 2:

    min.insync.replicas=2
"""


def rule(name: str, group: str = "durability") -> Rule:
    return Rule(f"rules/{group}/{name}.yaml", group, RULE.format(id=name))


def node(name: str, line: int, **settings: Value[str]) -> Node:
    named = {key.replace("_", "."): value for key, value in settings.items()}
    version = Value("3.7", (origin_at(3, 12, 40),), Provenance.IMAGE)
    return Node(name, origin_at(line, 3, 9), settings=named, version=version, files=(PATH,))


def cluster(*nodes: Node, name: str = "orders", path: str = PATH) -> Cluster:
    return Cluster(
        name,
        origin_at(2, 3, 9),
        id=f"{path}#{name}",
        platform="compose",
        nodes=nodes,
        files=(path,),
    )


def report(**overrides: Any) -> Report:
    """Return a redacted sample report, with the given fields of `Report` replaced.

    It has active and suppressed findings, an unknown check, a passed check and a notice.
    """
    secret = Value("orders-2019", (origin_at(9, 7, 48),), sensitive=True)
    orders = cluster(node("kafka1", 2, ssl_keystore_password=secret), node("kafka2", 11))
    min_isr, plaintext = rule("min-isr-blocks-writes"), rule("client-listener-plaintext")
    findings = (
        Finding(
            plaintext,
            Severity.CRITICAL,
            orders,
            "listener kafka1/PLAINTEXT",
            "listener PLAINTEXT of kafka1 takes clients without TLS",
            "Use SASL_SSL:\n  KAFKA_LISTENERS: SASL_SSL://:9092",
            (origin_at(6, 7, 60, "services.kafka1"), origin_at(2, 3, 9)),
            "aa11",
        ),
        *(
            Finding(
                min_isr,
                Severity.HIGH,
                orders,
                f"broker {name}",
                f"{name} needs all 3 replicas in sync: losing one broker stops writes",
                "Set min.insync.replicas to 2.",
                (origin_at(line, 7, 37, f"services.{name}"),),
                f"bb{line}",
            )
            for name, line in (("kafka1", 8), ("kafka2", 15))
        ),
        Finding(
            rule("auto-create-topics-enabled"),
            Severity.MEDIUM,
            orders,
            "cluster orders",
            "topics are made by whoever writes first",
            "",
            (origin_at(2, 3, 9),),
            "cc22",
            suppressed="the test suite needs it until March",
        ),
    )
    fields: dict[str, Any] = {
        "environment": "production",
        "chosen_by": "default",
        "clusters": (orders,),
        "findings": findings,
        "undecided": (
            UndecidedRule(
                rule("broker-rack-missing"),
                orders,
                "broker kafka1",
                verbatim("RACK is not set in any file here"),
                (origin_at(10, 26, 33),),
            ),
        ),
        "passed": (Passed(rule("quorum-even-size"), orders, "the quorum"),),
        "notices": (
            Notice("unreadable", "infra/old.properties", 3, verbatim("is not UTF-8 text")),
        ),
        "rules": ("a", "b", "c", "d", "e"),
        "texts": {PATH: COMPOSE},
    }
    unredacted = Report(**{**fields, **overrides})
    return Redaction(unredacted.clusters, {}).report(unredacted)


def render(report: Report, output_format: str, **style: Any) -> str:
    """Return the report in the format; `style` has the fields of `Style`."""
    stream = io.StringIO()
    load(output_format).write(report, stream, Style(**style))
    return stream.getvalue()


def render_tables(report: Report) -> str:
    """Return each view of `kafkalint show` in each format, also with `--key '*'`, as one text."""
    documents = [document.build(view, {report: ""}) for view in ("topics", "settings")]
    documents.append(document.build("settings", {report: ""}, ["*"]))
    # Beside a cluster that sets nothing, every setting is a difference.
    other = Report("production", "", clusters=(cluster(node("other", 2)),))
    documents.append(document.build("diff", {report: "", other: ""}))
    stream = io.StringIO()
    for shown in documents:
        export.write_json(shown, stream)
        export.write_csv(shown, stream)
        if report.kafka_clusters:
            stream.writelines(
                f"{line}\n" for line in text.lines(shown, Style(width=200, full=True))
            )
    return stream.getvalue()
