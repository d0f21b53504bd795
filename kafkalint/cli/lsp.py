"""`kafkalint lsp`: a language server with diagnostics, hover pages and quick fixes.

Documents are audited as by `kafkalint check`, using the editor's unsaved text.
"""

import asyncio
import gc
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

import click

from kafkalint import __version__
from kafkalint.audit import Audit, audit_with_sources, with_edits
from kafkalint.audit.baselines import with_baseline
from kafkalint.cli import audit_setup, check, options
from kafkalint.cli.configured import GroupedCommand
from kafkalint.cli.pages.selection import documentation_lines
from kafkalint.cli.verbose import verbose_option
from kafkalint.core.errors import FileErrors, KafkalintError, UsageError
from kafkalint.core.values import Origin
from kafkalint.engine.edits import Edit
from kafkalint.engine.environments import DEVELOPMENT_COMPOSE
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.fixes.changes import changes
from kafkalint.reporters import Style, localization
from kafkalint.reporters.prose import first_sentence
from kafkalint.reporters.text.paint import Paint
from kafkalint.workspace.workspace import report_path

if TYPE_CHECKING:
    from lsprotocol import types
    from pygls.lsp.server import LanguageServer
    from pygls.workspace import TextDocument

    type Answer = tuple[int | None, Audit]

PAUSE = 0.3
"""Seconds without a change after which a document is checked again."""
_BEFORE = re.compile(r"[\w.-]*$")
_AFTER = re.compile(r"^[\w.-]*")


@click.command(
    cls=GroupedCommand,
    context_settings=options.SETTINGS,
    epilog=options.examples("kafkalint lsp", "kafkalint lsp --lang ko"),
)
@options.language_option
@verbose_option
def command() -> None:
    """Show findings and fixes in an editor.

    Editors start this themselves and talk to it over standard input and output.
    """
    try:
        server = _server()
    except ImportError:
        raise UsageError("the language server needs pygls", remedy="pip install pygls") from None
    gc.enable()  # only short-lived commands can run without garbage collection
    server.start_io()


def audit(path: str, texts: Mapping[str, str]) -> Audit:
    """Audit a file, with `texts` overriding the file contents on disk.

    Raises KafkalintError if the configuration is invalid.
    """
    ctx = check.command.make_context("check", [path])
    args = check.CheckArguments(**ctx.params)
    contents = {report_path(name): text.encode() for name, text in texts.items()}
    # A production cluster may be among the files that an editor does not have open.
    selection = replace(
        audit_setup.selection_of(ctx, args), contents=contents, compose_default=DEVELOPMENT_COMPOSE
    )
    audit_options = audit_setup.for_files(ctx, args, selection)
    report, sources = audit_with_sources([path], audit_options)
    files = audit_setup.audited_files(ctx, args, audit_options)
    baseline = replace(audit_setup.baseline_of(ctx, args, writes=False), files=files)
    report = with_baseline(report, baseline)
    return Audit(localization.localized(report), sources)


def _server() -> LanguageServer:
    from pygls.lsp.server import LanguageServer

    server = LanguageServer("kafkalint", __version__)
    answers: dict[str, Answer] = {}
    _register_diagnostics(server, answers)
    _register_hover_and_fixes(server, answers)
    return server


