"""Terraform and OpenTofu: root modules with the modules that they call."""

from __future__ import annotations

from kafkalint.readers.cloud.terraform.files import may_be_terraform
from kafkalint.readers.interface import reader

NAME = "terraform"
claims = may_be_terraform
read = reader("kafkalint.readers.cloud.terraform.clusters")
