"""Which changed lines of judged files may do more than rules judge."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from itertools import accumulate
from typing import NamedTuple

from kafkalint.cli.pipeline.comparison import Comparison
from kafkalint.core.record import Record
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value
from kafkalint.model import Cluster, DeclaredResource, Image
from kafkalint.syntax.text import split_lines
from kafkalint.workspace import git

_EMPTY = regex(r"#|//|(?!.*(?:\{}|\[]|\*))\W*+\Z")
"""Lines that do nothing by themselves, without the blanks around them; `{}` may select all."""
_KEY = regex(r"( *+(?:- )?)[\"']?[\w./-]+[\"']?:\s*\Z")
"""A key of YAML whose value is below it."""
_OF_RESOURCE = regex(r"\s*+(?:apiVersion|kind|namespace): [\w./-]+\s*\Z")
_FLOW_MAPPING = regex(r"(?<![${])\{[^{}:]*+:.*,")
"""A mapping on one line, of which only a part may be judged."""
_TRUSTED = regex(
    r"super\.users\Z|(?:validator|factory|login|handler)\.class\Z|security\.providers\Z"
    r"|\.(?:jwks\.endpoint\.url|expected\.\w+|claim\.name)\Z|truststore\.|jaas\.config\Z"
    r"|principal\.[\w.]*(?:rules|class)\Z|quorum\.(?:voters|bootstrap\.servers)\Z"
    r"|zookeeper\.connect\Z|metadata\.log\.dir\Z"
)
"""Settings that control which principal a client gets, which has full access, and where the
metadata is."""
_AGENT = regex(r"-(?:agent|javaagent|Xrun|Xbootclasspath)|\.trustStore=")
_BESIDE = ("memo", "related_services")  # what has no place in the files of brokers
_MOST_PAIRS = 250_000  # of lines; beyond that, starting Git is faster than difflib
_HUNK = regex(rb"(?m)^@@ -[\d,]++ \+(\d++),?(\d*+) @@")


class JudgedLines(NamedTuple):
    """The lines that clusters come from, and those that grant privileges: a file and a number."""

    described: set[tuple[str, int]]
    privileges: set[tuple[str, int]]

    @classmethod
    def of(cls, clusters: Sequence[Cluster], others: Iterable[object] = ()) -> JudgedLines:
        return cls(_places(clusters), _places([*_privileges(clusters), *others], whole=True))

    def first_unjudged(self, path: str, text: str, numbers: Iterable[int]) -> int:
        """The first of these lines of a file that may do more than rules judge, or else 0."""
        lines = ["", *split_lines(text)]
        documents = [*accumulate(line.startswith("---") for line in lines)]
        judged = {each for number, each in enumerate(documents) if (path, number) in self.described}

        def is_judged(number: int) -> bool:
            line = lines[number]
            if (path, number) in self.privileges or _FLOW_MAPPING.search(line):
                return False
            if _EMPTY.match(line.strip()) or (path, number) in self.described:
                return True
            if key := _KEY.match(line):  # it gives their meaning to the lines below
                values = [n for n in _below(lines, number, key.end(1)) if not _KEY.match(lines[n])]
                return bool(values) and all(map(is_judged, values))
            return documents[number] in judged and _OF_RESOURCE.match(line) is not None

        return next((number for number in numbers if not is_judged(number)), 0)


def _below(lines: Sequence[str], number: int, column: int) -> Iterator[int]:
    """The lines with the value of a key in that column: deeper ones, and items of a list."""
    for later in range(number + 1, len(lines)):
        line = lines[later]
        if not _EMPTY.match(line.strip()):
            if line[:column].strip() or not line[column:].startswith((" ", "- ")):
                return
            yield later


def new_lines(text: str, earlier: str) -> dict[int, str]:
    """Those that `earlier` does not have, or not there, by number; all where Git cannot tell."""
    old, now = split_lines(earlier), split_lines(text)
    if len(old) * len(now) < _MOST_PAIRS:
        steps = SequenceMatcher(None, old, now, autojunk=False).get_opcodes()
        ranges = [range(*step[3:]) for step in steps if step[0] != "equal"]
    elif (patch := git.patch("\n".join([*old, ""]), "\n".join([*now, ""]))) is None:
        ranges = [range(len(now))]
    else:
        hunks = ((int(start) - 1, int(size or 1)) for start, size in _HUNK.findall(patch))
        ranges = [range(start, start + size) for start, size in hunks]
    return {index + 1: now[index] for each in ranges for index in each}


def _privileges(clusters: Sequence[Cluster]) -> Iterator[object]:
    """What may do more than any rule judges.

    Super users, ACLs and what assigns principals, controllers, folders of the host, agents in the
    broker's process, health checks, ports and who can reach them, a cloud's ways to log in, and
    what lets others in without their login.
    """
    for cluster in clusters:
        yield [(each.range, each.from_port, each.to_port) for each in cluster.ingress]
        yield [each for acl in cluster.acls for each in vars(acl).values() if type(each) is Value]
        if managed := cluster.managed:
            yield managed.open_ports, managed.authentication, managed.public
            yield [each.anchor for each in managed.grants if not each.principals.is_absent]
        for service in cluster.related_services:
            yield [service.anchor, vars(service)] if service.role == "rest-proxy" else []
    for node in [node for cluster in clusters for node in cluster.nodes]:
        yield [value for key, value in node.settings.items() if _TRUSTED.search(key)]
        yield [option for option in node.jvm_options if _AGENT.search(option.or_else("") or "")]
        yield [
            (each.port, each.protocol, each.is_external) for each in node.explicit_listeners or ()
        ]
        if container := node.container:
            yield container.healthcheck, container.ports, container.network_mode
            yield [each for each in container.mounts if each.kind == "bind"]


def new_images(comparison: Comparison) -> Iterator[Image]:
    """Those from where a cluster had none."""
    for now, earlier in comparison.before.items():
        images = [[x.container.image for x in each.nodes if x.container] for each in (now, earlier)]
        new, old = ({_source(image): image for image in each if image} for each in images)
        yield from (image for source, image in new.items() if source not in old)


def _source(image: Image) -> str:
    return (image.reference.or_else("") or "").partition("@")[0].removesuffix(f":{image.tag.data}")


def _places(parts: Iterable[object], whole: bool = False) -> set[tuple[str, int]]:
    """The lines at which these parts of clusters begin, or all of theirs: a file and a number."""
    places, known, left = set[tuple[str, int]](), set[int](), [*parts]
    while left:
        part = left.pop()
        if isinstance(part, Origin):
            last = part.span.end_line if whole and part.span else part.line
            places.update((part.path, line) for line in range(part.line, last + 1))
        elif id(part) not in known:
            known.add(id(part))
            if isinstance(part, Value):
                left += (part.data, *part.origins)
            elif isinstance(part, DeclaredResource):
                continue  # It also holds the lines that no rule checks.
            elif isinstance(part, Record):
                left += (each for name, each in vars(part).items() if name not in _BESIDE)
            elif isinstance(part, (Mapping, tuple, list)):
                left += part.values() if isinstance(part, Mapping) else part
    return places