def _register_diagnostics(server: LanguageServer, answers: dict[str, Answer]) -> None:
    from lsprotocol import types

    invalid_uris: set[str] = set()  # configuration and rule files with a published error

    def publish(uri: str) -> None:
        documents = [doc for doc in server.workspace.text_documents.values() if doc.path]
        document = server.workspace.get_text_document(uri)
        if document not in documents:  # it is in no file yet
            return
        by_uri: defaultdict[str, list[types.Diagnostic]] = defaultdict(list)
        by_uri.update({target: [] for target in (uri, *invalid_uris)})
        invalid_uris.clear()
        try:
            audited = audit(document.path, {doc.path: doc.source for doc in documents})
            answers[uri] = document.version, audited
            by_uri[uri] += [
                _diagnostic(finding, document) for finding in _findings_in(audited.report, document)
            ]
        except KafkalintError as error:
            answers.pop(uri, None)
            for problem in _located_errors(error):
                line = max(0, problem.line - 1)
                text_range = types.Range(types.Position(line, 0), types.Position(line + 1, 0))
                diagnostic = types.Diagnostic(
                    text_range, problem.message.split("\n")[0], source="kafkalint"
                )
                file = _uri(problem.path, server)
                invalid_uris.add(file)
                by_uri[file].append(diagnostic)
        for name, diagnostics in by_uri.items():
            server.text_document_publish_diagnostics(
                types.PublishDiagnosticsParams(name, diagnostics)
            )

    @server.feature(types.TEXT_DOCUMENT_DID_OPEN)
    def opened(params: types.DidOpenTextDocumentParams) -> None:
        publish(params.text_document.uri)

    @server.feature(types.TEXT_DOCUMENT_DID_SAVE)
    def saved(params: types.DidSaveTextDocumentParams) -> None:
        for uri in [*server.workspace.text_documents]:  # they may describe one cluster
            publish(uri)

    @server.feature(types.TEXT_DOCUMENT_DID_CHANGE)
    async def changed(params: types.DidChangeTextDocumentParams) -> None:
        uri = params.text_document.uri
        version = params.text_document.version
        await asyncio.sleep(PAUSE)
        document = server.workspace.text_documents.get(uri)
        if document is not None and document.version == version:
            publish(uri)

    @server.feature(types.TEXT_DOCUMENT_DID_CLOSE)
    def closed(params: types.DidCloseTextDocumentParams) -> None:
        answers.pop(params.text_document.uri, None)
        no_diagnostics = types.PublishDiagnosticsParams(params.text_document.uri, [])
        server.text_document_publish_diagnostics(no_diagnostics)


def _register_hover_and_fixes(server: LanguageServer, answers: dict[str, Answer]) -> None:
    from lsprotocol import types

    @server.feature(types.TEXT_DOCUMENT_HOVER)
    def hover(params: types.HoverParams) -> types.Hover | None:
        document = server.workspace.get_text_document(params.text_document.uri)
        name = document.word_at_position(params.position, _BEFORE, _AFTER)
        lines = [*documentation_lines(name, "", catalogue.built_in(), Paint(Style(width=80)))]
        text = "\n".join(["```text", *lines, "```"])
        return types.Hover(types.MarkupContent(types.MarkupKind.Markdown, text)) if lines else None

    @server.feature(
        types.TEXT_DOCUMENT_CODE_ACTION,
        types.CodeActionOptions(code_action_kinds=[types.CodeActionKind.QuickFix]),
    )
    def fixes(params: types.CodeActionParams) -> list[types.CodeAction]:
        document = server.workspace.get_text_document(params.text_document.uri)
        version, audited = answers.get(params.text_document.uri, (None, None))
        if audited is None or version != document.version:
            return []
        first = params.range.start.line
        last = params.range.end.line
        in_range = [
            finding
            for finding in _findings_in(audited.report, document)
            if first <= _location_in(document, finding).line - 1 <= last
        ]
        return [
            types.CodeAction(
                title=_title(finding),
                kind=types.CodeActionKind.QuickFix,
                diagnostics=[_diagnostic(finding, document)],
                edit=types.WorkspaceEdit(changes=_changes(finding.solution.edits, server)),
            )
            for finding in _solved(in_range, audited)
            if _has_quick_fix(finding)
        ]


def _solved(findings: Sequence[Finding], audited: Audit) -> list[Finding]:
    """Return the findings with their edits.

    The edits of one rule are verified together, such as one setting on all brokers. Other topics
    can be thousands, so they are included only if no edit leaves them alone.
    """
    identities = {finding.identity for finding in findings}
    rules = {finding.rule for finding in findings}
    of_rules = [finding for finding in audited.report.active if finding.rule in rules]

    def solve(related: Sequence[Finding]) -> list[Finding]:
        report = with_edits(audited.report, audited.sources, related)
        return [finding for finding in report.active if finding.identity in identities]

    nearest = [
        other for other in of_rules if other.identity in identities or not _edits_topics(other)
    ]
    solved = solve(nearest)
    may_share_value = any(map(_lacks_edits, solved)) and len(nearest) < len(of_rules)
    return solve(of_rules) if may_share_value else solved


