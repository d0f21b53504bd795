"""A fixture that parses Terraform plans and states."""

import json
from collections.abc import Callable
from typing import Any

import pytest
from directories import Tree
from terraform_documents import ParsedDocument

from kafkalint.core.notices import Notice
from kafkalint.readers.terraform import plans
from kafkalint.readers.terraform.plans.stacks import read_file
from kafkalint.workspace.workspace import Files


@pytest.fixture
def read(tree: Tree) -> Callable[..., ParsedDocument]:
    """Return a function that parses a plan or state, given as JSON text or as data.

    Keyword arguments are more files in the same directory: `main_tf=...` writes `main.tf`.
    """

    def reader(document: Any, path: str = "plan.json", **siblings: str) -> ParsedDocument:
        content = document if isinstance(document, str) else json.dumps(document)
        tree({path: content})
        tree({name.replace("_", "."): text for name, text in siblings.items()})
        assert plans.claims(path, content.encode())
        workspace = Files()
        notices: list[Notice] = []
        text = workspace.read(path)
        assert text is not None
        found = read_file(text, workspace, notices)
        if not found:
            return ParsedDocument(None, notices, set())
        return ParsedDocument(found.stack, notices, found.covers)

    return reader
