"""Docker Compose projects, Swarm stacks, and containers that Ansible starts."""

from __future__ import annotations

from kafkalint.readers.containers.compose.projects.files import may_be_compose, may_run_kafka
from kafkalint.readers.interface import reader

NAME = "compose"
claims = may_be_compose
read = reader(f"{__name__}.clusters", lambda file: may_run_kafka(file.text))
