"""The report explains each step of adopting kafkalint in a repository that has findings."""

import pytest
from directories import Tree, commit
from invocation import Cli
from ready_clusters import example
from transcripts import output_of

MSK = """\
resource "aws_msk_cluster" "kafka" {
  cluster_name           = "kafka"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
}
"""
SUPPRESSION = "# kafkalint: ignore-file[*] replaced next month\n"


def unwrapped(text: str) -> str:
    return " ".join(text.split())


class TestPassingAlthoughNotReady:
    @pytest.mark.slow
    @pytest.mark.parametrize("path", ["orders", "."])
    @pytest.mark.parametrize("output", ["text", "markdown", "html"])
    def test_result_names_the_suppression(self, tree: Tree, path: str, output: str) -> None:
        tree({"orders/main.tf": SUPPRESSION + MSK, "billing/main.tf": SUPPRESSION + MSK})

        report = unwrapped(output_of(f"check {path} --format {output}"))

        assert "; passes because findings are suppressed" in report

    @pytest.mark.slow
    @pytest.mark.parametrize("path", ["orders", "."])
    @pytest.mark.parametrize(
        ("options", "reason"),
        [
            ("--write-baseline accepted.json", "in the baseline"),
            ("--fail-on never", "allowed by --fail-on"),
            ("--select zookeeper", "not selected"),
            ("--ignore acls --fail-on never", "allowed by --fail-on or not selected"),
        ],
    )
    def test_result_names_the_option(
        self, tree: Tree, path: str, options: str, reason: str
    ) -> None:
        tree({"orders/main.tf": MSK, "billing/main.tf": MSK})

        report = unwrapped(output_of(f"check {path} {options}"))

        assert report.endswith(f"; passes because findings are {reason}")

    def test_baseline_changes_no_verdict(self, tree: Tree, cli: Cli) -> None:
        files = example("vms")
        files["kafka-1/server.properties"] += "num.io.threads=0\n"
        tree(files)

        report = unwrapped(output_of("check --write-baseline accepted.json"))

        assert "NOT READY: 1 critical finding (all 9 requirements are met)" in report
        assert report.endswith("; passes because findings are in the baseline")
        assert cli("check", "--baseline", "accepted.json", "--require-ready").status == 1

    @pytest.mark.parametrize("arguments", [".", "orders --require-ready"])
    def test_failing_run_has_no_reason(self, tree: Tree, arguments: str) -> None:
        tree({"orders/main.tf": SUPPRESSION + MSK, "billing/main.tf": MSK})

        assert "passes" not in output_of(f"check {arguments}")


def test_footer_offers_the_cluster_with_a_new_finding(tree: Tree) -> None:
    files = example("vms", "orders/")
    tree({"billing/main.tf": MSK, **files})
    output_of("check --write-baseline accepted.json")
    edited = "orders/kafka-1/server.properties"
    tree({edited: files[edited] + "num.io.threads=0\n"})

    assert "kafkalint check orders" in output_of("check --baseline accepted.json")


class TestReportsInFiles:
    def test_standard_error_has_the_files_and_the_result(self, tree: Tree, cli: Cli) -> None:
        tree({"main.tf": MSK})
        *_, total, verdict = cli("check").stdout.splitlines()

        result = cli("check", "--format", "sarif=a.sarif", "--format", "html=a.html")
        assert result.status == 1

        assert result.stdout == ""
        assert result.stderr.splitlines() == [
            "Wrote a.sarif, a.html",
            total.partition(" · ")[0],
            verdict,
        ]

    @pytest.mark.parametrize("option", ["--quiet", "--format=text", "--format=json"])
    def test_standard_error_is_otherwise_empty(self, cli: Cli, option: str) -> None:
        result = cli("check", "--format", "sarif=a.sarif", option, files={"main.tf": MSK})

        assert result.stderr == ""


class TestNewBaseline:
    @pytest.mark.slow
    @pytest.mark.parametrize("output", ["text", "json", "sarif=a.sarif"])
    def test_output_shows_how_to_use_it(self, tree: Tree, output: str) -> None:
        tree({"orders/main.tf": MSK})

        shown = output_of(f"check orders --write-baseline accepted.json --format {output}")

        assert "  kafkalint check orders --baseline accepted.json\n" in shown
        assert "Or add to .kafkalint.yaml:  baseline: accepted.json\n" in shown

    def test_setting_is_relative_to_the_configuration(
        self, tree: Tree, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        tree({"orders/main.tf": MSK, ".kafkalint.yml": "fail-on: high\n"})
        commit()
        monkeypatch.chdir("orders")

        shown = output_of("check --write-baseline accepted.json")

        assert "Or add to .kafkalint.yml:  baseline: orders/accepted.json\n" in shown

    def test_configured_baseline_needs_no_instructions(self, tree: Tree) -> None:
        tree({"main.tf": MSK, ".kafkalint.yaml": "baseline: accepted.json\n"})

        assert "--baseline" not in output_of("check --write-baseline ./accepted.json")


class TestExclusionHint:
    HINT = "add its path to `exclude` in .kafkalint.yaml"

    @pytest.fixture(autouse=True)
    def project(self, tree: Tree) -> None:
        program = 'import * as aws from "@pulumi/aws";\nnew aws.msk.Cluster("kafka", {});\n'
        for name in ("eu", "us"):
            tree({f"{name}/Pulumi.yaml": "name: a\nruntime: nodejs\n", f"{name}/index.ts": program})
        tree({"orders/main.tf": SUPPRESSION + MSK})

    def test_hint_appears_once_and_works(self, tree: Tree, cli: Cli) -> None:
        result = cli("check")
        assert result.status == 3
        assert result.stdout.count(self.HINT) == 1

        tree({".kafkalint.yaml": "exclude: [eu/index.ts, us]\n"})

        result = cli("check")
        assert result.status == 0
        assert self.HINT not in result.stdout

    @pytest.mark.parametrize(
        ("configuration", "arguments"),
        [
            ("{}", ["eu"]),
            ("{}", ["--suppressions-from", "HEAD"]),
            ("clusters: {eu: {path: eu}, us: {path: us}, asia: {path: missing}}", []),
        ],
    )
    def test_hint_is_omitted_where_it_would_not_work(
        self, tree: Tree, cli: Cli, configuration: str, arguments: list[str]
    ) -> None:
        tree({".kafkalint.yaml": configuration})
        commit()

        report = cli("check", *arguments).stdout
        assert "not checked" in report
        assert self.HINT not in report
