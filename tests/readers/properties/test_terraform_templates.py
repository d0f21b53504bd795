"""kafkalint reports a template variable as unset only if Terraform does not pass it."""

import pytest
from invocation import Audit

from kafkalint.core.phrases import Reason

TEMPLATE = """\
broker.id=${number}
broker.rack=${zone}
zookeeper.connect=zk-1:2181,zk-2:2181,zk-3:2181
"""
CALL = 'templatefile("${path.module}/templates/server.properties.tftpl", VARIABLES)'


@pytest.mark.parametrize(
    ("expression", "without_value"),
    [
        (CALL.replace("VARIABLES", '{\n number = 1\n "zone" : "${var.region}a"\n}'), set()),
        (CALL.replace("VARIABLES", "local.broker"), set()),
        (CALL.replace("VARIABLES", "{ number = 1 }"), {"${zone}"}),
        ('file("templates/server.properties.tftpl")', {"${number}", "${zone}"}),
    ],
)
def test_only_variables_that_are_not_passed_lack_a_value(
    audit: Audit, expression: str, without_value: set[str]
) -> None:
    main = f"locals {{\n  properties = {expression}\n  zone = 1\n}}\n"

    report = audit({"main.tf": main, "templates/server.properties.tftpl": TEMPLATE})

    (cluster,) = report.clusters
    zones_reason = report.checklist_of(cluster)["zones"].values["reason"]
    assert isinstance(zones_reason, Reason)
    reasons = [zones_reason, *(undecided.reason for undecided in report.undecided)]
    no_values = filter(None, (reason.find("unknown.no-value") for reason in reasons))
    assert {str(reason.value("name")) for reason in no_values} == without_value
