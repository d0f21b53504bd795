"""kafkalint reports a pull request's production edits as unchecked if their effect is unknown."""

from collections.abc import Mapping

import pytest
from checked_changes import ChangeResult, CheckChange

COMPOSE = """\
services:
  kafka:
    image: bitnamilegacy/kafka:4.0.0
    cap_drop: [NET_RAW, MKNOD]
    volumes: [data:/bitnami/kafka]
    environment:
      KAFKA_CFG_NODE_ID: 1
      KAFKA_CFG_PROCESS_ROLES: broker,controller
      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_CFG_LOG_DIRS: /bitnami/kafka/a,/bitnami/kafka/b
      KAFKA_CFG_NUM_IO_THREADS: 8
      KAFKA_CLIENT_USERS: shop,till
volumes: {data: {}}
"""
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus, namespace: streams, labels: {team: a}}
spec:
  kafka:
    replicas: 3
    listeners:
      - name: tls
        port: 9093
        type: internal
        tls: true
        networkPolicyPeers:
          - podSelector: {}
        authentication: {type: tls}
        configuration: {brokers: [{broker: 0, advertisedHost: a.example.com}]}
    storage: {type: persistent-claim, size: 10Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 1Gi}}
  clientsCa: {generateCertificateAuthority: true}
  entityOperator: {topicOperator: {}, userOperator: {}}
"""
RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: bus, namespace: streams}
spec:
  chart:
    spec: {chart: kafka, version: 32.4.2, sourceRef: {kind: HelmRepository, name: bitnami}}
  values:
    networkPolicy: {allowExternal: true}
    sasl: {client: {users: [shop, till]}}
    controller: {resourcesPreset: large}
"""
APPLICATION = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: bus}\n"
POLICY = "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: deny}\n"
NAMESPACE = "apiVersion: v1\nkind: Namespace\nmetadata: {name: streams}\n"
TOPIC = """\
resource "kafka_topic" "orders" {
  name               = "orders"
  partitions         = 6
  replication_factor = 3
  config             = {}
}
"""


def unchecked(result: ChangeResult) -> str:
    """Return the description of the edits with an unknown effect, such as "changing log.dirs"."""
    messages = [str(item["message"]) for item in result.changes if item["effect"] == "unchecked"]
    edits = "".join(messages).removeprefix("Review this: kafkalint cannot tell what ")
    return edits.removesuffix(" does.").replace("`", "")


def overlay(*resources: str) -> dict[str, str]:
    return {"bus/kustomization.yaml": f"resources: [{', '.join(resources)}]\n"}


def flux(name: str, path: str = "bus", options: str = "prune: true") -> str:
    return (
        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n"
        f"metadata: {{name: {name}}}\nspec: {{path: ./{path}, {options}}}\n"
    )


