"""`kafkalint lsp`, tested with a real LSP client over standard input and output."""

import asyncio
import sys
from pathlib import Path

import pytest
from directories import Tree, git
from lsprotocol import types
from pygls.lsp.client import LanguageClient

BROKER = """\
process.roles=broker,controller
node.id=1
default.replication.factor=3
min.insync.replicas={isr}
log.dirs=/srv/kafka"""
RULE = "min-isr-blocks-writes"


class Editor(LanguageClient):
    """An LSP client that queues the diagnostics that the server publishes."""

    def __init__(self) -> None:
        super().__init__("editor", "1")
        self.published: asyncio.Queue[types.PublishDiagnosticsParams] = asyncio.Queue()

        @self.feature(types.TEXT_DOCUMENT_PUBLISH_DIAGNOSTICS)
        def keep(params: types.PublishDiagnosticsParams) -> None:
            self.published.put_nowait(params)

    async def diagnostics(self, file: Path) -> list[types.Diagnostic]:
        """Wait for the next diagnostics that the server publishes for the file."""
        while True:
            params = await self.published.get()
            if params.uri == file.as_uri():
                return [*params.diagnostics]


async def _session(directory: Path) -> None:
    file, configuration = directory / "server.properties", directory / ".kafkalint.yaml"
    document = types.TextDocumentIdentifier(file.as_uri())
    editor = Editor()
    await editor.start_io(sys.executable, "-m", "kafkalint", "lsp")
    capabilities = types.ClientCapabilities()
    await editor.initialize_async(
        types.InitializeParams(capabilities=capabilities, root_uri=directory.as_uri())
    )

    text = BROKER.format(isr=3)  # Only the unsaved text has the problem.
    item = types.TextDocumentItem(document.uri, "properties", 1, text)
    editor.text_document_did_open(types.DidOpenTextDocumentParams(item))
    (found,) = await editor.diagnostics(file)
    assert (found.code, found.severity) == (RULE, types.DiagnosticSeverity.Error)
    assert found.range == types.Range(types.Position(3, 0), types.Position(3, 21))

    at = types.HoverParams(document, types.Position(3, 5))
    hover = await editor.text_document_hover_async(at)
    assert hover is not None
    assert isinstance(hover.contents, types.MarkupContent)
    assert "min.insync.replicas\nsetting of brokers" in hover.contents.value

    context = types.CodeActionContext([found])
    request = types.CodeActionParams(document, found.range, context)
    (action,) = await editor.text_document_code_action_async(request) or []
    assert isinstance(action, types.CodeAction)
    assert action.edit is not None
    line = types.Range(types.Position(3, 0), types.Position(4, 0))
    ((uri, edits),) = (action.edit.changes or {}).items()
    assert (uri, [*edits]) == (document.uri, [types.TextEdit(line, "min.insync.replicas=2\n")])

    whole = types.TextDocumentContentChangeWholeDocument(BROKER.format(isr=2))
    version = types.VersionedTextDocumentIdentifier(2, document.uri)
    editor.text_document_did_change(types.DidChangeTextDocumentParams(version, [whole]))
    assert await editor.diagnostics(file) == []

    configuration.write_text("selekt: []\n")
    editor.text_document_did_save(types.DidSaveTextDocumentParams(document))
    (error,) = await editor.diagnostics(configuration)
    assert error.message == "unknown key 'selekt'; did you mean 'select'?"
    configuration.unlink()
    editor.text_document_did_save(types.DidSaveTextDocumentParams(document))
    assert await editor.diagnostics(configuration) == []

    await editor.shutdown_async(None)
    editor.exit(None)
    await editor.stop()


@pytest.mark.slow
def test_editor_shows_findings_explanations_and_fixes(tree: Tree) -> None:
    directory = tree(
        {"server.properties": BROKER.format(isr=2), ".kafkalint.yaml": f"select: [{RULE}]\n"}
    )
    git("init", "-q")
    asyncio.run(asyncio.wait_for(_session(directory), 300))  # Fail if the server hangs.


async def _rules_on_opening(file: Path) -> set[object]:
    editor = Editor()
    await editor.start_io(sys.executable, "-m", "kafkalint", "lsp")
    await editor.initialize_async(types.InitializeParams(types.ClientCapabilities()))
    item = types.TextDocumentItem(file.as_uri(), "properties", 1, file.read_text())
    editor.text_document_did_open(types.DidOpenTextDocumentParams(item))
    diagnostics = await editor.diagnostics(file)
    await editor.shutdown_async(None)
    editor.exit(None)
    await editor.stop()
    return {diagnostic.code for diagnostic in diagnostics}


async def _quick_fixes(file: Path, line: int) -> list[str]:
    editor = Editor()
    await editor.start_io(sys.executable, "-m", "kafkalint", "lsp")
    await editor.initialize_async(types.InitializeParams(types.ClientCapabilities()))
    item = types.TextDocumentItem(file.as_uri(), "terraform", 1, file.read_text())
    editor.text_document_did_open(types.DidOpenTextDocumentParams(item))
    context = types.CodeActionContext(await editor.diagnostics(file))
    cursor = types.Position(line, 0)
    document = types.TextDocumentIdentifier(item.uri)
    request = types.CodeActionParams(document, types.Range(cursor, cursor), context)
    actions = await editor.text_document_code_action_async(request) or []
    await editor.shutdown_async(None)
    editor.exit(None)
    await editor.stop()
    return [edit.new_text for action in actions for edit in action.edit.changes[item.uri]]


@pytest.mark.slow
def test_topics_that_share_a_variable_have_a_quick_fix(tree: Tree) -> None:
    topics = "".join(
        f'resource "kafka_topic" "{name}" {{\n  name = "{name}"\n  replication_factor = 1\n'
        '  config = { "min.insync.replicas" = var.isr }\n}\n'
        for name in ("orders", "payments")
    )
    cluster = 'resource "aws_msk_cluster" "shop" {\n  number_of_broker_nodes = 3\n}\n'
    directory = tree({"main.tf": topics + cluster + 'variable "isr" { default = 1 }\n'})

    lines = asyncio.run(asyncio.wait_for(_quick_fixes(directory / "main.tf", 2), 300))

    assert lines.count("  replication_factor = 3\n") == 2  # The variable is raised for both.


@pytest.mark.slow
def test_low_violations_in_development_get_no_diagnostic(tree: Tree) -> None:
    directory = tree(
        {
            "server.properties": BROKER.format(isr=1) + "\nnum.partitions=many\n",
            ".kafkalint.yaml": "environments: {development: [server.properties]}\n"
            "select: [guide, invalid-value]\n",
        }
    )
    opening = _rules_on_opening(directory / "server.properties")
    assert asyncio.run(asyncio.wait_for(opening, 300)) == {"invalid-value"}


def test_use_of_an_input_in_another_file_gets_the_diagnostic(tree: Tree) -> None:
    directory = tree(
        {
            "main.tf": 'resource "kafka_topic" "orders" {\n  name = "orders"\n'
            "  replication_factor = var.copies\n}\n",
            "variables.tf": 'variable "copies" { default = 1 }\n',
        }
    )
    opening = _rules_on_opening(directory / "main.tf")
    assert "replication-factor-below-two" in asyncio.run(asyncio.wait_for(opening, 300))
