"""kafkalint looks for secrets to redact in files that a chart renders, not in vendored CRDs."""

from pathlib import Path

import pytest
from invocation import Audit, Cli

from kafkalint.knowledge.secrets import lines

SECRET = "Zq8vLm3xTw7k"
DEFINITION = "kind: CustomResourceDefinition\ndescription: The key of a secret.\n"
CHART = {
    ".git/HEAD": "ref: refs/heads/main\n",
    "Chart.yaml": "apiVersion: v2\nname: bus\nversion: 1.0.0\n",
    "crds/vendored.yaml": DEFINITION,
    "files/broker.yaml": f"broker.id=1\nssl.key.password=\n{SECRET}\n",
    "templates/broker.yaml": """\
apiVersion: v1
kind: ConfigMap
metadata: {name: bus}
data:
  server.properties: |
{{ .Files.Get "files/broker.yaml" | indent 4 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus}
spec:
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:3.9.1
          command: [kafka-server-start.sh, /config/server.properties]
          volumeMounts: [{name: config, mountPath: /config}]
      volumes: [{name: config, configMap: {name: bus}}]
""",
}


def test_vendored_definitions_are_not_searched(
    audit: Audit, monkeypatch: pytest.MonkeyPatch
) -> None:
    searched: list[str] = []
    monkeypatch.setattr(lines, "misplaced", lambda text: searched.append(text) or ())

    report = audit(CHART)

    assert "crds/vendored.yaml" in report.used_paths
    assert DEFINITION not in searched
    assert CHART["files/broker.yaml"] in searched


def test_secret_in_a_scanned_file_is_hidden_once_a_template_includes_it(cli: Cli) -> None:
    cli("check", "--pedantic", "--format=json=report.json", files=CHART)

    report = Path("report.json").read_text()
    assert "unknown-key" in report
    assert SECRET not in report