class TestKeys:
    FILES: Mapping[str, str] = {"compose": COMPOSE, "kafka": KAFKA, "release": RELEASE}

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("file", "old", "new", "names"),
        [
            ("compose", "a,/bitnami/kafka/b", "b,/bitnami/kafka/a", "changing log.dirs"),
            ("compose", "shop,till", "shop", "changing KAFKA_CLIENT_USERS"),
            ("compose", "MKNOD", "ALL", "changing cap_drop"),
            ("compose", "NET_RAW, MKNOD", "MKNOD, NET_RAW", ""),
            ("compose", "THREADS: 8", "THREADS: 16", ""),
            ("compose", "broker,controller", "broker, controller", ""),
            ("kafka", "10Gi}", "10Gi, deleteClaim: true}", "adding storage.deleteClaim"),
            (
                "kafka",
                "ty: true",
                "ty: false",
                "changing clientsCa.generateCertificateAuthority (Kafka bus)",
            ),
            ("kafka", ", userOperator: {}", "", "removing entityOperator.userOperator (Kafka bus)"),
            ("kafka", "10Gi}", "10Gi, deleteClaim: false}", ""),
            (
                "kafka",
                "podSelector: {}",
                "podSelector: null",
                "removing listeners.networkPolicyPeers.podSelector",
            ),
            ("release", "shop, till", "till, shop", "changing sasl.client.users"),
            ("kafka", "team: a", "team: b", ""),
            ("release", "true", "false", "changing networkPolicy.allowExternal"),
            ("release", "32.4.2", "32.4.3", ""),
            ("release", "large", "xlarge", ""),
        ],
    )
    def test_edit(
        self, check_change: CheckChange, file: str, old: str, new: str, names: str
    ) -> None:
        path = f"prod/{file}.yaml"
        result = check_change({path: self.FILES[file]}, {path: self.FILES[file].replace(old, new)})
        assert unchecked(result) == names
        assert ("passed, no known harm found" in result.comment) is (not names)

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("file", "old", "new", "is_unchecked"),
        [
            ("kafka", "requests: {memory: 8Gi}", "requests: {memory: 4096Mi}", True),
            ("kafka", "requests: {memory: 8Gi}", "requests: {memory: 6Gi}", True),
            ("kafka", "requests: {memory: 8Gi}", "requests: {memory: 80Gi}", False),
            ("kafka", "requests: {memory: 8Gi}", "requests: {memory: 8Ti}", True),
            ("kafka", "requests: {cpu: 2}", "requests: {cpu: 500m}", True),
            ("kafka", "requests: {cpu: 2}", "", True),
            ("kafka", "limits: {cpu: 2}", "", True),
            ("kafka", "limits: {cpu: 2}", "requests: {cpu: 2}", False),
            ("kafka", "", "requests: {cpu: 2}", False),
            ("kafka", "limits: {cpu: 4}", "limits: {cpu: 4}, requests: {cpu: 1}", True),
            ("compose", "mem_limit: 8g", "deploy: {resources: {limits: {memory: 2g}}}", True),
            ("compose", "cpus: 2", "deploy: {resources: {limits: {cpus: '2'}}}", False),
            ("release", ", pdb: {maxUnavailable: 1}", ", pdb: {maxUnavailable: 3}", True),
            ("compose", "mem_limit: 8g", "mem_limit: 4096m", True),
            ("compose", "mem_limit: 8g", "mem_limit: 9216m", False),
            ("compose", "mem_limit: 8g", "", True),
            ("release", "", ", pdb: {create: false}", True),
            ("release", ", pdb: {create: false}", ", pdb: {create: true}", False),
        ],
    )
    def test_only_a_raised_amount_is_safe(
        self, check_change: CheckChange, file: str, old: str, new: str, is_unchecked: bool
    ) -> None:
        template = {
            "kafka": KAFKA,
            "compose": COMPOSE.replace("    cap_drop", "    §\n    cap_drop"),
            "release": RELEASE.replace("large}", "large§}"),
        }[file].replace("    listeners:", "    resources: {§}\n    listeners:")
        path = f"prod/{file}.yaml"

        result = check_change(
            {path: template.replace("§", old)}, {path: template.replace("§", new)}
        )

        assert bool(unchecked(result)) is is_unchecked

    def test_added_broker_may_get_its_own_address(self, check_change: CheckChange) -> None:
        larger = KAFKA.replace("replicas: 3\n", "replicas: 4\n")
        larger = larger.replace("}]", "}, {broker: 3, advertisedHost: d.example.com}]")
        assert not unchecked(check_change({"kafka.yaml": KAFKA}, {"kafka.yaml": larger}))

    def test_list_is_bounded(self, check_change: CheckChange) -> None:
        options = "    sysctls: {a: 1, b: 1, c: 1, d: 1, e: 1, f: 1, g: 1}\n    cap_drop"
        edited = COMPOSE.replace("    cap_drop", options)
        result = check_change({"prod/compose.yaml": COMPOSE}, {"prod/compose.yaml": edited})
        assert unchecked(result).endswith("sysctls.e and editing 2 more")

    def test_comment_has_the_line_and_a_shared_prefix_once(self, check_change: CheckChange) -> None:
        term = "{topologyKey: zone, labelSelector: {matchLabels: {app: bus}}}"
        affinity = f"    template: {{pod: {{affinity: {{podAntiAffinity: {term}}}}}}}\n"
        edited = KAFKA.replace("    listeners:", f"{affinity}    listeners:")

        result = check_change({"kafka.yaml": KAFKA}, {"kafka.yaml": edited})

        keys = "{labelSelector.matchLabels.app, topologyKey}"
        assert unchecked(result) == f"adding template.pod.affinity.podAntiAffinity.{keys}"
        assert "kafka.yaml:7" in result.comment.replace("<!-- -->", "")

    def test_only_production_is_compared(self, check_change: CheckChange) -> None:
        path = "staging/compose.yaml"
        assert not unchecked(check_change({path: COMPOSE}, {path: COMPOSE.replace("MKNOD", "ALL")}))

    def test_certain_harm_replaces_the_list(self, check_change: CheckChange) -> None:
        result = check_change({"kafka.yaml": KAFKA}, {"kafka.yaml": KAFKA.replace("9093", "9094")})
        assert (result.status, unchecked(result)) == (1, "")

    def test_list_does_not_lift_the_guard_on_incompleteness(
        self, check_change: CheckChange
    ) -> None:
        edited = COMPOSE.replace("    cap_drop", "    volume_driver: other\n    cap_drop")
        result = check_change({"prod/compose.yaml": COMPOSE}, {"prod/compose.yaml": edited})
        assert (result.status, unchecked(result)) == (3, "adding volume_driver")


