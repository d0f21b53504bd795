"""Compose files, and the Ansible tasks and GitHub workflows that translate into them."""

import posixpath
from collections.abc import Iterable, Iterator, Sequence

from kafkalint.core.errors import InputError, LimitExceeded, SyntaxProblem
from kafkalint.core.notices import Notice
from kafkalint.core.paths import directory_of
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.readers import unsupported_formats
from kafkalint.readers.compose import WORKFLOWS, is_named_compose
from kafkalint.readers.compose.container_tasks import task_service
from kafkalint.readers.compose.trees import merge
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar
from kafkalint.workspace.access import Workspace, read_or_none

_BROKER = regex(r"(?i)KAFKA_|image[\"']?\s*:.{0,200}(?:kafka|zookeeper)")
_SERVICES = regex(r"(?m)^(?:[{?!&]\S{0,99}\s{0,9})?[\"']?services[\"']?\s*:")
_TEMPLATE_TAG = regex(r"\{[{%#]|<[%#]")
_TEMPLATE_PATH = regex(
    r"\.(?:j2|jinja2?|tmpl|gotmpl|tpl|tftpl|template|erb|in)(?:\.|\Z)|(?:\A|/)roles/[^/]+/"
)
_FOREIGN_TAG = regex(r"\{\{-? ?[A-Za-z_](?![^{}]{0,200} \.)|\{%-? ?(?:if|for|set) |<%=")
"""A tag of Jinja or ERB. Go templates, which Docker and Traefik evaluate, refer to `.Field`."""
# Keys of CI jobs, Kubernetes objects and Ansible plays, which can otherwise resemble services.
_NON_SERVICE_KEYS = frozenset(
    {"script", "stage", "steps", "apiVersion", "kind", "runs-on", "hosts"}
)
_TOP_LEVEL = frozenset("version name services volumes networks secrets configs".split())
_STARTED_BY = ("image", "build", "extends")
_FORMAT_1_OPTIONS = frozenset(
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

_ANSIBLE_MODULES = ("docker_container", "community.docker.docker_container")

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
        self.errors: dict[str, SyntaxProblem] = {}
        """The syntax error of each file that has one, except templates."""
        self.sources: dict[str, list[Node]] = {}
        """The unmerged YAML documents of each Compose file, except those in format 1."""
        self._roots: dict[str, Mapping | None] = {}
        self._files_by_directory: dict[str, tuple[str, ...]] = {}

    def add(self, text: Text) -> Mapping | None:
        """Parse and cache a Compose file; return None if it is not a valid one."""
        if text.path not in self._roots:
            self._roots[text.path] = self._parse(text)
        return self._roots[text.path]

    def add_task(self, service: MappingEntry) -> Mapping:
        """Return a document for the container of an Ansible task on one host."""
        self.playbooks.add(service.key.path)
        return _document(service.value, service.key, {service.key.text: service})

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
            self.notices.append(Notice("unreadable", path, problem.line, problem.reason))
            return None

    def perhaps(self, path: str) -> Text | None:
        """Load an optional file; return None without a notice if it is missing or unreadable."""
        return read_or_none(self.workspace, path)

    def has(self, path: str) -> bool:
        """Return whether a file exists at `path` inside the audited directory."""
        return path in self.workspace.list(directory_of(path))

    def is_template(self, path: str) -> bool:
        """Return whether a tool must render a file, or an Ansible role copies it to its hosts."""
        if _TEMPLATE_PATH.search(path):
            return True
        text = self.perhaps(path)
        if text is None or not _TEMPLATE_TAG.search(text.content):
            return False
        return any(map(_FOREIGN_TAG.search, text.code.splitlines()))

    def beside(self, path: str) -> Sequence[str]:
        """Return the files in the directory of `path` whose names allow a Compose file."""
        directory = posixpath.dirname(path)
        if directory not in self._files_by_directory:
            listed = self.workspace.list(directory or ".")
            self._files_by_directory[directory] = tuple(
                name for name in listed if is_named_compose(name)
            )
        return self._files_by_directory[directory]

    def _parse(self, text: Text) -> Mapping | None:
        try:
            documents = yaml.read(text)
        except InputError as problem:
            self._report_invalid(text, problem)
            return None
        roots = [document.root for document in documents]

        if (compose := _merge_documents(roots)) is not None:
            if not _is_format_1(roots):
                self.sources[text.path] = list(filter(None, roots))
            for root in filter(None, roots[1:]):
                self._report_unfollowed_imports(text.path, root)
            return compose
        if (playbook := _from_ansible(roots)) is not None:
            self.playbooks.add(text.path)
            return playbook
        if WORKFLOWS in text.path:
            self.workflows.add(text.path)
            return _from_workflow(roots)
        return None

    def _report_unfollowed_imports(self, path: str, later_document: Node) -> None:
        imports = [later_document.entry("include")]
        for service in later_document.mapping("services") or ():
            imports.append(service.value.entry("extends"))
        for entry in filter(None, imports):
            message = phrase("compose.later-document", key=entry.key.text)
            self.notices.append(Notice("unreadable", path, entry.span.line, message))

    def _report_invalid(self, text: Text, problem: InputError) -> None:
        if isinstance(problem, SyntaxProblem) and not problem.is_in_template:
            self.errors[text.path] = problem
        if isinstance(problem, SyntaxProblem) and _TEMPLATE_TAG.search(text.content):
            if notice := unsupported_formats.broker_template(text):
                self.notices.append(notice)
            return
        # Docker may still run a file that exceeds the limits, but not one with invalid YAML.
        exceeds_limit = isinstance(problem, LimitExceeded)
        if _SERVICES.search(text.plain) and (exceeds_limit or _BROKER.search(text.plain)):
            self.notices.append(Notice("unreadable", text.path, problem.line, problem.reason))


def _merge_documents(roots: Sequence[Node | None]) -> Mapping | None:
    """Merge the Compose documents of one YAML file; format 1 allows only a single document."""
    merged: Mapping | None = None
    mappings = [root for root in roots if isinstance(root, Mapping)]
    for root in mappings:
        if _is_compose_document(root):
            merged = root if merged is None else merge(merged, root)
        elif len(mappings) == 1:
            return _from_format_1(root)
    return merged


def _is_format_1(roots: Sequence[Node | None]) -> bool:
    return not any(isinstance(root, Mapping) and _is_compose_document(root) for root in roots)


def _is_compose_document(root: Mapping) -> bool:
    if "apiVersion" in root:
        return False
    services = root.get("services")
    if isinstance(services, Mapping):
        return all(_is_service(entry) for entry in services)
    is_ci_pipeline = "jobs" in root or "stages" in root
    if services is None and "include" in root and not is_ci_pipeline:
        return True
    sections = {key for key in root.entries if not key.startswith("x-")}
    lacks_services = services is None or (isinstance(services, Scalar) and services.is_null)
    return lacks_services and bool(sections) and sections <= _TOP_LEVEL


def _is_service(entry: MappingEntry) -> bool:
    if isinstance(entry.value, Mapping):
        return _NON_SERVICE_KEYS.isdisjoint(entry.value.entries)
    if isinstance(entry.value, Scalar):
        return entry.value.is_null
    return entry.key.text in _FORMAT_1_OPTIONS  # indented too little


def _from_format_1(root: Mapping) -> Mapping | None:
    """Wrap the top-level services of a format 1 file in a `services` section."""
    if not root.entries or "services" in root:
        return None
    if not all(_is_format_1_service(entry) for entry in root):
        return None
    return _document(root, Scalar(root.path, root.span, "services"), root.entries)


def _is_format_1_service(entry: MappingEntry) -> bool:
    options = entry.value
    if not isinstance(options, Mapping):
        return False
    can_start = any(key in options for key in _STARTED_BY)
    return can_start and options.entries.keys() <= _FORMAT_1_OPTIONS


def _from_ansible(roots: Sequence[Node | None]) -> Mapping | None:
    """Return a Compose document for the containers that Ansible tasks start, or None."""
    services: dict[str, MappingEntry] = {}
    for task in _ansible_mappings(roots):
        for module in _ANSIBLE_MODULES:
            options = task.mapping(module)
            if options and (service := _on_each_host(task_service(options))):
                # Tasks with the same container name are alternatives.
                services.setdefault(service.key.text, service)
    if not services:
        return None
    first_service = next(iter(services.values()))
    return _document(first_service.value, first_service.key, services)


def _on_each_host(service: MappingEntry | None) -> MappingEntry | None:
    """Give a service an unknown scale, because each host of the play runs one container."""
    if service is not None and isinstance(service.value, Mapping):
        scale = Scalar(service.key.path, service.key.span, "{{ ansible_play_hosts }}")
        service.value.entries["scale"] = MappingEntry(service.key, scale)
    return service


def _ansible_mappings(roots: Sequence[Node | None]) -> Iterator[Mapping]:
    """Yield the mappings at any depth of the documents that are lists, as plays and tasks are."""
    for root in reversed(roots):
        if isinstance(root, tree_node.Sequence):
            yield from (node for node in root.all() if isinstance(node, Mapping))


def _document(source: Node, heading: Scalar, services: dict[str, MappingEntry]) -> Mapping:
    """Return a Compose document at the location of `source`, with `heading` as its only key."""
    return _section(source, {"services": MappingEntry(heading, _section(source, services))})


def _section(source: Node, entries: dict[str, MappingEntry]) -> Mapping:
    section = Mapping(source.path, source.span)
    section.entries = entries
    return section


def _from_workflow(roots: Iterable[Node | None]) -> Mapping | None:
    """Return a Compose document for the first job with a Kafka service; jobs share no host.

    Source: docs.github.com, "Workflow syntax", jobs.<job_id>.services.
    """
    for root in filter(None, roots):
        for job in root.mapping("jobs") or ():
            services = _job_services(job.value)
            if any("kafka" in service.value.word("image") for service in services.values()):
                return _document(job.value, job.key, services)
    return None


def _job_services(job: Node) -> dict[str, MappingEntry]:
    is_container_job = job.entry("container") is not None
    services = {}
    for service in job.mapping("services") or ():
        if isinstance(service.value, Mapping):
            options = _workflow_service(service.value, is_container_job)
            services[service.key.text] = MappingEntry(service.key, options)
    return services


def _workflow_service(service: Mapping, is_container_job: bool) -> Mapping:
    """Translate a workflow service, dropping its unused ports if the job runs in a container."""
    options = {
        _WORKFLOW_OPTIONS[key]: entry
        for key, entry in service.entries.items()
        if key in _WORKFLOW_OPTIONS
    }
    if is_container_job:
        options.pop("ports", None)
    return _section(service, options)
