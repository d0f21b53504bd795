"""Compose files, and the Ansible tasks and GitHub workflows that translate into them."""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Iterator, Sequence

from kafkalint.core.errors import InputError, LimitExceeded, SyntaxProblem
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.readers import unread_forms
from kafkalint.readers.compose import WORKFLOWS, is_named_compose
from kafkalint.readers.compose.trees import merge
from kafkalint.readers.interface import Workspace, read_or_none
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar

_BROKER = regex(r"(?i)KAFKA_|image[\"']?\s*:.{0,200}(?:kafka|zookeeper)")
_SERVICES = regex(r"(?m)^(?:[{?!&]\S{0,99}\s{0,9})?[\"']?services[\"']?\s*:")
_TEMPLATE_TAG = regex(r"\{[{%#]|<[%#]")
# Keys of CI jobs, Kubernetes objects and Ansible plays, which can otherwise resemble services.
_NO_SERVICE = frozenset({"script", "stage", "steps", "apiVersion", "kind", "runs-on", "hosts"})
_TOP_LEVEL = frozenset("version name services volumes networks secrets configs".split())
_STARTED_BY = ("image", "build", "extends")
_OLD_OPTIONS = frozenset(
    "build cap_add cap_drop cgroup_parent command container_name cpu_quota cpu_shares cpuset"
    " depends_on deploy devices dns dns_search dockerfile domainname entrypoint env_file"
    " environment expose extends external_links extra_hosts healthcheck hostname image init ipc"
    " labels links"
    " log_driver log_opt logging mac_address mem_limit mem_reservation mem_swappiness memswap_limit"
    " net network_mode networks oom_kill_disable oom_score_adj pid platform ports privileged"
    " pull_policy read_only restart scale secrets security_opt shm_size stdin_open"
    " stop_grace_period stop_signal sysctls tmpfs tty ulimits user userns_mode volume_driver"
    " volumes volumes_from working_dir <<".split()
)
"""Service options of Compose format 1, plus later ones that are often mixed in.

Helm values look similar, but have keys such as `enabled`, `imageTag` or `replicas`.
"""

_EXPRESSION = regex(r"\{\{[^{}]*\}\}")
_NOT_IN_NAME = regex(r"[^\w.-]")
_ANSIBLE_MODULES = ("docker_container", "community.docker.docker_container")
_ANSIBLE_OPTIONS = {
    **dict.fromkeys(("image", "hostname", "volumes", "ports", "command", "entrypoint"), ""),
    **dict.fromkeys(("user", "network_mode", "ulimits", "labels"), ""),
    "env": "environment",
    "env_file": "env_file",
    "published_ports": "ports",
    "restart_policy": "restart",
    "memory": "mem_limit",
}
"""The Compose name of each module option, or "" if it is the same."""

_WORKFLOW_OPTIONS = {"image": "image", "env": "environment", "ports": "ports", "volumes": "volumes"}


