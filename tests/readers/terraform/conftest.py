"""Fixtures that evaluate Terraform modules and expressions."""

from typing import Any

import pytest
from directories import Tree
from terraform_directories import Evaluate, Read, read_root_modules

from kafkalint.core.values import Value


@pytest.fixture
def read(tree: Tree) -> Read:
    """Return a function that writes Terraform files and evaluates their root modules."""
    return read_root_modules


@pytest.fixture
def evaluate(read: Read) -> Evaluate:
    """Return a function that evaluates an expression, such as `min(1, 2)`, in a module."""

    def evaluator(source: str, declared: str = "", **files: str) -> Value[Any]:
        resource = f'resource "aws_msk_cluster" "it" {{\n  it = {source}\n}}\n'
        return read({"main.tf": resource + declared, **files}).value("aws_msk_cluster.it", "it")

    return evaluator
