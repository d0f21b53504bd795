"""A generated repository without Kafka."""

from itertools import islice
from pathlib import Path

COMPOSE_OTHER = """\
services:
  web-{n}:
    image: nginx:1.27.{patch}
    ports: ["{port}:80"]
  db-{n}:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db
    volumes: ["db-{n}:/var/lib/postgresql/data"]
volumes:
  db-{n}: {{}}
"""

MANIFEST = """\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {name}
  labels: {{app: {name}, team: team-{team}}}
spec:
  replicas: {replicas}
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec:
      containers:
        - name: {name}
          image: registry.example.com/{name}:{n}
          env:
            - {{name: LOG_LEVEL, value: info}}
            - {{name: {variable}, value: "{value}"}}
          resources:
            requests: {{cpu: 100m, memory: 128Mi}}
            limits: {{memory: 256Mi}}
---
apiVersion: v1
kind: Service
metadata: {{name: {name}}}
spec:
  selector: {{app: {name}}}
  ports: [{{port: 80, targetPort: 8080}}]
"""

TERRAFORM = """\
resource "aws_s3_bucket" "logs_{n}" {{
  bucket = "logs-{n}"
  tags   = {{ Team = "team-{team}" }}
}}

resource "aws_security_group" "service_{n}" {{
  name = "service-{n}"
  ingress {{
    from_port   = 8080
    to_port     = 8080
    protocol    = "tcp"
    cidr_blocks = ["10.0.0.0/8"]
  }}
}}
"""


def _put(path: Path, template: str, n: int) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(
        template.format(
            n=n,
            name=f"app-{n}",
            team=n % 9,
            patch=n % 4,
            port=19000 + n,
            replicas=1 + n % 3,
            variable="DATABASE_HOST",
            value="db.example.com",
        ),
        encoding="utf-8",
    )


SOURCE = """\
def handle_{n}(request, repository):
    order = repository.find(request.arguments["id"])
    if order is None:
        raise LookupError("no such order")
    return {{"id": order.id, "total": sum(item.price for item in order.items)}}

"""

_ROUTE = '  {{"path": "/orders/{n}", "method": "GET", "roles": ["reader", "admin"]}},\n'
_OVERLAY = "namespace: team-{team}\nresources:\n  - ../../base\npatches:\n  - path: replicas.yaml\n"
_PATCH = (
    "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {name}}}\nspec: {{replicas: 2}}\n"
)
_TEMPLATE = "{{{{- /*\nThe workload.\n*/}}}}\n" + MANIFEST.replace(
    "{name}", '{{{{ include "name" . }}}}'
)

SERVICE = {
    **{f"src/part{n // 10}/handler{n}.py": SOURCE * 25 for n in range(50)},
    **{f"tests/test_handler{n}.py": SOURCE * 15 for n in range(14)},
    **{f"docs/page{n}.md": "{name} stores orders in PostgreSQL.\n" * 100 for n in range(8)},
    **{f"api/routes{n}.json": f"[\n{_ROUTE * 30}  {{{{}}}}\n]\n" for n in range(4)},
    **{f"chart/templates/{name}.yaml": _TEMPLATE for name in ("web", "worker", "admin")},
    "chart/Chart.yaml": "apiVersion: v2\nname: {name}\nversion: 1.0.{patch}\n",
    "chart/values.yaml": "replicaCount: {replicas}\nimage:\n  repository: example/{name}\n",
    **{f"k8s/base/{name}.yaml": MANIFEST for name in ("web", "worker")},
    "k8s/base/kustomization.yaml": "resources:\n  - web.yaml\n  - worker.yaml\n",
    **{f"k8s/overlays/{name}/kustomization.yaml": _OVERLAY for name in ("dev", "prod")},
    **{f"k8s/overlays/{name}/replicas.yaml": _PATCH for name in ("dev", "prod")},
    "k8s/disks.yaml": "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {{name: a}}\n",
    "k8s/alerts.yaml": "groups:\n- name: {name}\n  rules:\n  - alert: Down\n    expr: up == 0\n",
    "terraform/main.tf": 'module "service" {{\n  source = "./service"\n}}\n',
    **{f"terraform/service/{name}.tf": TERRAFORM for name in ("main", "logs", "network")},
    "hosts.ini": "[web]\n{name}.example.com\n",
    "application.properties": "server.port=8080\nlogging.level.root=INFO\n",
    "compose.yml": COMPOSE_OTHER,
    "Dockerfile": 'FROM python:3.13\nCOPY src /app\nCMD ["python", "/app"]\n',
    "Makefile": "test:\n\tpytest tests\n",
    "deploy.sh": "#!/bin/sh\nkubectl apply -k k8s/overlays/prod\n",
}
"""The 100 files of a service that does not use Kafka."""


def write_without_kafka(root: Path, files: int = 10_000) -> None:
    """Write a monorepo of services with code, documents and deployments, none about Kafka."""
    paths = ((n, path) for n in range(files) for path in SERVICE)
    for n, path in islice(paths, files):
        _put(root / f"services/s{n}" / path, SERVICE[path], n)
