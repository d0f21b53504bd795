"""`fix` edits the inline values of a helmfile, although that moves the end of their release."""

from pathlib import Path

from invocation import Cli

HELMFILE = """\
repositories:
  - name: bitnami
    url: https://charts.bitnami.com/bitnami
releases:
  - name: kafka
    namespace: prod
    chart: bitnami/kafka
    version: 32.4.3
    values:
      - overrideConfiguration:
          unclean.leader.election.enable: true
"""


def test_last_inline_value_is_edited(cli: Cli) -> None:
    options = ("--unsafe", "--write", "--select", "unclean-leader-election-enabled")

    cli("fix", *options, files={"helmfile.yaml": HELMFILE})

    assert "unclean.leader.election.enable: false" in Path("helmfile.yaml").read_text()
