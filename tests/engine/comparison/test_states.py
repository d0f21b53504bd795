"""`check --since` considers whether an edited resource is deployed, rejected or stopped."""

import pytest
from checked_changes import ChangeResult, CheckChange

KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: bus
  annotations: {strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}
spec:
  kafka:
    version: 4.0.0
    listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
    config: {auto.create.topics.enable: false}
  entityOperator: {topicOperator: {}, userOperator: {}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: nodes, labels: {strimzi.io/cluster: bus}}
spec:
  replicas: 3
  roles: [broker, controller]
  storage: {type: persistent-claim, size: 10Gi}
"""
SHRUNK = KAFKA.replace("10Gi", "5Gi")
RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: bus}
spec:
  chart:
    spec: {chart: kafka, version: 32.4.3, sourceRef: {kind: HelmRepository, name: bitnami}}
  values:
    controller:
      replicaCount: 3
      persistence: {size: 10Gi}
"""
NAMESPACE = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n"


def effect_kinds(result: ChangeResult) -> set[str]:
    return {effect for effect, _ in result.effects}


def listing(*resources: str) -> str:
    return f"resources: [{', '.join(resources)}]\n"


def flux(path: str, options: str = "") -> str:
    return (
        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n"
        f"metadata: {{name: apps}}\nspec:\n  path: ./{path}\n  {options}\n"
    )


def argo(path: str) -> str:
    return (
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: bus}\n"
        f"spec:\n  source: {{repoURL: 'https://git.example.com/shop.git', path: {path}}}\n"
    )


def topic(name: str, spec: str = "partitions: 3") -> str:
    return (
        "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\n"
        f"metadata: {{name: {name}, labels: {{strimzi.io/cluster: bus}}}}\nspec: {{{spec}}}\n"
    )


def operator(version: str) -> str:
    return (
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: strimzi}\n"
        f"spec:\n  chart:\n    spec: {{chart: strimzi-kafka-operator, version: {version}}}\n"
    )


MANIFEST = "apps/bus/app/kafka.yaml"
OMITTED = {
    "clusters/main/apps.yaml": flux("apps"),
    "apps/kustomization.yaml": listing("namespace.yaml"),
    "apps/namespace.yaml": NAMESPACE,
    "apps/bus/ks.yaml": flux("apps/bus/app"),
    "apps/bus/app/kustomization.yaml": listing("kafka.yaml"),
    MANIFEST: KAFKA,
}
LISTED = {"apps/kustomization.yaml": listing("namespace.yaml", "bus/ks.yaml")}
COMPONENT = {
    "components/bus/kustomization.yaml": "kind: Component\n" + listing("kafka.yaml"),
    "components/bus/kafka.yaml": KAFKA,
}


