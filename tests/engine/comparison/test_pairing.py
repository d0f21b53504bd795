"""How `check --since` matches the clusters of the base revision with those of the head."""

from pathlib import Path

import pytest
from checked_changes import CheckChange
from directories import git
from invocation import Cli

MODULE = """\
variable "name" { default = "bus" }
resource "aws_msk_cluster" "this" {
  cluster_name           = var.name
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 2
}
"""
PROVIDER = 'provider "aws" { region = "eu-west-1" }\n'
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 10Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 1Gi}}
"""
NAMESPACE = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n"
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: [/srv/kafka:/tmp/kraft-combined-logs]
"""
APPLICATION = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: bus}
spec:
  source: {repoURL: "https://git.example.com/shop.git", path: chart}
"""
CHART = {"chart/Chart.yaml": "name: bus\nversion: 1.0.0\n", "chart/templates/kafka.yaml": KAFKA}


def call(name: str, label: str = "") -> str:
    return f'module "{label or name}" {{\n  source = "../modules/msk"\n  name = "{name}"\n}}\n'


def topics(cluster_id: str, *names: str) -> str:
    default = f'default = "{cluster_id}"' if cluster_id else ""
    blocks = [
        f'resource "confluent_kafka_topic" "{name}" {{\n  topic_name = "{name}"\n'
        "  kafka_cluster { id = var.cluster }\n}\n"
        for name in names
    ]
    return "".join([f'provider "confluent" {{}}\nvariable "cluster" {{ {default} }}\n', *blocks])


def kustomized(directory: str) -> dict[str, str]:
    return {
        f"{directory}/kafka.yaml": KAFKA,
        f"{directory}/kustomization.yaml": "resources: [kafka.yaml]",
        "prod/namespace.yaml": NAMESPACE,
        "prod/kustomization.yaml": f"resources: [namespace.yaml, ../{directory}]",
    }


WITHOUT_KAFKA = {"prod/kustomization.yaml": "resources: [namespace.yaml]"}
REMOVALS = {
    "module call": (
        {"modules/msk/main.tf": MODULE, "prod/main.tf": PROVIDER + call("bus")},
        {"prod/main.tf": PROVIDER},
    ),
    "root of a module with a provider": (
        {"modules/msk/main.tf": PROVIDER + MODULE, "prod/main.tf": call("bus")},
        {"prod/main.tf": ""},
    ),
    "Terragrunt unit": (
        {
            "modules/msk/main.tf": MODULE,
            "prod/terragrunt.hcl": 'terraform { source = "../modules/msk" }',
        },
        {"prod/terragrunt.hcl": ""},
    ),
    "variable file": (
        {
            "main.tf": PROVIDER + MODULE.replace('default = "bus"', ""),
            "prod.tfvars": 'name = "bus"',
        },
        {"prod.tfvars": ""},
    ),
    "overlay of a manifest": (
        {
            "shared/kafka.yaml": KAFKA,
            "prod/kustomization.yaml": "resources: [../shared/kafka.yaml]",
        },
        {"prod/kustomization.yaml": ""},
    ),
    "base": (kustomized("base"), WITHOUT_KAFKA),
    "base with any name": (kustomized("messaging"), WITHOUT_KAFKA),
    "manifest": (
        {
            "prod/kafka.yaml": KAFKA,
            "prod/namespace.yaml": NAMESPACE,
            "prod/kustomization.yaml": "resources: [namespace.yaml, kafka.yaml]",
        },
        WITHOUT_KAFKA,
    ),
    "manifest in a subdirectory": (
        {
            "prod/bus/kafka.yaml": KAFKA,
            "prod/namespace.yaml": NAMESPACE,
            "prod/kustomization.yaml": "resources: [namespace.yaml, bus/kafka.yaml]",
        },
        WITHOUT_KAFKA,
    ),
    "release of a chart": ({**CHART, "apps/bus.yaml": APPLICATION}, {"apps/bus.yaml": ""}),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", REMOVALS)
def test_cluster_is_removed_although_its_files_stay(check_change: CheckChange, name: str) -> None:
    result = check_change(*REMOVALS[name])
    assert (result.status, result.new_rules) == (1, {"cluster-removed"})
    assert "new cluster" not in result.comment


@pytest.mark.slow
@pytest.mark.parametrize("name", REMOVALS)
def test_one_trailer_accepts_the_removal(check_change: CheckChange, name: str) -> None:
    assert check_change(*REMOVALS[name], accept="deletes-data cluster bus").status == 0


def test_first_call_of_a_module_adds_a_cluster(check_change: CheckChange) -> None:
    result = check_change(
        {"modules/msk/main.tf": MODULE}, {"prod/main.tf": PROVIDER + call("orders")}
    )
    assert "broker-count-below-three" in result.new_rules
    assert not result.effects
    assert "no longer found" not in result.comment


TOPIC = 'resource "kafka_topic" "NAME" {\n  name = "NAME"\n  partitions = 3\n}\n'
KAFKA_PROVIDER = 'provider "kafka" { bootstrap_servers = ["kafka.example.com:9093"] }\n'
TOPICS = TOPIC.replace("NAME", "orders") + TOPIC.replace("NAME", "refunds")


@pytest.mark.slow
@pytest.mark.parametrize("caller", ["bus/examples/basic", "prod"])
@pytest.mark.parametrize(
    ("module", "provider", "var_files"),
    [
        (TOPICS, KAFKA_PROVIDER, {}),
        (MODULE, PROVIDER, {}),
        (MODULE, PROVIDER, {"bus/prod.tfvars": 'name = "orders"'}),
    ],
    ids=["topics", "cluster", "variable file"],
)
def test_moving_the_provider_to_a_caller_removes_nothing(
    check_change: CheckChange, caller: str, module: str, provider: str, var_files: dict[str, str]
) -> None:
    source = "../bus" if caller == "prod" else "../.."
    base = {
        "bus/main.tf": module,
        "bus/provider.tf": provider,
        f"{caller}/main.tf": f'module "bus" {{ source = "{source}" }}\n',
    }
    result = check_change(
        base | var_files, {"bus/provider.tf": "", f"{caller}/provider.tf": provider}
    )
    assert (result.status, result.effects) == (0, [])


def test_moving_the_provider_does_not_hide_a_deleted_topic(check_change: CheckChange) -> None:
    call = 'module "bus" { source = "../.." }\n'
    base = {"bus/main.tf": KAFKA_PROVIDER + TOPICS, "bus/examples/basic/main.tf": call}
    head = {
        "bus/main.tf": TOPIC.replace("NAME", "orders"),
        "bus/examples/basic/main.tf": KAFKA_PROVIDER + call,
    }
    result = check_change(base, head)
    assert result.status == 1
    assert "refunds" in result.comment


GITOPS = {
    "Flux": (
        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n"
        "metadata: {name: bus}\nspec: {path: ./messaging}\n"
    ),
    "Argo CD": APPLICATION.replace("path: chart", "path: messaging"),
}


@pytest.mark.slow
@pytest.mark.parametrize("tool", GITOPS)
def test_base_that_is_applied_directly_stays_deployed(check_change: CheckChange, tool: str) -> None:
    head = {**WITHOUT_KAFKA, "apps/bus.yaml": GITOPS[tool]}
    assert check_change(kustomized("messaging"), head).status == 0


@pytest.mark.slow
@pytest.mark.parametrize("tool", GITOPS)
@pytest.mark.parametrize("deleted", [{}, {"prod/bus.yaml": ""}], ids=["unlisted", "deleted"])
def test_losing_its_application_makes_the_check_incomplete(
    check_change: CheckChange, tool: str, deleted: dict[str, str]
) -> None:
    base = {
        **kustomized("messaging"),
        "prod/bus.yaml": GITOPS[tool],
        "prod/kustomization.yaml": "resources: [namespace.yaml, bus.yaml]",
    }
    result = check_change(base, WITHOUT_KAFKA | deleted)
    assert result.status == 3
    assert "no longer apply it" in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(("name", "rules"), [("bus", set()), ("events", {"resource-replaced"})])
def test_first_variable_file_keeps_the_cluster(
    check_change: CheckChange, name: str, rules: set[str]
) -> None:
    assert check_change({"main.tf": MODULE}, {"prod.tfvars": f'name = "{name}"'}).new_rules == rules


@pytest.mark.slow
@pytest.mark.parametrize(("other", "name"), [("dev", "orders"), ("prod-us", "billing")])
def test_cluster_of_another_root_does_not_replace_it(
    check_change: CheckChange, other: str, name: str
) -> None:
    base = {
        "modules/msk/main.tf": MODULE,
        "prod/main.tf": PROVIDER + call("orders", "kafka"),
        f"{other}/main.tf": PROVIDER,
    }
    head = {"prod/main.tf": PROVIDER, f"{other}/main.tf": PROVIDER + call(name, "kafka")}
    assert "cluster-removed" in check_change(base, head).new_rules


def test_moved_block_and_renamed_directory_keep_the_cluster(check_change: CheckChange) -> None:
    base = {"modules/msk/main.tf": MODULE, "prod/main.tf": PROVIDER + call("orders")}
    head = {
        "prod/main.tf": "",
        "production/main.tf": PROVIDER + call("orders", "kafka"),
        "production/moved.tf": "moved {\n  from = module.orders\n  to = module.kafka\n}\n",
    }
    result = check_change(base, head)
    assert (result.status, result.effects) == (0, [])


@pytest.mark.slow
@pytest.mark.parametrize(("before", "after"), [("", "lkc-7q2x"), ("lkc-7q2x", "")])
@pytest.mark.parametrize("deleted", [(), ("returns",)])
def test_stacks_that_one_revision_joins_are_compared_one_by_one(
    check_change: CheckChange, before: str, after: str, deleted: tuple[str, ...]
) -> None:
    base = {
        "sales/main.tf": topics("lkc-7q2x", "orders"),
        "stock/main.tf": topics(before, "items", *deleted),
    }
    result = check_change(base, {"stock/main.tf": topics(after, "items")})
    assert result.effects == [("deletes-data", f"topic {name}") for name in deleted]
    assert result.status == len(deleted)


@pytest.mark.slow
@pytest.mark.parametrize(("before", "after"), [("bus", "elsewhere"), ("elsewhere", "bus")])
def test_dependency_that_one_revision_resolves_changes_nothing(
    check_change: CheckChange, before: str, after: str
) -> None:
    unit = """\
