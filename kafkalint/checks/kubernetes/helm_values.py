"""Checks of the values of a Helm chart."""

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import Origin
from kafkalint.model import DeclaredResource
from kafkalint.model.kubernetes.resources import HelmRelease


@check
def ignored(release: DeclaredResource) -> Problems:
    """Yield the values that the installed version of the chart does not read."""
    if not isinstance(release, HelmRelease):
        return
    for entry in release.outside:
        yield Problem("value-outside-chart", [entry.origin], entry.key.text, parent=release.key)
    for path, origin in release.ignored_client_auth.items():
        yield Problem("value-needs-sasl", [origin], path)
    fields = dict(release.values.entries())
    for key, field in release.values.get("externalAccess").entries():
        fields[f"externalAccess.{key}"] = field
    for key, field in fields.items():
        if not release.chart.ignores(key):
            continue
        children = {f"{key}.{name}": child for name, child in field.entries() if child.word}
        if replacement := release.chart.instead(key):
            yield Problem("value-moved", [field.place], key, replacement=replacement)
        elif version := release.chart.first_with(key):
            yield Problem("value-too-new", [field.place], key, version=version)
        elif any(map(release.chart.instead, children)):
            for path, child in children.items():
                yield _outdated(path, child.place, release.chart.instead(path))
        else:
            yield Problem("value-removed", [field.place], key)


def _outdated(key: str, origin: Origin, replacement: str) -> Problem:
    """Return the problem of one value in a section that the chart has dissolved."""
    if not replacement:
        return Problem("value-removed", [origin], key)
    code = "secret-moved" if replacement == "existingKraftSecret" else "value-moved"
    return Problem(code, [origin], key, replacement=replacement)
