"""The Kubernetes APIs that a chart can rely on in `.Capabilities.APIVersions.Has`."""

from collections.abc import Sequence

from kafkalint.core import memo
from kafkalint.core.regex import regex
from kafkalint.syntax.source_map import without_marks

_BUILTIN_GROUP = regex(
    r"[^.]*|(?:networking|storage|apiextensions|admissionregistration|scheduling|coordination"
    r"|discovery|authentication|(?:rbac\.)?authorization)\.k8s\.io"
)
_API_VERSION = regex(r"(?m)^apiVersion: *[\"']?([\w.-]+/\w+)")
_QUOTED_API = regex(r'"([\w.-]{1,253}/v\d\w{0,20}(?:/\w{1,63})?)"')
_GUARD = regex(r"(?i:apiVersions\.has)[^}]{0,500}")
"""A test for an API, either direct or through a helper such as that of Bitnami's library."""


class ApiVersions:
    """Answers a chart's questions about APIs, and learns which APIs its resources use.

    Each template is rendered with the certain APIs, and again with all possible ones.
    """

    def __init__(self, installed: frozenset[str] = frozenset()) -> None:
        """Assume the built-in APIs and those in `installed`, as "group/version"."""
        self._installed = installed
        self._requested: set[str] = set()
        self._used: set[str] = set()
        self._groups_with_fallback: set[str] = set()

    def is_certain(self, name: str) -> bool:
        """Return whether every Kubernetes cluster that runs the chart has an API."""
        api = _without_kind(name)
        return api in self._installed or _BUILTIN_GROUP.fullmatch(_group(api)) is not None

    def is_possible(self, name: str) -> bool:
        """Return whether a Kubernetes cluster may have an API."""
        api = _without_kind(name)
        if ".openshift.io" in api:  # OpenShift is a different platform: it assigns UIDs.
            return False
        if not self.is_certain(api):
            self._requested.add(api)
        return True

    def record(self, with_certain: str, with_possible: str) -> None:
        """Record the APIs of the resources in both renderings of a template."""
        used = _used_apis(with_possible)
        fallbacks = _used_apis(with_certain) - used
        self._used.update(used)
        self._groups_with_fallback.update(map(_group, fallbacks))

    def required(self) -> frozenset[str]:
        """Return the APIs that the chart both tests for and needs for its own resources."""
        guarded = self._requested & self._used
        return frozenset(api for api in guarded if _group(api) not in self._groups_with_fallback)


def guarded_apis(templates: Sequence[str]) -> tuple[str, ...]:
    """Return the custom APIs that templates test for, which `helm template` does not assume.

    Each keeps its kind, if the test has one, because Helm compares the whole text.
    """
    apis = ApiVersions()
    guards = (guard for template in templates for guard in _GUARD.findall(template))
    names = {name for guard in guards for name in _QUOTED_API.findall(guard)}
    custom = (name for name in names if not apis.is_certain(name))
    return tuple(sorted(filter(apis.is_possible, custom)))


@memo.per_audit
def _used_apis(marked: str) -> set[str]:
    return set(_API_VERSION.findall(without_marks(marked)))


def _without_kind(name: str) -> str:
    parts = without_marks(str(name)).split("/")
    return "/".join(parts[:2])


def _group(api: str) -> str:
    return api.partition("/")[0]