@pytest.mark.parametrize("cluster", [KAFKA, RELEASE], ids=["strimzi", "helm"])
class TestObjects:
    @pytest.mark.slow
    def test_existing_file_joins_the_overlay(self, check_change: CheckChange, cluster: str) -> None:
        base = {"bus/kafka.yaml": cluster, "bus/deny.yaml": POLICY} | overlay("kafka.yaml")
        assert (
            unchecked(check_change(base, overlay("kafka.yaml", "deny.yaml")))
            == "adding NetworkPolicy deny"
        )

    @pytest.mark.slow
    def test_object_joins_an_applied_directory(
        self, check_change: CheckChange, cluster: str
    ) -> None:
        base = {"bus/kafka.yaml": cluster, "flux/bus.yaml": flux("bus")}
        assert (
            unchecked(check_change(base, {"bus/deny.yaml": POLICY})) == "adding NetworkPolicy deny"
        )

    @pytest.mark.slow
    def test_object_of_another_namespace_is_unrelated(
        self, check_change: CheckChange, cluster: str
    ) -> None:
        base = {"bus/kafka.yaml": cluster, "flux/bus.yaml": flux("bus")}
        policy = POLICY.replace("deny", "deny, namespace: web")
        assert not check_change(base, {"bus/deny.yaml": policy}).effects

    @pytest.mark.slow
    def test_object_moves_to_another_file(self, check_change: CheckChange, cluster: str) -> None:
        base = {"bus/kafka.yaml": f"{cluster}---\n{POLICY}"}
        assert not check_change(base, {"bus/kafka.yaml": cluster, "bus/deny.yaml": POLICY}).effects

    @pytest.mark.slow
    def test_directory_becomes_an_overlay(self, check_change: CheckChange, cluster: str) -> None:
        base = {"bus/kafka.yaml": cluster, "bus/deny.yaml": POLICY}
        assert not check_change(base, overlay("kafka.yaml", "deny.yaml")).effects


def test_object_joins_a_chart(check_change: CheckChange) -> None:
    chart = {"bus/Chart.yaml": "name: bus\nversion: 1.0.0\n", "bus/templates/kafka.yaml": KAFKA}
    assert (
        unchecked(check_change(chart, {"bus/templates/deny.yaml": POLICY}))
        == "adding NetworkPolicy deny"
    )


