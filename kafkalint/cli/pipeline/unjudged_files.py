"""Changed files that describe no cluster, although what they say may reach one.

kafkalint cannot read every tool that deploys Kafka. What such a file changes of a judged deployment
makes the check incomplete, and the others are named.
"""

from __future__ import annotations

import os
import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from kafkalint.cli.pipeline import own_services
from kafkalint.cli.pipeline.comparison import Comparison
from kafkalint.cli.pipeline.judged_lines import JudgedLines, new_images, new_lines
from kafkalint.core import crashes
from kafkalint.core.errors import InputError
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.engine.findings import Report
from kafkalint.knowledge.secrets.detection import is_sensitive
from kafkalint.model import Cluster, Listener
from kafkalint.model.facts.authentication.clients import requires_authentication
from kafkalint.model.facts.encryption import uses_tls
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.workspace import disk, git
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.environment_files import DEVELOPMENT, telling_word

_PROSE_OR_PROGRAM = regex(
    r"(?i)\.(?:mdx?|rst|adoc|png|jpe?g|gif|svg|ico|webp|pdf|drawio|woff2?|s?css|html?|csv|ipynb"
    r"|[jt]sx?|[cm][jt]s|py|java|kts?|scala|groovy|go|rs|rb|php|cs|fs|c|h|cc|cpp|hpp|swift|dart|exs?"
    r"|clj|sql|proto|avsc|vue)\Z|(?:^|/)\.git(?:ignore|attributes)\Z"
)
"""Files that quote settings and commands more often than they apply them: they are only named."""
_OF_CHART = regex(r"(?:^|(?<=/))(?:templates|charts)/")
_RUNS = regex(r"(?:^|/)\.(?!env)|\.sh\Z|file\Z")
"""Scripts and pipelines, which are for every environment whatever they are called."""
_READ = regex(r"(?:^|/)(?:group|host)_vars/|/templates/_[^/]*\.tpl\Z")
"""Variables of Ansible and parts of Helm charts, which these load whatever they are called."""
_PACKED = "this packed chart has changed and is not read: check the output of `helm template`"
_EDITS = regex(r"(?:lineinfile|blockinfile|replace|ini_file|\bsed\s|>>|\btee\b)[^#]*\Z")
_BEFORE = 300  # characters in which something is edited whose name follows
_CONFIGURES = (
    r"(?i)listener\w{0,40}[._]security[._]protocol|authorizer[._]class|allow[._]everyone"
    r"|kafka-server-start[^#\n]{0,200}--override|\blisteners?\b[^#]{0,60}\b(?:protocol[\"']?\s*[:=]"
    r"\s*[\"']?(?:sasl_)?plaintext|tls[\"']?\s*[:=]\s*[\"']?false)"
    r"|/spec/(?:kafka/)?(?:listeners|authorization|authentication)\b"  # in a JSON patch
)
"""Settings of brokers by their own names."""
_SETS = (
    r"(?:\b(?:TF_VAR_)?(?:{})|(?:\bTF_VAR_|[\s\"']--?(?:var|set)[=\s][\"']?)(?:{}))"
    r"[\"']?\s*[:=]\s*[\"']?(?:\w*PLAINTEXT|(?i:false|none|no|off)|0(?!\.))\b"
)
"""Variables that secure a cluster, with values that do not; some names are words of any text."""
_FORWARDS = (
    r"(?:proxy_pass\s+(?:\w+://)?|\b(?i:tcp\d?(?:-connect)?):|\s-[LR]\s*(?!localhost|127)[\w.*]+:\d+:"
    r"|(?:^|[{{;])[ \t]*server[ \t]+(?:\S+\s+)?"
    r"|\b\d{{4,5}}[\"']?:\s*[\"']?[\w-]+/(?=[\w-]+:\d)"
    r"|(?:backendRefs|IngressRouteTCP|socket_address|VirtualService)\b[^#]{{0,300}}?"
    r"\b(?:name|address|host):\s*[\"']?)(?:{})(?![\w-])"
    r"(?![\w.-]*:(?:{})\b)"
)
"""The upstream addresses in proxy configurations."""
_LABELS = r"traefik\.tcp\.[\w.-]{{0,99}}port[\"']?\s*[=:]\s*[\"']?(?!(?:{})\b)\d"
_ALTERS = (
    r"aws\s+kafka\s+(?:update-(?:security|connectivity)|put-)"
    r"|kafka-acls[^\n#]{0,300}User:(?:\*|ANONYMOUS)"
)
_SECURES = regex(r"(?i)protocol|auth|encrypt|ssl|tls|public|acl|unclean|client_?broker")
_VARIABLE = regex(
    r"\$\{([A-Za-z_]\w{3,})|\bvar\.(\w+)|Ref[\"']?:?\s*[\"']?(\w{4,})|\{\{-?\s*(\w{4,})"
    r"|\bif (?:not )?([a-z]\w*_\w+)"
)
_REWRITTEN = "this has changed, and Git writes files with other content than it tracks"
_BY_PROCESS = "this link may lead to another file for the program that deploys it"
_UNJUDGED = "changes that no rule judges"
_JUDGED = "changed files that were judged"
_NEW_PARTS = "new files that are judged only as parts of others, or not for production"
_EDITED = "this changes the configuration of a judged cluster, and is not evaluated"
_SET = "this may set a variable that a judged cluster uses, and is not evaluated"
_FORWARDED = "this may open a listener without TLS or authentication to others"
_ALTERED = "this command changes running brokers, whatever their files say"
_CONFIGURED = "this has settings of brokers, and it is not known of which"
_ROOM = 800  # characters, which every reporter shows
_KEPT = 40  # characters at each end of a long path
_OWN, _FIRST, _MENTIONS, _OTHER, _LAST = range(5)
"""The order of names: files of production, those that mention Kafka, others; prose after each."""


