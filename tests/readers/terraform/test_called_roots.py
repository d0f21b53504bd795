"""A Terraform directory can be a root module although another module calls it."""

import pytest
from directories import Tree, commit
from invocation import Audit, Cli
from ready_clusters import example

BACKEND = 'terraform {\n  backend "s3" {}\n}\n'
CLOUD = 'terraform {\n  cloud {\n    organization = "shop"\n  }\n}\n'
PROVIDER = 'provider "aws" {\n  region = "eu-west-1"\n}\n'
CALL = 'module "kafka" {\n  source = "../.."\n}\n'


@pytest.mark.parametrize(
    ("settings", "caller", "is_root"),
    [
        (BACKEND, "test/fixture", True),
        (BACKEND, "regions/eu", True),
        (CLOUD, "regions/eu", True),
        (PROVIDER, "examples/basic", True),
        (PROVIDER, "envs/dev", False),
        ("", "test/fixture", False),
    ],
)
def test_called_directory_is_a_deployment_if_it_is_written_to_be_applied(
    audit: Audit, settings: str, caller: str, is_root: bool
) -> None:
    files = {**example("msk"), "settings.tf": settings, f"{caller}/main.tf": CALL}

    report = audit(files, select=("guide",))

    units = {cluster.unit.path for cluster in report.kafka_clusters if cluster.unit}
    assert units == ({".", caller} if is_root else {caller})


@pytest.mark.slow
@pytest.mark.parametrize("settings", [BACKEND, ""])
def test_calling_a_root_deletes_nothing(tree: Tree, cli: Cli, settings: str) -> None:
    tree({**example("msk"), "settings.tf": settings})
    base = commit()
    tree({"test/fixture/main.tf": CALL})
    commit()

    result = cli("check", "--since", base, "--format", "markdown")

    assert result.status == 0
    assert "delet" not in result.stdout