class TestNotDeployed:
    @pytest.mark.slow
    @pytest.mark.parametrize(
        "layout",
        [
            pytest.param({}, id="Flux"),
            pytest.param({"apps/bus/ks.yaml": argo("apps/bus/app")}, id="Argo CD"),
            pytest.param(
                {"apps/bus/ks.yaml": flux("apps/bus/app", "targetNamespace: shop")},
                id="object with options",
            ),
            pytest.param(
                {"apps/bus/kustomization.yaml": listing("ks.yaml")}, id="omitted directory"
            ),
        ],
    )
    def test_cluster_of_an_omitted_object_fails_no_check(
        self, check_change: CheckChange, layout: dict[str, str]
    ) -> None:
        result = check_change(
            OMITTED | layout, {MANIFEST: SHRUNK.replace("tls: true", "tls: false")}
        )
        assert (result.status, result.new_rules, result.effects) == (0, set(), [])
        assert "no kustomization deploys this cluster" in result.comment

    def test_unrelated_kustomization_further_up_omits_nothing(
        self, check_change: CheckChange
    ) -> None:
        base = {
            "kustomization.yaml": listing("namespace.yaml"),
            "namespace.yaml": NAMESPACE,
            "bootstrap/bus.yaml": argo("apps/bus/app"),
            MANIFEST: KAFKA,
        }
        assert "refused" in effect_kinds(check_change(base, {MANIFEST: SHRUNK}))

    def test_omitted_helm_release_fails_no_check(self, check_change: CheckChange) -> None:
        base = {path: text for path, text in OMITTED.items() if path != "apps/bus/ks.yaml"}
        result = check_change(
            base | {MANIFEST: RELEASE}, {MANIFEST: RELEASE.replace("10Gi", "5Gi")}
        )
        assert (result.status, result.effects) == (0, [])

    @pytest.mark.slow
    @pytest.mark.parametrize(
        "layout",
        [
            pytest.param(LISTED, id="listed"),
            pytest.param(
                LISTED | {"apps/bus/ks.yaml": flux("apps/bus/app", "suspend: true")},
                id="suspended",
            ),
            pytest.param(
                {"prod/kustomization.yaml": listing("../apps/bus/ks.yaml")}, id="listed elsewhere"
            ),
            pytest.param({"clusters/main/bus.yaml": flux("apps/bus")}, id="applied directory"),
            pytest.param({"clusters/main/bus.yaml": flux("apps/bus/app")}, id="second object"),
            pytest.param(
                {".kafkalint.yaml": "clusters:\n  bus: {path: apps/bus/app}\n"}, id="declared"
            ),
        ],
    )
    def test_deployed_cluster_keeps_its_effects(
        self, check_change: CheckChange, layout: dict[str, str]
    ) -> None:
        assert "refused" in effect_kinds(check_change(OMITTED | layout, {MANIFEST: SHRUNK}))

    def test_application_beside_its_own_kustomization_is_running(
        self, check_change: CheckChange
    ) -> None:
        base = {
            "bus/application.yaml": argo("bus"),
            "bus/kustomization.yaml": listing("kafka.yaml"),
            "bus/kafka.yaml": KAFKA,
        }
        assert "refused" in effect_kinds(check_change(base, {"bus/kafka.yaml": SHRUNK}))

    def test_deploying_a_cluster_adds_it(self, check_change: CheckChange) -> None:
        result = check_change(OMITTED, LISTED | {MANIFEST: SHRUNK})
        assert "authorizer-missing" in result.new_rules
        assert not result.effects

    def test_leaving_gitops_makes_the_check_incomplete(self, check_change: CheckChange) -> None:
        head = {"apps/kustomization.yaml": listing("namespace.yaml")}
        assert check_change(OMITTED | LISTED, head).status == 3

    @pytest.mark.slow
    @pytest.mark.parametrize("deleted", ["apps/bus/ks.yaml", MANIFEST])
    def test_deleting_its_files_changes_nothing(
        self, check_change: CheckChange, deleted: str
    ) -> None:
        head = {deleted: ""}
        if deleted == MANIFEST:
            head["apps/bus/app/kustomization.yaml"] = ""
        assert check_change(OMITTED, head).status == 0

    @pytest.mark.slow
    @pytest.mark.parametrize(("is_listed", "status"), [(False, 0), (True, 1)])
    def test_topics_have_their_own_state(
        self, check_change: CheckChange, is_listed: bool, status: int
    ) -> None:
        objects = ["bus/ks.yaml", "bus/topics.yaml"] if is_listed else ["bus/ks.yaml"]
        base = OMITTED | {
            "apps/kustomization.yaml": listing(*objects),
            "apps/bus/topics.yaml": flux("apps/bus/topics"),
            "apps/bus/topics/orders.yaml": topic("orders"),
        }
        head = {"apps/bus/topics/orders.yaml": topic("returns", "partitions: 3, replicas: 1")}
        assert check_change(base, head).status == status

    def test_unused_component_fails_no_check(self, check_change: CheckChange) -> None:
        result = check_change(COMPONENT, {"components/bus/kafka.yaml": SHRUNK})
        assert (result.status, result.effects) == (0, [])

    def test_first_use_of_a_component_adds_a_cluster(self, check_change: CheckChange) -> None:
        result = check_change(
            COMPONENT, {"prod/kustomization.yaml": "components: [../components/bus]"}
        )
        assert "authorizer-missing" in result.new_rules
        assert not result.effects

    def test_last_use_of_a_component_removes_its_cluster(self, check_change: CheckChange) -> None:
        base = COMPONENT | {
            "prod/namespace.yaml": NAMESPACE,
            "prod/kustomization.yaml": listing("namespace.yaml")
            + "components: [../components/bus]",
        }
        result = check_change(base, {"prod/kustomization.yaml": listing("namespace.yaml")})
        assert result.new_rules == {"cluster-removed"}