@pytest.mark.parametrize("cluster", [KAFKA, RELEASE], ids=["strimzi", "helm"])
class TestPruning:
    def effects(self, result: ChangeResult) -> list[str]:
        assert result.status == 0
        return [effect for effect, _ in result.effects]

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("options", "effect"),
        [
            ("prune: true", "deletes-data"),
            ("prune: false", "unchecked"),
            ("prune: true, deletionPolicy: Orphan", "unchecked"),
        ],
    )
    def test_renamed_owner(
        self, check_change: CheckChange, cluster: str, options: str, effect: str
    ) -> None:
        base = {"bus/kafka.yaml": cluster, "flux/bus.yaml": flux("bus", options=options)}
        head = {"flux/bus.yaml": flux("events", options=options)}
        assert self.effects(check_change(base | overlay("kafka.yaml"), head))[0] == effect

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("old", "new", "effect"),
        [
            ("bus, namespace: flux-system", "bus, namespace: streams", "deletes-data"),
            ("bus, namespace: flux-system", "bus", "unchecked"),
            ("bus", "bus, namespace: streams", "unchecked"),
        ],
    )
    def test_owner_changes_its_namespace(
        self, check_change: CheckChange, cluster: str, old: str, new: str, effect: str
    ) -> None:
        base = {"bus/kafka.yaml": cluster, "flux/bus.yaml": flux(old)}
        assert self.effects(check_change(base, {"flux/bus.yaml": flux(new)}))[0] == effect

    @pytest.mark.slow
    def test_renamed_owner_of_the_owner(self, check_change: CheckChange, cluster: str) -> None:
        base = {"bus/kafka.yaml": cluster, "apps/bus.yaml": flux("bus")}
        base["flux/apps.yaml"] = flux("apps", "apps")
        assert "deletes-data" in self.effects(
            check_change(base, {"flux/apps.yaml": flux("all", "apps")})
        )

    @pytest.mark.slow
    def test_namespace_beside_the_owner_leaves(
        self, check_change: CheckChange, cluster: str
    ) -> None:
        base = {"bus/kafka.yaml": cluster, "flux/bus.yaml": flux("bus"), "flux/ns.yaml": NAMESPACE}
        assert self.effects(check_change(base, {"flux/ns.yaml": ""})) == ["deletes-data"]

    @pytest.mark.slow
    def test_owner_moves_to_another_file(self, check_change: CheckChange, cluster: str) -> None:
        base = {"bus/kafka.yaml": cluster, "flux/bus.yaml": flux("bus")}
        assert not check_change(
            base, {"flux/bus.yaml": "", "flux/events.yaml": flux("bus")}
        ).effects

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("labels", "effect"),
        [("", "deletes-data"), ("kustomize.toolkit.fluxcd.io/prune: disabled", "unchecked")],
    )
    def test_namespace_leaves(
        self, check_change: CheckChange, cluster: str, labels: str, effect: str
    ) -> None:
        base = {"bus/kafka.yaml": cluster, "flux/bus.yaml": flux("bus")}
        base["bus/ns.yaml"] = NAMESPACE.replace("streams", f"streams, labels: {{{labels}}}")
        result = check_change(base | overlay("ns.yaml", "kafka.yaml"), overlay("kafka.yaml"))
        assert self.effects(result) == [effect]

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("automated", "option", "effect"),
        [
            ("prune: true", "PruneLast=true", "deletes-data"),
            ("prune: true", "Prune=false", "unchecked"),
            ("prune: true, enabled: false", "PruneLast=true", "unchecked"),
            ("selfHeal: true", "PruneLast=true", "unchecked"),
        ],
    )
    def test_namespace_leaves_an_application(
        self, check_change: CheckChange, cluster: str, automated: str, option: str, effect: str
    ) -> None:
        spec = f"source: {{repoURL: git, path: bus}}, syncPolicy: {{automated: {{{automated}}}}}"
        annotations = f"annotations: {{argocd.argoproj.io/sync-options: {option}}}"
        base = {"bus/kafka.yaml": cluster, "apps/bus.yaml": f"{APPLICATION}spec: {{{spec}}}\n"}
        base["bus/ns.yaml"] = NAMESPACE.replace("streams", f"streams, {annotations}")

        assert self.effects(check_change(base, {"bus/ns.yaml": ""})) == [effect]

    @pytest.mark.slow
    @pytest.mark.parametrize(("site", "effects"), [("east", ["deletes-data"]), ("west", [])])
    def test_namespace_of_another_kustomization(
        self, check_change: CheckChange, cluster: str, site: str, effects: list[str]
    ) -> None:
        base = {"bus/kafka.yaml": cluster, "east/bus.yaml": flux("bus")}
        base |= {"tenants/all.yaml": NAMESPACE, f"{site}/tenants.yaml": flux("tenants", "tenants")}
        head = {"tenants/all.yaml": NAMESPACE.replace("streams", "web")}
        assert self.effects(check_change(base, head)) == effects