class Documents:
    """The Compose files of one run, each read at most once."""

    def __init__(self, workspace: Workspace) -> None:
        """Start with an empty cache."""
        self.workspace = workspace
        self.notices: list[Notice] = []
        self.playbooks: set[str] = set()
        """The files whose containers are started by Ansible."""
        self.workflows: set[str] = set()
        """The files whose containers are services of GitHub workflow jobs."""
        self._roots: dict[str, Mapping | None] = {}
        self._bases: dict[str, tuple[str, ...]] = {}

    def add(self, text: Text) -> Mapping | None:
        """Parse and cache a Compose file; return None if it is not a valid one."""
        if text.path not in self._roots:
            self._roots[text.path] = self._parse(text)
        return self._roots[text.path]

    def load(self, path: str) -> Mapping | None:
        """Load and parse the Compose file at `path`; return None if it is missing or invalid."""
        if path in self._roots:
            return self._roots[path]
        text = self.text(path)
        if text is None or text.path == path:
            self._roots[path] = self._parse(text) if text else None
            return self._roots[path]
        return self.add(text)

    def text(self, path: str) -> Text | None:
        """Load a file; add a notice and return None if it is unreadable."""
        try:
            return self.workspace.read(path)
        except InputError as problem:
            self.notices.append(Notice("unreadable", path, problem.line, problem.text))
            return None

    def perhaps(self, path: str) -> Text | None:
        """Load an optional file; return None without a notice if it is missing or unreadable."""
        return read_or_none(self.workspace, path)

    def has(self, path: str) -> bool:
        """Return whether a file exists at `path` inside the audited directory."""
        return path in self.workspace.list(posixpath.dirname(path) or ".")

    def beside(self, path: str) -> Sequence[str]:
        """Return the files in the directory of `path` whose names allow a Compose file."""
        directory = posixpath.dirname(path)
        if directory not in self._bases:
            listed = self.workspace.list(directory or ".")
            self._bases[directory] = tuple(name for name in listed if is_named_compose(name))
        return self._bases[directory]

    def _parse(self, text: Text) -> Mapping | None:
        try:
            documents = yaml.read(text)
        except InputError as problem:
            self._report_invalid(text, problem)
            return None
        roots = [document.root for document in documents]
        joined = _joined(roots)
        for root in filter(None, roots[1:] if joined is not None else ()):
            parts = (service.value.entry("extends") for service in root.mapping("services") or ())
            for part in filter(None, (root.entry("include"), *parts)):
                message = f"{part.key.text} is only followed in the first document of a file"
                self.notices.append(Notice("unreadable", text.path, part.span.line, message))
        if joined is None and (joined := _from_ansible(roots)) is not None:
            self.playbooks.add(text.path)
        if joined is None and WORKFLOWS in text.path:
            self.workflows.add(text.path)
            return _from_workflow(roots)
        return joined

    def _report_invalid(self, text: Text, problem: InputError) -> None:
        if isinstance(problem, SyntaxProblem) and _TEMPLATE_TAG.search(text.content):
            self.notices.extend(unread_forms.compose_template(text))
            return
        # Docker may still run a file that exceeds the limits, but not one with invalid YAML.
        exceeds_limit = isinstance(problem, LimitExceeded)
        if _SERVICES.search(text.plain) and (exceeds_limit or _BROKER.search(text.plain)):
            self.notices.append(Notice("unreadable", text.path, problem.line, problem.text))


def _joined(roots: Sequence[Node | None]) -> Mapping | None:
    """Merge the Compose documents of one YAML file; format 1 allows only a single document."""
    joined: Mapping | None = None
    written = [root for root in roots if isinstance(root, Mapping)]
    for root in written:
        shaped = _shape(root) or (_first_version(root) if len(written) == 1 else None)
        if shaped is not None:
            joined = merge(joined, shaped) if joined is not None else shaped
    return joined


def _shape(root: Mapping) -> Mapping | None:
    """Return `root` if it has the structure of a Compose file, otherwise None."""
    if "apiVersion" in root:
        return None
    services = root.get("services")
    if isinstance(services, Mapping):
        return root if all(_is_service(entry) for entry in services) else None
    if services is None and "include" in root and not {"jobs", "stages"} & root.entries.keys():
        return root
    sections = {key for key in root.entries if not key.startswith("x-")}
    is_empty = services is None or (isinstance(services, Scalar) and services.is_null)
    return root if is_empty and sections and sections <= _TOP_LEVEL else None


def _is_service(entry: Entry) -> bool:
    if isinstance(entry.value, Mapping):
        return _NO_SERVICE.isdisjoint(entry.value.entries)
    if isinstance(entry.value, Scalar):
        return entry.value.is_null
    return entry.key.text in _OLD_OPTIONS  # indented too little


