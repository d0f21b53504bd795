"""Each rule's automatic fix resolves the rule's violating examples, and causes no new finding."""

import pytest
from directories import Tree

from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.fixes import rounds

from .deployments import EVERYTHING, Deployment, deployments

pytestmark = pytest.mark.conformance

DEPLOYMENTS = [*deployments(catalogue.built_in())]
assert DEPLOYMENTS


@pytest.mark.parametrize("deployment", DEPLOYMENTS, ids=lambda deployment: deployment.name)
def test_fix_resolves_the_example_without_new_findings(tree: Tree, deployment: Deployment) -> None:
    rule, example, files, _ = deployment
    tree(files)
    rule_findings = deployment.check({}, rule.id).active  # A pedantic rule runs only if selected.
    if not rule_findings:
        assert not deployment.is_as_written
        pytest.skip("the rule does not find it in this format")
    before = deployment.check({})

    fixed = rounds.fix(lambda contents: deployment.audit(contents, rule.id), EVERYTHING)

    is_staged = all(finding.fix_template.is_staged(finding.subjects) for finding in rule_findings)
    is_as_written = files.keys() == example.files.keys()
    # An example that needs a manual fix may become fixable when converted to another format.
    if is_staged or (example.by_hand and (is_as_written or not fixed.contents)):
        assert fixed.contents == {}
        return
    assert fixed.contents
    assert before.crashes == fixed.left.crashes == []
    assert [finding.message for finding in fixed.left.active] == []
    known = {f.name: f.severity for f in sorted(before.active, key=lambda f: f.severity)}
    after = deployment.check(fixed.contents).active
    new = [finding for finding in after if finding.severity > known.get(finding.name, 0)]
    assert [finding.message for finding in new if finding.severity > Severity.LOW] == []
    for path, content in fixed.contents.items():
        assert {*comments(content.decode())} <= {*comments(files[path])}
        assert (b"\r\n" in content) == ("\r\n" in files[path])


def comments(text: str) -> list[str]:
    """Return the text after the last "#" of each line that has one."""
    return [line.rpartition("#")[2] for line in text.splitlines() if "#" in line]
