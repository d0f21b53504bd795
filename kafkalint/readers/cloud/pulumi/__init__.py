"""Pulumi: programs in YAML, previews, and exported stacks."""

from __future__ import annotations

from kafkalint.readers.cloud.pulumi.files import may_be_pulumi
from kafkalint.readers.interface import reader

NAME = "pulumi"
claims = may_be_pulumi
read = reader("kafkalint.readers.cloud.pulumi.clusters")