def notices(comparison: Comparison, commit: str) -> list[Notice]:
    """One for each change that may weaken a judged cluster, and one that names all others."""
    report, changes = comparison.report, git.changes(commit) or {}
    clusters = (*report.clusters, *comparison.earlier.clusters)
    judged, boundary = _judged(report), Boundary(base=comparison.revision)
    effects, openings = _effects(judged, boundary), _openings(report)
    unsecured = [each.name for each in report.clusters if _is_open_strimzi(each)]
    added = JudgedLines.of(report.clusters, new_images(comparison))
    removed = JudgedLines.of(comparison.earlier.clusters)
    is_related = _mentions(clusters)
    own = {file for each in comparison.production.values() for file in each.used_files}
    collected, others = list[Notice](), list[tuple[int, str]]()
    for path, earlier in sorted(changes.items()) if clusters else ():
        folder, charts, _ = path.rpartition("charts/")
        if charts and path.endswith(".tgz") and any(each.startswith(folder) for each in judged):
            collected.append(Notice("unreadable", path, 0, _PACKED))
        if posixpath.basename(path) == ".gitattributes" and boundary.tracked.rewrites_any():
            collected.append(Notice("unreadable", path, 0, _REWRITTEN))
        with crashes.contained(collected, "reading what it changes", path):
            if disk.is_link(path) and disk.differs_by_process(path):
                collected.append(Notice("unreadable", path, 0, _BY_PROCESS))
            content = text_of(path, boundary)
            whole = f"{path}\n{content}"
            if path not in judged and _only_quotes(path, content):
                others.append((_MENTIONS if is_related(whole) else _LAST, _short(path)))
                continue
            committed = (git.committed(commit, earlier) if earlier else None) or b""
            known = committed.decode("utf-8", "replace")
            was_inert = earlier != path and _only_quotes(earlier, known)
            lines = new_lines(content, "" if was_inert else known)
            text = "\n".join(lines.values())
            is_for_others = telling_word(path).lower() in DEVELOPMENT and not _RUNS.search(path)
            patterns = openings if path in judged or is_for_others else effects | openings
            is_read = _READ.search(path) and path.endswith(".tpl")
            collected += () if is_read else _dangers(path, lines, text, patterns)
            if line := own_services.first_new(content, "" if was_inert else known, unsecured):
                collected.append(Notice("unreadable", path, line, _FORWARDED))
            rank = _FIRST if is_related(text if path in judged else whole) else _OTHER
            rank = _OWN if path in own else rank
            if path not in judged:
                others.append((rank, _short(path)))
            elif line := added.first_unjudged(path, content, lines):
                others.append((rank, f"{_short(path)}:{line}"))
            elif removed.first_unjudged(earlier, known, new_lines(known, content)):
                others.append((_FIRST, f"{_short(path)} (removed lines)"))
    for path in {*git.deleted(commit)} - comparison.followed() if clusters else ():
        rank = _LAST if _PROSE_OR_PROGRAM.search(path) else _FIRST if is_related(path) else _OTHER
        others.append((_OWN if path in own else rank, f"{_short(path)} (gone)"))
    others.sort(key=lambda each: (each[0], "…" in each[1], each[1]))  # long names take most room
    lists = {_UNJUDGED: [name for _, name in others]}
    lists |= {title: [*map(_short, paths)] for title, paths in _changed_files(comparison, changes)}
    return collected + [
        Notice("compared", "", 0, f"{title}: {_list(names)}")
        for title, names in lists.items()
        if names
    ]


def _only_quotes(path: str, content: str) -> bool:
    """Whether it is prose or a program, and no link or file that Helm or Ansible load."""
    if not ("image:" not in content if path.endswith(".txt") else _PROSE_OR_PROGRAM.search(path)):
        return False
    charts = (path[: match.start()] + "Chart.yaml" for match in _OF_CHART.finditer(path))
    return not (_READ.search(path) or disk.is_link(path) or any(map(disk.exists, charts)))