def _lacks_edits(finding: Finding) -> bool:
    solution = finding.solution
    return bool(changes(finding)) and not solution.edits and not solution.objection


def _edits_topics(finding: Finding) -> bool:
    return all(change.target == "topic" for change in changes(finding))


def _findings_in(report: Report, document: TextDocument) -> Iterator[Finding]:
    path = report_path(document.path)
    for finding in report.active:
        is_in_document = any(location.path == path for location in finding.value_locations)
        if is_in_document and not report.is_minor_violation(finding):
            yield finding


def _location_in(document: TextDocument, finding: Finding) -> Origin:
    """Return the input or the use that a document has of a finding from `_findings_in`."""
    path = report_path(document.path)
    return next(location for location in finding.value_locations if location.path == path)


def _located_errors(error: KafkalintError) -> Sequence[KafkalintError]:
    """Return the errors that are in the configuration or in a rule file."""
    if isinstance(error, FileErrors):
        return error.errors
    if error.path:
        return [error]
    return []


def _diagnostic(finding: Finding, document: TextDocument) -> types.Diagnostic:
    from lsprotocol import types
    from pygls.workspace import ServerTextPosition, ServerTextRange

    levels = types.DiagnosticSeverity
    level = {Severity.LOW: levels.Information, Severity.MEDIUM: levels.Warning}
    span = _location_in(document, finding).span
    start, end = ((span.line, span.column), (span.end_line, span.end_column)) if span else _TOP
    text_range = ServerTextRange(
        *(ServerTextPosition(line - 1, at - 1) for line, at in (start, end))
    )
    links = finding.rule.references[:1]
    return types.Diagnostic(
        document.range_to_client_units(text_range),
        finding.message,
        severity=level.get(finding.severity, levels.Error),
        code=finding.rule.id,
        code_description=types.CodeDescription(links[0]) if links else None,
        source="kafkalint",
    )


_TOP = ((1, 1), (1, 1))


def _has_quick_fix(finding: Finding) -> bool:
    """Return whether edits fix the finding in one step and contain no redacted secret."""
    solution = finding.solution
    is_staged = finding.fix_template.is_staged(finding.subjects)
    return bool(solution.edits) and solution.is_whole and not is_staged


def _title(finding: Finding) -> str:
    summary = first_sentence(finding.fix)
    mark = "" if finding.solution.is_safe else "Unsafe: "
    mark = "Unsafe, deletes data: " if finding.solution.deletions else mark
    return f"{mark}{summary.rstrip('.')} ({finding.rule.written_in or finding.rule.id})"


def _uri(path: str, server: LanguageServer) -> str:
    """Return a file's URI, in the editor's spelling if it is open: drive letters have several."""
    for uri, document in server.workspace.text_documents.items():
        if document.path and report_path(document.path) == report_path(path):
            return str(uri)
    return Path(path).absolute().as_uri()


def _changes(edits: tuple[Edit, ...], server: LanguageServer) -> dict[str, list[types.TextEdit]]:
    from lsprotocol import types

    changes: defaultdict[str, list[types.TextEdit]] = defaultdict(list)
    for edit in edits:
        uri = _uri(edit.path, server)
        lines = server.workspace.get_text_document(uri).lines
        text = "".join(f"{line}\n" for line in edit.new)
        if edit.line > len(lines) and lines and not lines[-1].endswith("\n"):
            text = f"\n{text}"
        text_range = types.Range(types.Position(edit.line - 1, 0), types.Position(edit.end_line, 0))
        changes[uri].append(types.TextEdit(text_range, text))
    return changes