class TestRefused:
    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("before", "after"),
        [
            (topic("order_events"), topic("order-events")),
            (topic("order_events"), ""),
            (topic("orders", "topicName: a b"), topic("orders", "topicName: a-b")),
        ],
        ids=["resource name repaired", "deleted", "topic name repaired"],
    )
    def test_topic_with_an_invalid_name_never_existed(
        self, check_change: CheckChange, before: str, after: str
    ) -> None:
        assert not check_change(
            {"kafka.yaml": KAFKA, "topic.yaml": before}, {"topic.yaml": after}
        ).effects

    @pytest.mark.slow
    @pytest.mark.parametrize("name", ["bus", "nodes"])
    def test_cluster_or_pool_with_an_invalid_name_never_existed(
        self, check_change: CheckChange, name: str
    ) -> None:
        base = {"kafka.yaml": KAFKA.replace(f": {name}", f": my_{name}")}
        assert not check_change(base, {"kafka.yaml": KAFKA}).effects

    def test_name_that_a_script_may_replace_can_exist(self, check_change: CheckChange) -> None:
        base = {"kafka.yaml": KAFKA, "topic.yaml": topic("ENV-orders")}
        assert effect_kinds(check_change(base, {"topic.yaml": ""})) == {"deletes-data"}

    def test_user_with_an_invalid_name_had_no_access(self, check_change: CheckChange) -> None:
        user = topic("Billing", "authentication: {type: tls}").replace("KafkaTopic", "KafkaUser")
        assert not check_change({"kafka.yaml": KAFKA, "user.yaml": user}, {"user.yaml": ""}).effects

    @pytest.mark.slow
    @pytest.mark.parametrize("spec", ["replicas: 5", "partitions: 0"])
    def test_otherwise_invalid_topic_may_hold_records(
        self, check_change: CheckChange, spec: str
    ) -> None:
        base = {"kafka.yaml": KAFKA, "topic.yaml": topic("orders", spec)}
        assert effect_kinds(check_change(base, {"topic.yaml": ""})) == {"deletes-data"}

    @pytest.mark.slow
    @pytest.mark.parametrize(("port", "restarts"), [("9093", True), ("9091", False)])
    def test_refused_change_restarts_nothing(
        self, check_change: CheckChange, port: str, restarts: bool
    ) -> None:
        head = KAFKA.replace("enable: false", "enable: true").replace("9093", port)
        result = check_change({"kafka.yaml": KAFKA}, {"kafka.yaml": head})
        assert ("restarts" in effect_kinds(result)) is restarts

    def test_refused_topic_does_not_prevent_a_restart(self, check_change: CheckChange) -> None:
        head = {
            "kafka.yaml": KAFKA.replace("enable: false", "enable: true"),
            "topic.yaml": topic("order_events"),
        }
        assert "restarts" in effect_kinds(check_change({"kafka.yaml": KAFKA}, head))

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("before", "after", "expected"),
        [
            pytest.param("3.9.0", "4.0.0", {"irreversible", "restarts"}, id="upgrade"),
            pytest.param("3.8.0", "3.9.0", {"refused"}, id="still unsupported"),
            pytest.param("4.2.0", "4.0.0", {"restarts"}, id="revert"),
        ],
    )
    def test_step_from_an_unsupported_version(
        self, check_change: CheckChange, before: str, after: str, expected: set[str]
    ) -> None:
        base = {"operator.yaml": operator("0.48.0"), "kafka.yaml": KAFKA.replace("4.0.0", before)}
        result = check_change(base, {"kafka.yaml": KAFKA.replace("4.0.0", after)})
        assert effect_kinds(result) - {"stops-clients"} == expected


STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  serviceName: kafka
  replicas: COUNT
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      containers:
        - name: kafka
          image: confluentinc/cp-kafka:7.9.2
          env:
            - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}
            - {name: KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE, value: "false"}
            - {name: KAFKA_NUM_IO_THREADS, value: "8"}
          volumeMounts: [{name: data, mountPath: /var/lib/kafka/data, subPath: logs}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {resources: {requests: {storage: 10Gi}}}
"""
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: [/srv/kafka:/tmp/kraft-combined-logs]
    deploy:
      replicas: COUNT
"""
SCALABLE = {
    "StatefulSet": ("prod/kafka.yaml", STATEFUL_SET),
    "Compose": ("prod/compose.yml", COMPOSE),
    "Bitnami": ("prod/kafka.yaml", RELEASE.replace("replicaCount: 3", "replicaCount: COUNT")),
}


def scaled(platform: str, count: int, old: str = "", new: str = "") -> dict[str, str]:
    path, text = SCALABLE[platform]
    return {path: text.replace("COUNT", str(count)).replace(old, new)}


class TestStopped:
    @pytest.mark.slow
    @pytest.mark.parametrize("platform", SCALABLE)
    def test_stopping_the_brokers_only_stops_clients(
        self, check_change: CheckChange, platform: str
    ) -> None:
        result = check_change(scaled(platform, 1), scaled(platform, 0))
        assert (result.status, result.new_rules) == (1, {"membership-change-unsafe"})
        assert effect_kinds(result) == {"stops-clients"}

    def test_stopping_deletes_the_data_without_a_volume(self, check_change: CheckChange) -> None:
        base, head = (scaled("Compose", count, "volumes:", "x-volumes:") for count in (1, 0))
        assert effect_kinds(check_change(base, head)) == {"stops-clients", "deletes-data"}

    @pytest.mark.slow
    @pytest.mark.parametrize("platform", SCALABLE)
    def test_starting_again_has_no_new_findings(
        self, check_change: CheckChange, platform: str
    ) -> None:
        result = check_change(scaled(platform, 0), scaled(platform, 1))
        assert (result.status, result.new_rules, result.effects) == (0, set(), [])

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("old", "new", "rules"),
        [('"8"', '"16"', set()), ('"false"', '"true"', {"unclean-leader-election-enabled"})],
        ids=["harmless", "harmful"],
    )
    def test_only_the_edits_of_a_start_count(
        self, check_change: CheckChange, old: str, new: str, rules: set[str]
    ) -> None:
        result = check_change(scaled("StatefulSet", 0), scaled("StatefulSet", 2, old, new))
        assert result.new_rules == rules

    @pytest.mark.slow
    @pytest.mark.parametrize("count", [0, 1])
    def test_stopped_cluster_keeps_its_persistent_data(
        self, check_change: CheckChange, count: int
    ) -> None:
        result = check_change(
            scaled("Compose", 0), scaled("Compose", count, "/srv/kafka", "/srv/new")
        )
        assert effect_kinds(result) == {"deletes-data"}