class TestStacks:
    ROUTE = 'resource "aws_route" "peer" {}\n'

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("successor", "names"),
        [
            ("", "removing aws_route.peer"),
            (ROUTE.replace("{}", '{ for_each = toset(["a"]) }'), "removing aws_route.peer"),
            (ROUTE.replace("{}", "{ count = 1 }"), ""),
            (
                'resource "aws_route" "b" {}\nmoved {\nfrom = aws_route.peer\nto = aws_route.b\n}',
                "",
            ),
        ],
        ids=["removed", "keyed", "counted", "moved"],
    )
    def test_resource_leaves(self, check_change: CheckChange, successor: str, names: str) -> None:
        base = {"main.tf": TOPIC + self.ROUTE + 'data "aws_region" "here" {}\n'}
        assert unchecked(check_change(base, {"main.tf": TOPIC + successor})) == names

    @pytest.mark.slow
    @pytest.mark.parametrize(
        "expression",
        [
            'yamldecode(file("${path.module}/sites/${terraform.workspace}.yaml"))',
            'yamldecode(templatefile(format("sites/%s.yaml", terraform.workspace), {}))',
            '{for name in fileset(".", "sites/[^_]*.yaml") : name => file(name)}',
        ],
    )
    def test_file_with_a_computed_path(self, check_change: CheckChange, expression: str) -> None:
        paths = ["infra/sites/east.yaml", "owners.yaml"]
        base = {"infra/main.tf": TOPIC.replace("{}", expression)} | dict.fromkeys(paths, "a: 1\n")
        assert (
            unchecked(check_change(base, dict.fromkeys(paths, "a: 2\n")))
            == "changing infra/sites/east.yaml"
        )


@pytest.mark.slow
@pytest.mark.parametrize(("remaining", "is_warning"), [("tls", False), ("scram-sha-512", True)])
def test_warning_if_no_user_can_authenticate(
    check_change: CheckChange, remaining: str, is_warning: bool
) -> None:
    def user(name: str, method: str) -> str:
        return (
            "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaUser\n"
            f"metadata: {{name: {name}, namespace: streams, labels: {{strimzi.io/cluster: bus}}}}\n"
            f"spec: {{authentication: {{type: {method}}}}}\n"
        )

    users = {"shop.yaml": user("shop", "tls"), "till.yaml": user("till", remaining)}
    result = check_change({"kafka.yaml": KAFKA} | users, {"shop.yaml": ""})
    assert (result.status, result.comment.startswith("### ⚠️")) == (0, is_warning)


OPERATOR = "strimzi-kafka-operator"
VALUES = "{watchAnyNamespace: true, logLevel: INFO}"
OPERATOR_RELEASES = {
    "flux": {
        "operator/release.yaml": "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n"
        "metadata: {name: operator}\n"
        f"spec: {{chart: {{spec: {{chart: {OPERATOR}, version: 0.45.0}}}}, values: {VALUES}}}\n"
    },
    "argo": {
        "operator/app.yaml": f"{APPLICATION}spec:\n  source:\n    chart: {OPERATOR}\n"
        f"    targetRevision: 0.45.0\n    helm: {{values: '{VALUES}'}}\n"
    },
    "kustomize": {
        "operator/kustomization.yaml": "helmCharts:\n"
        f"  - {{name: {OPERATOR}, version: 0.45.0, valuesFile: values.yaml}}\n",
        "operator/values.yaml": VALUES,
    },
    "dependency": {
        "operator/Chart.yaml": f"name: operator\ndependencies: [{{name: {OPERATOR}}}]\n",
        "operator/values.yaml": f"{OPERATOR}: {VALUES}\n",
    },
    "terraform": {
        "operator/main.tf": f'resource "helm_release" "operator" {{\n  chart = "{OPERATOR}"\n'
        '  version = "0.45.0"\n  values = [file("values.yaml")]\n}\n',
        "operator/values.yaml": VALUES,
    },
}


