"""Discovery follows each platform's conventions for file names, variable files and symlinks."""

from pathlib import Path

import pytest
from directories import Tree, git

from kafkalint import readers
from kafkalint.workspace.discovery import discover, is_loaded_by_name

MSK = 'resource "aws_msk_cluster" "orders" {}\n'
COMPOSE = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n"


def discovered_paths(path: str) -> list[str]:
    result = discover([path], readers.claims([]), conventions=readers.conventions())
    return [file.path for file in result.files]


@pytest.mark.parametrize(
    "name", ["docker-compose.prod.yml", "Kustomization", "terragrunt.hcl", "msk.tf", "msk.tofu"]
)
def test_default_file_names_of_tools_are_known(name: str) -> None:
    assert is_loaded_by_name(f"infra/{name}", readers.conventions())
    assert not is_loaded_by_name(f"infra/{name}.bak", readers.conventions())


@pytest.mark.parametrize("path", ["envs", "envs/prod.tfvars"])
def test_terraform_variable_file_brings_its_module(tree: Tree, path: str) -> None:
    tree({"msk/main.tf": MSK, "envs/prod.tfvars": "brokers = 3\n"})
    git("init")  # Outside a repository, nothing above a named directory is read.

    assert discovered_paths(path) == ["msk/main.tf"]


def test_linked_terraform_file_belongs_to_both_modules(tree: Tree) -> None:
    tree({"eu/main.tf": MSK, "us/README.md": ""})
    Path("us/main.tf").symlink_to("../eu/main.tf")

    assert discovered_paths(".") == ["eu/main.tf", "us/main.tf"]


def test_linked_compose_file_counts_only_beside_an_env_file(tree: Tree) -> None:
    tree({"eu/compose.yml": COMPOSE, "us/.env": "REGION=us\n", "docs/README.md": ""})
    Path("us/compose.yml").symlink_to("../eu/compose.yml")
    Path("docs/compose.yml").symlink_to("../eu/compose.yml")

    assert discovered_paths(".") == ["eu/compose.yml", "us/compose.yml"]
