"""Helpers that build and audit the outputs of Terraform and Pulumi stacks."""

import json
from collections.abc import Mapping

from invocation import audit_files

from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status

SERVERLESS = "boot-h4n7c2pd.c2.kafka-serverless.us-east-2.amazonaws.com:9098"
CONFLUENT = "SASL_SSL://pkc-41wq6.us-east-2.aws.confluent.cloud:9092"


def arn(name: str = "parcel-scans", suffix: str = "4") -> str:
    return f"arn:aws:kafka:us-east-2:444455556666:cluster/{name}/0d7e41b6-52aa-4c09-{suffix}"


def hosts(port: int, label: str = "parcelscans", first: str = "b-{}", count: int = 3) -> str:
    domain = f"{label}.w8r2kd.c4.kafka.us-east-2.amazonaws.com"
    return ",".join(f"{first.format(n + 1)}.{domain}:{port}" for n in range(count))


def terraform(values: Mapping[str, object], sensitive: bool = False, indent: int | None = 2) -> str:
    outputs = {
        name: {"sensitive": sensitive, "type": "dynamic", "value": value}
        for name, value in values.items()
    }
    return json.dumps(outputs, indent=indent)


def audit_outputs(files: Mapping[str, str] | None = None, *, path: str = ".") -> Report:
    """Return the report on Terraform or Pulumi outputs, as with `--pedantic --env auto`."""
    return audit_files(files, paths=[path], environment="auto", pedantic=True)


def audit_stdin(text: str) -> Report:
    """Return the report on `text` as standard input, as with `--pedantic --env auto`."""
    return audit_files(paths=["-"], stdin=text.encode(), environment="auto", pedantic=True)


def with_status(report: Report, status: Status) -> set[str]:
    (cluster,) = report.clusters
    return {name for name, row in report.checklist_of(cluster).items() if row.status is status}
