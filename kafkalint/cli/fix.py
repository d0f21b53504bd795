"""`kafkalint fix`: edits that cure what `kafkalint check` finds, as a diff or written."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

import click

from kafkalint.cli import options, outcome
from kafkalint.cli.configured import Command, config_options
from kafkalint.reporters import Style
from kafkalint.reporters._prose import first_sentence, parts
from kafkalint.reporters.text.paint import MAX_PROSE, Paint, fitted, plural
from kafkalint.safety.visible import visible, visible_name

if TYPE_CHECKING:
    from kafkalint.findings import Finding
    from kafkalint.fixes.rounds import Outcome
    from kafkalint.fixes.source_text import SourceText

    Say = Callable[[Finding], str]

_MANY_LINES = 1_000


@click.command(cls=Command, context_settings=options.SETTINGS)
@options.paths_argument
@click.option("--write", is_flag=True, help="Change the files instead of showing a diff.")
@click.option(
    "--unsafe", is_flag=True, help="Make changes that clients notice or that cost money, too."
)
@options.environment_option
@options.fail_on_option
@options.select_options
@options.kafka_version_option
@options.rules_option
@config_options
@options.exclude_options
@options.allow_incomplete_option
@click.pass_context
def command(ctx: click.Context, /, **params: Any) -> int:
    """Show edits that cure what `kafkalint check` finds, or write them.

    PATH is a file or a folder, here by default. The diff goes to standard output; what people
    have to do themselves goes to standard error.

    Exit status: that of `kafkalint check` for the files as this command leaves them.
    """
    from kafkalint.findings import Report
    from kafkalint.fixes import rounds
    from kafkalint.pipeline.audit import audit_paths
    from kafkalint.record import replace

    args = outcome.Arguments(**params)
    chosen = outcome.audit_options(ctx, writes=True)

    def check(contents: Mapping[str, bytes]) -> Report:
        return audit_paths(args.paths, replace(chosen, contents=contents))

    fixed = rounds.fix(check, args.unsafe)
    if args.write:
        _write(fixed, args.paths, chosen.configuration.alerts)
    else:
        for line in _diff(fixed):
            click.echo(line)
    for line in _for_people(fixed, args.unsafe, args.select):
        click.echo(line, err=True)
    left = fixed.left if args.write else fixed.first
    return outcome.status(left, args.fail_on, args.allow_incomplete)


def _write(fixed: Outcome, around: Sequence[str], configured: Sequence[str]) -> None:
    """Write the files in or beside the paths `around`, and alerts in the `configured` ones."""
    from pathlib import Path

    from kafkalint.errors import UsageError
    from kafkalint.files import disk

    # The files beside a checked one may describe the same cluster.
    around = [*around, *(str(Path(path).parent) for path in around if Path(path).is_file())]
    alerts = {alert.anchor.path for cluster in fixed.first.clusters for alert in cluster.alerts}
    for path, content in sorted(fixed.contents.items()):
        try:
            disk.rewrite(path, content, [*around, *configured] if path in alerts else around)
        except OSError as problem:
            raise UsageError(f"{visible(path)} cannot be written: {disk.say(problem)}") from None
        click.echo(f"fixed {visible(path)}")


def _diff(fixed: Outcome) -> Iterator[str]:
    """A unified diff without context, in which secrets are hidden."""
    from difflib import SequenceMatcher

    from kafkalint.files import disk
    from kafkalint.fixes.source_text import SourceText

    for path, content in sorted(fixed.contents.items()):
        old, new = (_lines(SourceText(path, data)) for data in (disk.content(path), content))
        yield from (f"--- a/{visible(path)}", f"+++ b/{visible(path)}")
        # `autojunk` takes frequent lines such as "}" for changed ones, but long files need it.
        matcher = SequenceMatcher(None, old, new, autojunk=len(old) > _MANY_LINES)
        for kind, start, end, new_start, new_end in matcher.get_opcodes():
            if kind != "equal":
                yield f"@@ -{_range(start, end)} +{_range(new_start, new_end)} @@"
                yield from (f"-{fixed.first.hide_line(path, line)}" for line in old[start:end])
                yield from (
                    f"+{fixed.first.hide_line(path, line)}" for line in new[new_start:new_end]
                )


def _lines(text: SourceText) -> list[str]:
    """The lines as a diff has them, which marks a last one without a line break."""
    *lines, last = text.lines()
    return [*lines, f"{last}\n\\ No newline at end of file"] if last else lines


def _range(start: int, end: int) -> str:
    """Lines as a diff has them: "3", "3,2", and "2,0" for the place after line 2."""
    number = end - start
    return f"{start + 1}" if number == 1 else f"{start + bool(number)},{number}"


def _for_people(fixed: Outcome, unsafe: bool, selected: Container[str]) -> Iterator[str]:
    """What people have to do beside the edits, and what is left: a line for each rule.

    Rules that the user selected have all that there is to say.
    """
    paint = Paint(Style(width=MAX_PROSE))
    left = {finding.identity for finding in fixed.left.active}
    cured = [finding for finding in fixed.first.active if finding.identity not in left]
    of_selected = [finding for finding in fixed.left.active if finding.rule.id in selected]
    others = [finding for finding in fixed.left.active if finding.rule.id not in selected]
    optional = [finding for finding in others if not unsafe and _needs_consent(finding)]
    by_hand = [finding for finding in others if finding not in optional]
    if not fixed.first.active:
        yield "Nothing to fix." if fixed.first.clusters else "No Kafka cluster could be checked."
        return
    yield f"\nEdits cure {len(cured)} of {plural(len(fixed.first.active), 'finding')}."
    yield from paint.titled("Before you deploy these edits", _in_full(cured, _beside, paint))
    yield from paint.titled("Only with --unsafe, as clients or data notice", _in_short(optional))
    yield from paint.titled("By hand (all steps: --select RULE)", _in_short(by_hand))
    yield from paint.titled(
        "By hand", _in_full(of_selected, lambda each: _left(each, unsafe), paint)
    )


def _in_full(findings: Iterable[Finding], say: Say, paint: Paint) -> list[str]:
    """What there is to say, each text once below the places that it is for."""
    places: dict[str, list[str]] = {}
    for finding in findings:
        place = finding.locations[0]
        where = f"{place.path}:{place.line}" if place.path else place.logical
        places.setdefault(say(finding), []).append(f"{visible_name(where)}: {_named(finding)}")
    return [
        line
        for text, heads in places.items()
        if text
        for line in (*paint.wrap(", ".join(dict.fromkeys(heads)), 2), *paint.prose(text, 4))
    ]


def _in_short(findings: Iterable[Finding]) -> list[str]:
    """What to change, in a line for each rule."""
    texts = {_named(each): first_sentence(each.fix) for each in reversed([*findings])}
    width = max(map(len, texts), default=0)
    rows = reversed(texts.items())
    return [fitted(f"  {rule:{width}}  {visible(text)}".rstrip(), MAX_PROSE) for rule, text in rows]


def _named(finding: Finding) -> str:
    return finding.rule.written_in or finding.rule.id


def _needs_consent(finding: Finding) -> bool:
    """Whether edits would cure it that clients or data notice."""
    template = finding.rule.fix_template
    is_staged = template.is_staged(finding.subjects)
    return template.is_unsafe and not is_staged and bool(finding.solution.edits)


def _beside(finding: Finding) -> str:
    """What to do before clients or data notice an edit; "" for any other."""
    template = finding.rule.fix_template
    if template.is_staged(finding.subjects) or not template.is_unsafe:
        return ""
    prose = [lines[0] for is_code, lines in parts(finding.fix) if not is_code]
    return " ".join(prose[1:])


def _left(finding: Finding, unsafe: bool) -> str:
    """What a person has to do: the stages of a change, or one line."""
    if not unsafe and _needs_consent(finding):
        return f"only with --unsafe. {_beside(finding)}".rstrip(" ")
    return finding.fix