def umbrella(name: str) -> dict[str, str]:
    dependency = f"{{name: {name}, version: 1.0.0, repository: 'https://charts.example.com'}}"
    return {
        f"charts/{name}/Chart.yaml": f"name: {name}\nversion: 1.0.0\n",
        f"charts/{name}/templates/kafka.yaml": KAFKA,
        "charts/shop/Chart.yaml": f"name: shop\nversion: 1.0.0\ndependencies: [{dependency}]\n",
        "charts/shop/values.yaml": "domain: example.com\n",
        "charts/shop/values-prod.yaml": "domain: shop.example.com\n",
    }


@pytest.mark.parametrize("name", ["bus", "kafka-cluster"])
class TestPublishedChart:
    @pytest.mark.slow
    def test_new_version_of_the_local_chart_changes_nothing(
        self, check_change: CheckChange, name: str
    ) -> None:
        head = {f"charts/{name}/Chart.yaml": f"name: {name}\nversion: 1.1.0\n"}
        result = check_change(umbrella(name), head)
        assert (result.status, result.effects) == (0, [])

    @pytest.mark.slow
    def test_unreadable_cluster_is_not_removed(self, check_change: CheckChange, name: str) -> None:
        base = umbrella(name)
        head = {
            "charts/shop/Chart.yaml": base["charts/shop/Chart.yaml"].replace("1.0.0,", "0.9.0,")
        }
        result = check_change(base, head)
        assert (result.status, result.effects) == (3, [])

    @pytest.mark.slow
    def test_dropping_the_dependency_removes_the_cluster(
        self, check_change: CheckChange, name: str
    ) -> None:
        result = check_change(
            umbrella(name), {"charts/shop/Chart.yaml": "name: shop\nversion: 1.0.0\n"}
        )
        assert result.new_rules == {"cluster-removed"}


class TestPublishedChartWithKafkaDependency:
    DESCRIPTION = (
        "name: bus\nversion: 1.0.0\ndependencies:\n"
        "- {name: kafka, version: 20.1.1, repository: 'https://charts.bitnami.com/bitnami'}\n"
    )
    RAISED = DESCRIPTION.replace("1.0.0", "1.1.0")

    def base(self) -> dict[str, str]:
        files = umbrella("bus")
        del files["charts/bus/templates/kafka.yaml"]
        return files | {
            "charts/bus/Chart.yaml": self.DESCRIPTION,
            "charts/bus/values.yaml": "kafka: {replicaCount: 3}\n",
            "charts/bus/values-large.yaml": "kafka: {replicaCount: 5}\n",
        }

    def test_findings_of_the_local_chart_stay_old(self, check_change: CheckChange) -> None:
        result = check_change(self.base(), {"charts/bus/Chart.yaml": self.RAISED})
        assert (result.status, result.new_rules) == (0, set())

    @pytest.mark.slow
    @pytest.mark.parametrize(
        "edit",
        [
            {"charts/bus/values.yaml": "kafka: {persistence: {enabled: false}}\n"},
            {"charts/bus/values-large.yaml": "kafka: {persistence: {enabled: false}}\n"},
            {"charts/bus/Chart.yaml": RAISED.replace("20.1.1", "26.0.0")},
        ],
    )
    def test_further_edit_does_not_pass(
        self, check_change: CheckChange, edit: dict[str, str]
    ) -> None:
        result = check_change(self.base(), {"charts/bus/Chart.yaml": self.RAISED} | edit)
        assert result.status != 0

    def test_values_of_the_previous_version_are_no_longer_checked(
        self, check_change: CheckChange
    ) -> None:
        base = {
            "bus/Chart.yaml": self.DESCRIPTION,
            "bus/values.yaml": "kafka: {replicaCount: 3}\n",
            "values/1.0.0/large.yaml": "kafka: {replicaCount: 5}\n",
        }
        result = check_change(base, {"bus/Chart.yaml": self.RAISED})
        assert (result.status, result.new_rules) == (3, set())