def _first_version(root: Mapping) -> Mapping | None:
    """Wrap the top-level services of a format 1 file in a `services` section."""
    if not root.entries or "services" in root or not all(_is_old_service(entry) for entry in root):
        return None
    services = Mapping(root.path, root.span)
    services.entries = root.entries
    wrapped = Mapping(root.path, root.span)
    wrapped.entries["services"] = Entry(Scalar(root.path, root.span, "services"), services)
    return wrapped


def _is_old_service(entry: Entry) -> bool:
    value = entry.value
    return isinstance(value, Mapping) and (
        any(key in value for key in _STARTED_BY) and value.entries.keys() <= _OLD_OPTIONS
    )


def _from_ansible(roots: Iterable[Node | None]) -> Mapping | None:
    """Return a Compose document for the containers that Ansible tasks start, or None.

    Source: the documentation of community.docker.docker_container.
    """
    tasks = list(
        _ansible_services([root for root in roots if isinstance(root, tree_node.Sequence)])
    )
    if not tasks:
        return None
    place = tasks[0].value
    named = dict[str, Entry]()
    for entry in tasks:  # Tasks with the same container name are alternatives.
        named.setdefault(entry.key.text, entry)
    return _section(place, {"services": Entry(tasks[0].key, _section(place, named))})


def _ansible_services(pending: list[Node]) -> Iterator[Entry]:
    """Yield a service per container task, with unknown scale because each host runs one."""
    while pending:
        node = pending.pop()
        if isinstance(node, tree_node.Sequence):
            pending += reversed(list(node))
        elif isinstance(node, Mapping):
            pending += reversed([entry.value for entry in node])
            for module in _ANSIBLE_MODULES:
                options = node.mapping(module)
                name = options.scalar("name") if options else None
                if options is None or name is None or "image" not in options:
                    continue
                if (state := options.scalar("state")) and state.text == "absent":
                    continue
                entries = {
                    _ANSIBLE_OPTIONS[key] or key: entry
                    for key, entry in options.entries.items()
                    if key in _ANSIBLE_OPTIONS
                }
                if wait := options.scalar("stop_timeout"):
                    seconds = Scalar(wait.path, wait.span, f"{wait.text}s")
                    entries["stop_grace_period"] = Entry(name, seconds)
                hosts = Scalar(name.path, name.span, "{{ ansible_play_hosts }}")
                entries["scale"] = Entry(name, hosts)
                literal = _EXPRESSION.sub("", name.text).strip("-_.")
                known = literal or _NOT_IN_NAME.sub("", name.text)
                yield Entry(Scalar(name.path, name.span, known), _section(options, entries))


def _section(place: Node, entries: dict[str, Entry]) -> Mapping:
    section = Mapping(place.path, place.span)
    section.entries = entries
    return section


def _from_workflow(roots: Iterable[Node | None]) -> Mapping | None:
    """Return a Compose document for the first job with a Kafka service; jobs share no host.

    Source: docs.github.com, "Workflow syntax", jobs.<job_id>.services.
    """
    for root in roots:
        for entry in (root.mapping("jobs") if isinstance(root, Mapping) else None) or ():
            job = entry.value
            if not isinstance(job, Mapping):
                continue
            named = {
                service.key.text: Entry(
                    service.key, _workflow_service(service.value, "container" in job)
                )
                for service in job.mapping("services") or ()
                if isinstance(service.value, Mapping)
            }
            if any("kafka" in service.value.word("image") for service in named.values()):
                return _section(job, {"services": Entry(entry.key, _section(job, named))})
    return None


def _workflow_service(service: Mapping, is_container_job: bool) -> Mapping:
    """Translate a workflow service, dropping its unused ports if the job runs in a container."""
    known = {
        _WORKFLOW_OPTIONS[key]: entry
        for key, entry in service.entries.items()
        if key in _WORKFLOW_OPTIONS
    }
    if is_container_job:
        known.pop("ports", None)
    return _section(service, known)