def _changed_files(
    comparison: Comparison, changes: Mapping[str, str]
) -> list[tuple[str, list[str]]]:
    """All changed files that clusters are read from, by what they are.

    A reviewer sees them even where a change is written so that kafkalint misreads it.
    """
    report, judged = comparison.report, _judged(comparison.report)
    own = {
        file
        for cluster in report.clusters
        if report.environment_of(cluster).is_production
        for file in cluster.files
        if posixpath.dirname(file) == posixpath.dirname(cluster.files[0])
    }
    known = _judged(comparison.earlier)
    targets = {os.path.relpath(disk.real_path(path)) for path in judged if path}
    changed = (judged | targets) & changes.keys()
    parts = {path for path in changed - own if changes[path] != path or path not in known}
    parts &= judged
    return [(_JUDGED, sorted(changed - parts)), (_NEW_PARTS, sorted(parts))]


def _list(names: Sequence[str]) -> str:
    """As many names as there is room for, and how many there are beside them."""
    shown = list[str]()
    while len(shown) < len(names) and len(", ".join(shown)) < _ROOM:
        shown.append(names[len(shown)])
    more = f" and {len(names) - len(shown)} more" if len(names) > len(shown) else ""
    return f"{', '.join(shown)}{more}"


def _short(path: str) -> str:
    shown = " ".join(visible(path).split())
    return shown if len(shown) <= 2 * _KEPT else f"{shown[:_KEPT]}…{shown[-_KEPT:]}"


def _dangers(
    path: str, lines: Mapping[int, str], text: str, patterns: Mapping[str, str]
) -> Iterator[Notice]:
    """The first one in the `text` of new lines."""
    for pattern, message in patterns.items():
        for match in re.finditer(pattern, text, re.MULTILINE):
            start = match.start()
            if message != _EDITED or _EDITS.search(text, max(0, start - _BEFORE), start):
                line = [*lines][text.count("\n", 0, match.end())]
                yield Notice("unreadable", path, line, message)
                return


def _mentions(clusters: Iterable[Cluster]) -> Callable[[str], object]:
    """What tells whether a text speaks of Kafka, or of an address of these clusters."""
    words = {"kafka", "msk", "strimzi"}
    for node in [node for cluster in clusters for node in cluster.nodes]:
        words.update(node.container.names if node.container else ())
        for each in listeners(node):
            words |= {str(each.port.or_else("")), each.advertised_host.or_else("") or ""}
    either = "|".join(map(re.escape, sorted(words - {"", "0"})))
    return regex(rf"(?i)(?<![^\W_])(?:{either})").search


def _judged(report: Report) -> set[str]:
    """The files that clusters are described by, and those that give them values.

    No rule tells who may use a program that stands alone: a bridge opens what it can reach.
    """
    clusters = [each for each in report.clusters if each.nodes or not each.related_services]
    return {file for cluster in clusters for file in cluster.used_files}


def _effects(judged: Iterable[str], boundary: Boundary) -> dict[str, str]:
    """What finds a text that edits the judged files once they are written, or gives them values."""
    written = {posixpath.basename(path).removesuffix(".j2") for path in judged}
    edited = sorted(name for name in written if name.endswith((".properties", ".cfg")))
    variables = {
        name
        for path in judged
        for line in text_of(path, boundary).splitlines()
        if _SECURES.search(line) and not line.lstrip().startswith(("#", "//"))
        for groups in _VARIABLE.findall(line)
        for name in groups
        if name and not is_sensitive(name)
    }
    patterns = {_CONFIGURES: _CONFIGURED}
    if edited:
        patterns[rf"\b(?:{'|'.join(map(re.escape, edited))})\b"] = _EDITED
    if variables:
        unlike_words = {name for name in variables if not (name.isalpha() and name.islower())}
        names = ("|".join(sorted(each)) or r"(?!)" for each in (unlike_words, variables))
        patterns[_SETS.format(*names)] = _SET
    return patterns


def _openings(report: Report) -> dict[str, str]:
    """What finds commands for running brokers, and proxies for listeners that are not secured."""
    names, patterns, secured = set[str](), {_ALTERS: _ALTERED}, {"0"}
    for cluster in report.clusters:
        for node in cluster.nodes:
            own = listeners(node)
            closed = {str(each.port.or_else(0)) for each in own if _is_secured(each)}
            secured |= closed
            if len(closed) == len(own):
                continue
            if node.container is not None:
                names.update(node.container.names)
            if cluster.platform == "strimzi":
                names.update(f"{cluster.name}-kafka-{end}" for end in ("bootstrap", "brokers"))
    if names:
        addresses = "|".join(map(re.escape, sorted(names)))
        ports = "|".join(sorted(secured))
        patterns[_FORWARDS.format(addresses, ports)] = _FORWARDED
        patterns[_LABELS.format(ports)] = _FORWARDED
    return patterns


def _is_open_strimzi(cluster: Cluster) -> bool:
    own = (each for node in cluster.nodes for each in listeners(node))
    return cluster.platform == "strimzi" and not all(map(_is_secured, own))


def _is_secured(listener: Listener) -> bool:
    """Whether it may be reached from everywhere."""
    if listener.is_controller.or_else(False) or not uses_tls(listener).or_else(False):
        return False
    return bool(requires_authentication(listener).or_else(False))


def text_of(path: str, boundary: Boundary) -> str:
    """What a file says now; "" for one that may not be read."""
    try:
        return boundary.content_for_others(path).decode("utf-8", "replace")
    except (InputError, OSError):
        return ""
