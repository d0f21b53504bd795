"""kafkalint reports that a new Argo CD destination leaves a Kafka cluster's data behind."""

import pytest
from checked_changes import ChangeResult, CheckChange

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
PLAIN = {"bus/kafka.yaml": KAFKA}
IN_NAMESPACE = {"bus/kafka.yaml": KAFKA.replace("name: bus", "name: bus, namespace: shop")}
OVERLAY = PLAIN | {"bus/kustomization.yaml": "resources: [kafka.yaml]\n"}
CHART = {"bus/Chart.yaml": "name: bus\nversion: 1.0.0\n", "bus/templates/kafka.yaml": KAFKA}
DIRECTORY = "repoURL: 'https://git.example.com/shop.git', path: bus"
BITNAMI = "repoURL: registry-1.docker.io/bitnamicharts, chart: kafka, targetRevision: 32.4.3"
DEPLOYMENTS = {
    "directory": (PLAIN, DIRECTORY),
    "overlay": (OVERLAY, DIRECTORY),
    "patched source": (OVERLAY, DIRECTORY + ", kustomize: {patches: []}"),
    "local chart": (CHART, DIRECTORY),
    "public chart": ({}, BITNAMI),
}
HERE = "name: east, namespace: shop"
OTHER_NAMESPACE = "name: east, namespace: streams"
OTHER_SERVER = "name: west, namespace: shop"


def application(destination: str, source: str = DIRECTORY, name: str = "bus") -> dict[str, str]:
    return {
        f"apps/{name}.yaml": "apiVersion: argoproj.io/v1alpha1\nkind: Application\n"
        f"metadata: {{name: {name}}}\n"
        f"spec:\n  source: {{{source}}}\n  destination: {{{destination}}}\n"
    }


def application_set(destination: str, source: str) -> dict[str, str]:
    return {
        "apps/bus.yaml": "apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\n"
        "metadata: {name: bus}\nspec:\n"
        f"  generators: [{{list: {{elements: [{{{destination}}}]}}}}]\n"
        f"  template:\n    metadata: {{name: bus}}\n    spec:\n      source: {{{source}}}\n"
        "      destination: {name: '{{name}}', namespace: '{{namespace}}'}\n"
    }


def data_loss(result: ChangeResult) -> str:
    if all(effect != "deletes-data" for effect, _ in result.effects):
        return "none"
    return "certain" if "data-left-behind" in result.new_rules else "possible"


@pytest.mark.parametrize("name", DEPLOYMENTS)
@pytest.mark.parametrize(
    ("destination", "message"),
    [(OTHER_NAMESPACE, "from namespace shop to streams"), (OTHER_SERVER, "from east to west")],
    ids=["namespace", "server"],
)
class TestNewDestination:
    @pytest.mark.slow
    def test_application(
        self, check_change: CheckChange, name: str, destination: str, message: str
    ) -> None:
        files, source = DEPLOYMENTS[name]
        result = check_change(files | application(HERE, source), application(destination, source))
        assert (result.status, result.new_rules) == (1, {"data-left-behind"})
        assert message in result.comment

    @pytest.mark.slow
    def test_application_set(
        self, check_change: CheckChange, name: str, destination: str, message: str
    ) -> None:
        files, source = DEPLOYMENTS[name]
        result = check_change(
            files | application_set(HERE, source), application_set(destination, source)
        )
        assert (result.status, result.new_rules) == (1, {"data-left-behind"})
        assert message in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "source"),
    [
        (IN_NAMESPACE, DIRECTORY),
        (PLAIN | {"bus/kustomization.yaml": "namespace: a\nresources: [kafka.yaml]\n"}, DIRECTORY),
        (OVERLAY, DIRECTORY + ", kustomize: {namespace: shop}"),
        (CHART | {"bus/templates/kafka.yaml": IN_NAMESPACE["bus/kafka.yaml"]}, DIRECTORY),
    ],
    ids=["manifest", "kustomization", "source", "template"],
)
def test_explicit_namespace_takes_precedence(
    check_change: CheckChange, files: dict[str, str], source: str
) -> None:
    result = check_change(files | application(HERE, source), application(OTHER_NAMESPACE, source))
    assert (result.status, data_loss(result)) == (0, "none")


