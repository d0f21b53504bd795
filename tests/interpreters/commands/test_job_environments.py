"""The names of a step and of its job show which environment a command deploys."""

import pytest
from deployed_examples import APPLY, CHART, INSTALL, STACK
from directories import Tree
from ready_clusters import unmet_requirements

pytestmark = pytest.mark.parametrize(
    ("files", "command"),
    [(CHART, f"{INSTALL} --set copies=1"), (STACK, f"{APPLY} -var copies=1")],
    ids=["helm", "terraform"],
)


def workflow(job: str, step: str, command: str) -> dict[str, str]:
    text = f"jobs:\n  {job}:\n    steps:\n      - name: {step}\n        run: {command}\n"
    return {".github/workflows/cd.yml": text}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("job", "step"),
    [
        ("production", "Validate"),
        ("staging", "Production"),
        ("ship", "Deploy staging and production"),
    ],
)
def test_production_wins_over_other_names(
    tree: Tree, files: dict[str, str], command: str, job: str, step: str
) -> None:
    tree(files | workflow(job, step, command))

    assert unmet_requirements().get("replication") == "not-met"


@pytest.mark.parametrize(("job", "step"), [("staging", "Ship"), ("ship", "Staging")])
def test_either_name_can_show_another_environment(
    tree: Tree, files: dict[str, str], command: str, job: str, step: str
) -> None:
    tree(files | workflow(job, step, command))

    assert unmet_requirements() == {}