@pytest.mark.slow
@pytest.mark.parametrize("files", OPERATOR_RELEASES.values(), ids=OPERATOR_RELEASES)
def test_values_of_the_operator_are_compared(
    check_change: CheckChange, files: dict[str, str]
) -> None:
    edited = "{watchAnyNamespace: false, logLevel: WARN}"
    head = {path: text.replace(VALUES, edited) for path, text in files.items()}

    result = check_change({"bus/kafka.yaml": KAFKA, **files}, head)

    assert unchecked(result) == f"changing watchAnyNamespace ({OPERATOR})"


SECURITY_GROUP = """\
resource "aws_msk_cluster" "bus" {
  broker_node_group_info {
    security_groups = [aws_security_group.bus.id]
  }
}
resource "aws_security_group" "bus" {}
resource "aws_security_group" "web" {}
resource "aws_vpc_security_group_ingress_rule" "apps" {
  security_group_id = aws_security_group.bus.id
  description       = "Applications"
  cidr_ipv4         = "10.1.0.0/16"
}
resource "aws_vpc_security_group_ingress_rule" "office" {
  security_group_id = aws_security_group.web.id
  cidr_ipv4         = "10.2.0.0/16"
}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "edits"),
    [
        ("10.1.", "10.3.", "changing aws_vpc_security_group_ingress_rule.apps.cidr_ipv4"),
        (
            "web.id",
            "bus.id",
            "changing aws_vpc_security_group_ingress_rule.office.security_group_id",
        ),
        (
            "= aws_security_group.bus",
            "= aws_security_group.web",
            "changing aws_vpc_security_group_ingress_rule.apps.security_group_id",
        ),
        ("10.2.", "10.3.", ""),
        ("Applications", "Clients", ""),
    ],
)
def test_rules_of_the_security_groups(
    check_change: CheckChange, old: str, new: str, edits: str
) -> None:
    result = check_change(
        {"main.tf": SECURITY_GROUP}, {"main.tf": SECURITY_GROUP.replace(old, new)}
    )

    assert unchecked(result) == edits


class TestUnknownInstances:
    TEAMS = "{ for team in data.terraform_remote_state.teams.outputs.all : team.name => team }"
    KEYS = f"""{TOPIC}
resource "confluent_api_key" "team" {{
  for_each = {TEAMS}
  owner {{ id = each.value.account }}
}}
"""

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("old", "new", "names"),
        [
            ("team.name =>", "team.id =>", "for_each"),
            ("value.account", "value.robot", "changing confluent_api_key.team.owner.id"),
            (TEAMS, 'toset(["a"])', "confluent_api_key.team"),
            (f"{TEAMS}\n  owner", "local.teams\n  owner", ""),
        ],
    )
    def test_edit_is_unchecked_unless_it_moves_an_expression(
        self, check_change: CheckChange, old: str, new: str, names: str
    ) -> None:
        edited = self.KEYS.replace(old, new) + f"locals {{ teams = {self.TEAMS} }}\n"

        result = check_change({"prod/main.tf": self.KEYS}, {"prod/main.tf": edited})

        assert names in unchecked(result)
        assert ("✅" in result.comment) is (not names)


@pytest.mark.slow
@pytest.mark.parametrize(("preset", "is_unchecked"), [("small", True), ("xlarge", False)])
def test_smaller_preset(check_change: CheckChange, preset: str, is_unchecked: bool) -> None:
    edited = RELEASE.replace("large}", f"{preset}}}")

    result = check_change({"prod/release.yaml": RELEASE}, {"prod/release.yaml": edited})

    assert bool(unchecked(result)) is is_unchecked


def test_setting_that_leaves_a_confluent_topic_is_reset(check_change: CheckChange) -> None:
    topic = (
        'resource "confluent_kafka_topic" "ledger" {\n  topic_name = "ledger"\n'
        '  config = { "cleanup.policy" = "compact", "min.insync.replicas" = "2" }\n}\n'
    )
    edited = topic.replace('"cleanup.policy" = "compact", ', "")

    result = check_change({"prod/main.tf": topic}, {"prod/main.tf": edited})

    assert [change["effect"] for change in result.changes] == ["deletes-data"]