@pytest.mark.slow
@pytest.mark.parametrize(("destination", "loss"), [(HERE, "none"), (OTHER_NAMESPACE, "certain")])
def test_manifest_that_drops_its_namespace_gets_that_of_the_destination(
    check_change: CheckChange, destination: str, loss: str
) -> None:
    assert data_loss(check_change(IN_NAMESPACE | application(destination), PLAIN)) == loss


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after", "loss"),
    [
        ("server: 'https://a.example.com'", "server: 'https://b.example.com'", "certain"),
        ("server: 'https://a.example.com'", "server: 'https://a.example.com:443/'", "none"),
        ("server: 'https://a.example.com'", "name: east", "possible"),
        ("server: 'https://a.example.com'", "server: '${SERVER}'", "none"),
        ("server: 'https://kubernetes.default.svc'", "name: in-cluster", "none"),
        ("server: 'https://kubernetes.default.svc'", "name: east", "possible"),
        ("name: in-cluster", "name: east", "certain"),
    ],
)
def test_loss_is_certain_only_for_another_kubernetes_cluster(
    check_change: CheckChange, before: str, after: str, loss: str
) -> None:
    assert data_loss(check_change(IN_NAMESPACE | application(before), application(after))) == loss


def test_loss_is_only_possible_if_the_source_filters_files(check_change: CheckChange) -> None:
    source = DIRECTORY + ", directory: {exclude: 'k*.yaml'}"
    result = check_change(PLAIN | application(HERE, source), application(OTHER_NAMESPACE, source))
    assert data_loss(result) == "possible"


def test_second_application_moves_nothing(check_change: CheckChange) -> None:
    result = check_change(PLAIN | application(HERE), application(OTHER_SERVER, name="standby"))
    assert data_loss(result) == "none"


def test_one_of_two_applications_moves(check_change: CheckChange) -> None:
    base = PLAIN | application(HERE) | application(OTHER_SERVER, name="standby")
    result = check_change(base, application(OTHER_NAMESPACE))
    assert "from namespace shop to streams" in result.comment


def test_omitted_application_moves_nothing(check_change: CheckChange) -> None:
    base = PLAIN | application(HERE) | application(OTHER_SERVER, name="standby")
    base["apps/kustomization.yaml"] = "resources: [standby.yaml]\n"
    assert data_loss(check_change(base, application(OTHER_NAMESPACE))) == "none"


@pytest.mark.parametrize("name", ["directory", "local chart", "public chart"])
class TestPatchedApplication:
    def files(self, name: str, namespace: str) -> dict[str, str]:
        files, source = DEPLOYMENTS[name]
        patch = f"[{{op: replace, path: /spec/destination/namespace, value: {namespace}}}]"
        return {
            **files,
            **application(HERE, source, name="kafka"),
            "apps/kustomization.yaml": "resources: [kafka.yaml]\n",
            "prod/kustomization.yaml": "resources: [../apps]\n"
            f"patches: [{{target: {{kind: Application}}, patch: '{patch}'}}]\n",
        }

    @pytest.mark.slow
    def test_patch_moves_the_cluster(self, check_change: CheckChange, name: str) -> None:
        assert data_loss(check_change(self.files(name, "a"), self.files(name, "b"))) == "certain"

    @pytest.mark.slow
    def test_overridden_destination_moves_nothing(
        self, check_change: CheckChange, name: str
    ) -> None:
        head = application(OTHER_NAMESPACE, DEPLOYMENTS[name][1], name="kafka")
        assert data_loss(check_change(self.files(name, "a"), head)) == "none"