terraform { source = "../../modules/topics" }
dependency "kafka" { config_path = "../UNIT" }
inputs = { servers = dependency.kafka.outputs.servers }
"""
    module = """\
variable "servers" {}
provider "kafka" { bootstrap_servers = var.servers }
resource "kafka_topic" "orders" {
  name               = "orders"
  partitions         = 3
  replication_factor = 1
}
"""
    base = {
        "modules/msk/main.tf": MODULE,
        "modules/topics/main.tf": module,
        "prod/bus/terragrunt.hcl": 'terraform { source = "../../modules/msk" }',
        "prod/topics/terragrunt.hcl": unit.replace("UNIT", before),
    }
    result = check_change(base, {"prod/topics/terragrunt.hcl": unit.replace("UNIT", after)})
    assert (result.status, result.effects) == (0, []), result.comment


def test_stack_that_moves_to_another_cluster_loses_its_topics(check_change: CheckChange) -> None:
    base = {
        "sales/main.tf": topics("lkc-7q2x", "orders"),
        "stock/main.tf": topics("lkc-7q2x", "items"),
    }
    result = check_change(base, {"stock/main.tf": topics("lkc-9z4k", "items")})
    assert result.effects == [("deletes-data", "topic items")]


def test_added_calls_of_a_module_get_their_own_messages_and_entries(
    check_change: CheckChange,
) -> None:
    base = {"modules/msk/main.tf": MODULE, "prod/main.tf": call("audit")}
    comment = check_change(
        base, {"prod/main.tf": call("audit") + call("orders") + call("stock")}
    ).comment
    assert "audit" not in comment
    for name in ("orders", "stock"):
        assert f'rule: broker-count-below-three, subject: "cluster {name}"' in comment


@pytest.mark.slow
def test_compose_keeps_the_assumption_of_the_base(check_change: CheckChange) -> None:
    head = {"prod/kafka.yaml": KAFKA, "compose.yml": COMPOSE.replace("/srv/kafka", "/srv/new")}
    result = check_change({"compose.yml": COMPOSE}, head)
    assert "data-left-behind" in result.new_rules
    assert "After the merge it will be assumed to be for development" in result.comment


@pytest.mark.slow
def test_removing_production_does_not_renew_the_findings_of_compose(
    check_change: CheckChange,
) -> None:
    result = check_change(
        {"prod/kafka.yaml": KAFKA, "compose.yml": COMPOSE}, {"prod/kafka.yaml": ""}
    )
    assert result.new_rules == {"cluster-removed"}


@pytest.mark.slow
@pytest.mark.parametrize("cluster", [{"kafka.yaml": KAFKA}, CHART], ids=["manifest", "chart"])
@pytest.mark.parametrize(("release", "status"), [("0.45.1", 0), ("0.46.0", 1)])
def test_operator_upgrade_affects_the_cluster(
    check_change: CheckChange, cluster: dict[str, str], release: str, status: int
) -> None:
    operator = APPLICATION.replace(
        "path: chart", "chart: strimzi-kafka-operator, targetRevision: 0.45.0"
    )
    head = {"apps/strimzi.yaml": operator.replace("0.45.0", release)}
    result = check_change({**cluster, "apps/strimzi.yaml": operator}, head)
    assert result.status == status
    assert [effect for effect, _ in result.effects] == ["refused" if status else "restarts"]


def test_missing_file_of_the_base_makes_the_check_incomplete(
    cli: Cli, check_change: CheckChange
) -> None:
    base = {
        "prod/kafka.yaml": KAFKA,
        "dev/kafka.yaml": KAFKA,
        "settings.yaml": "stage: 1",
    }
    check_change(
        base, {"prod/kafka.yaml": "", "settings.yaml": "stage: 2"}, accept="incomplete check"
    )
    blob = git("rev-parse", "HEAD~2:settings.yaml")
    Path(".git/objects", blob[:2], blob[2:]).unlink()

    result = cli("check", "--since", "HEAD~2", "--select=changes", "--format=markdown")
    assert result.status == 3
    assert "partial clone" in result.stdout
