"""The HTML report is well-formed, self-contained and escaped, and shows clusters and findings."""

import re
from html.parser import HTMLParser
from pathlib import Path

import pytest
from invocation import Audit, Cli

from kafkalint.engine.report import Report
from tests.reporters import running
from tests.reporters.reports import cluster, node, render, report

VOID = {"meta", "input", "br", "wbr"}
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: 3
    config: {default.replication.factor: 3, min.insync.replicas: 2}
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 100Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
"""
TOPIC = """\
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: t%d, labels: {strimzi.io/cluster: orders}}
spec: {replicas: %d}
"""


class Page(HTMLParser):
    """The text, ids and link targets of an HTML report. Parsing asserts that tags are balanced."""

    def __init__(self, given: Report) -> None:
        super().__init__()
        self.open: list[str] = []
        self.ids: list[str] = []
        self.targets: list[str] = []
        self.text = ""
        self.source = render(given, "html")
        self.feed(self.source)
        self.text = " ".join(self.text.split())

    def handle_starttag(self, tag: str, attributes: list[tuple[str, str | None]]) -> None:
        if tag not in VOID:
            self.open.append(tag)
        values = dict(attributes)
        self.ids += [str(values["id"])] if "id" in values else []
        self.targets += [str(values[key]) for key in ("href", "src") if key in values]

    def handle_endtag(self, tag: str) -> None:
        assert self.open.pop() == tag

    def handle_data(self, data: str) -> None:
        if self.open and self.open[-1] != "style":
            self.text += data


@pytest.mark.slow
@pytest.mark.parametrize("given", [report(), running.report(), Report("test", "--env")])
def test_the_page_is_whole_and_needs_nothing_else(given: Report) -> None:
    page = Page(given)

    assert page.open == []
    assert len(set(page.ids)) == len(page.ids)
    assert {target.removeprefix("#") for target in page.targets} <= set(page.ids)
    assert "default-src 'none'" in page.source


def test_every_cluster_is_drawn_with_its_findings() -> None:
    text = Page(report()).text

    assert "kafka1 broker" in text
    assert "listener PLAINTEXT of kafka1 takes clients without TLS" in text
    assert "infra/compose.yml:6" in text
    assert "1 finding suppressed" in text
    assert "orders-2019" not in text


def test_live_brokers_are_drawn_in_their_zones() -> None:
    text = Page(running.report()).text

    assert "Zone a" in text
    assert text.index("Zone a") < text.index("Zone b") < text.index("Zone c")
    assert "broker 1 ✗ offline: 1 of 4" in text


def test_the_drawing_shows_who_connects_to_each_listener(audit: Audit, checkout: Path) -> None:
    webshop = str(checkout / "examples/webshop/compose.yml")
    text = Page(audit(paths=[webshop])).text

    assert "INTERNAL 9092 PLAINTEXT · no TLS, no authentication" in text
    assert "used by brokers, kafka-ui CONTROLLER 9093" in text
    assert "kafka-ui web console connects to INTERNAL" in text


def test_findings_of_custom_rules_are_shown(audit: Audit, checkout: Path) -> None:
    document = (checkout / "docs/reference/rule-files.md").read_text(encoding="utf-8")
    rule = document.partition("```yaml\n")[2].partition("```")[0]
    audited = audit(
        {"house/topics-appear-by-accident.yaml": rule},
        paths=[str(checkout / "examples/webshop/compose.yml")],
        rules_dirs=("house",),
        select=("topics-appear-by-accident",),
    )
    text = Page(audited).text

    assert "Findings medium" in text
    assert "topics-appear-by-accident" in text


@pytest.mark.slow
def test_matrix_comes_first_and_unknown_is_not_green(audit: Audit, checkout: Path) -> None:
    source = Page(audit(paths=[str(checkout / "examples/webshop")])).source
    matrix = source.partition("<tbody>")[2].partition("</tbody>")[0]

    assert source.index("<tbody>") < source.index("<section")
    assert matrix.count("<td") == 2 * (9 + 1)  # the requirements, and other findings
    reason = "No alert on under-replicated partitions, offline partitions or consumer lag"
    assert f'<td class="unknown" title="{reason} is in these files.">' in matrix


def test_violation_has_its_row_and_then_an_entry_with_line_rule_and_fix(
    audit: Audit, checkout: Path
) -> None:
    audited = audit(paths=[str(checkout / "examples/webshop/compose.yml")])
    (violation,) = audited.violations_of(audited.clusters[0], "zones")
    page = Page(audited)
    summary = (
        page.source.partition("<main>")[2].split(violation.message)[2].partition("</summary>")[0]
    )

    assert f"compose.yml:{violation.locations[0].line}" in summary
    assert violation.name in summary
    assert violation.short_fix in summary
    assert "fails zones" in summary
    assert f"zones {violation.message}" in page.text
    assert f") · {len(audited.active)} findings" in page.text


def test_total_counts_the_entries_as_problems_and_then_all_findings() -> None:
    assert "2 problems (1 critical, 1 high) · 3 findings" in Page(report()).text


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ko"])
def test_problems_are_counted_as_in_the_terminal(cli: Cli, checkout: Path, language: str) -> None:
    webshop = (checkout / "examples/webshop/compose.yml").read_text(encoding="utf-8")
    files = {"a/compose.yml": webshop, "b/compose.yml": webshop}
    files[".kafkalint.yaml"] = "severity: {authorizer-missing: low}"
    result = cli("check", "--env=production", "--lang", language, "-o", "a.html", files=files)
    total = result.stderr.splitlines()[1]

    page = Path("a.html").read_text(encoding="utf-8")

    assert f"<strong>{total}</strong>" in page
    assert 'class="finding low"' in page


def test_header_has_scope_matrix_and_exceptions_also_for_one_cluster(
    cli: Cli, checkout: Path
) -> None:
    snapshot = str(checkout / "tests/stored/0.1.0/snapshot.json")
    page = cli("live", "--from-snapshot", snapshot, "--format=html").stdout
    header = page.partition("<header>")[2].partition("</header>")[0]

    assert re.search(r"Scope:.*1 cluster.*Read on: \d{4}-.*Quorum.*no exceptions", header, re.S)


@pytest.mark.slow
def test_topics_at_risk_are_bounded_and_the_rest_is_counted(audit: Audit) -> None:
    topics = (TOPIC % numbers for numbers in enumerate([1] * 53 + [3] * 2))
    files = {"kafka.yaml": KAFKA + "".join(topics)}

    page = Page(audit(files, environment="production"))

    assert "55 topics in the files" in page.text
    assert re.findall(r"\d+ of \d+ at risk", page.text) == ["53 of 57 at risk"]
    assert page.source.count('<tr><td class="name">') == 50
    assert "3 more at risk" in page.text


def test_names_are_text_and_nothing_else() -> None:
    hostile = cluster(node("<script>alert(1)</script>\u202e", 2))

    page = Page(report(clusters=(hostile,), findings=()))

    assert "<script>" not in page.source
    assert r"<script>alert(1)</script>\u202e" in page.text
