"""Strimzi resources are validated against the CRDs of the operator that is installed for them."""

import pytest
from invocation import Audit, audit_files

pytestmark = pytest.mark.usefixtures("tree")


RULES = ("strimzi-field-misplaced", "strimzi-api-removed", "strimzi-resource-refused")
ZOOKEEPER = "replicas: 3\n  zookeeper: {replicas: 3, storage: {type: ephemeral}}"


def kafka(more: str, api: str = "v1") -> str:
    return (
        f"apiVersion: kafka.strimzi.io/{api}\nkind: Kafka\nmetadata: {{name: orders}}\nspec:\n"
        "  kafka:\n    listeners: [{name: tls, port: 9093, type: internal, tls: true}]\n"
        f"    {more}\n"
    )


def subscription(spec: str) -> str:
    return (
        "apiVersion: operators.coreos.com/v1alpha1\nkind: Subscription\nmetadata: {name: strimzi}\n"
        f"spec: {{name: strimzi-kafka-operator, {spec}}}\n"
    )


def finding_codes(files: dict[str, str]) -> str:
    report = audit_files(files, select=RULES)
    assert report.clusters
    codes = [finding.name.partition("/")[2] for finding in report.findings]
    return " ".join(codes + ["unknown"] * len(report.undecided))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("jvm_options: {}", "field-misspelt"),
        ("template: {pod: {tolerations: [{efect: NoSchedule}]}}", "field-misspelt"),
        ("template: {affinity: {}}", "field-misplaced"),
        ("tolerations: []", "field-misplaced"),
        ("template: {pod: {volumes: [{name: ca, secret: {name: ca}}]}}", "unknown"),
        ("template: {statefulset: {}}", "field-removed"),
        ("authorization: {type: opa}", "value-removed"),
        ("authorization: {type: Simple}", "value-invalid"),
        ("logging: {type: console}", "value-invalid"),
        ("metadataVersion: 4.1", "type-invalid"),
        ("authorization: {type: simple, superUsers: admin}", "type-invalid"),
        ("authorization: {type: simple, superUsers: 'CN=a,CN=b'}", "type-invalid"),
        ("authorization: {type: simple, superUsers: [null]}", "type-invalid"),
        ("authorization: {type: cedar}", "value-invalid"),
        ("authorization: {type: ''}", "value-invalid"),
        ("authorization: {type: AUTHORIZER}", ""),
        ("authorization: {superUsers: [admin]}", "field-missing"),
        ("authorization: {type: null}", "field-missing"),
        ("authorization: {type: '${TYPE}'}", ""),
        ("authorization:\n      {{- toYaml .Values.acls | nindent 6 }}\n      superUsers: []", ""),
        ("rack: {}", "field-missing"),
        ("rack: {type: environment-variable, envVarName: ZONE}", ""),
        ("metricsConfig: {type: jmxPrometheusExporter}", "field-missing"),
        ("metricsConfig: {type: strimziMetricsReporter}", ""),
        ("jvmOptions: {-Xmx: 4Gi}", "heap-size-invalid"),
        ("jvmOptions: {-Xmx: 4GB}", "heap-size-invalid"),
        ("jvmOptions: {-Xmx: 4G}", ""),
        ("jvmOptions: {-Xmx: HEAP_SIZE}", ""),
        ("jvmOptions: {-Xmx: '${HEAP}g'}", ""),
        ("livenessProbe: {timeoutSeconds: 0}", "value-out-of-range"),
        ("template: {pod: {tmpDirSizeLimit: 5MB}}", "format-invalid"),
        ("template: {kafkaContainer: {env: [{name: TZ}]}}", "fields-exclusive"),
        ("template: {kafkaContainer: {env: [{name: TZ, value: '${TZ}'}]}}", ""),
        ("diskless: true", "unknown"),
        ("diskless: true\n    version: 4.0.0", "field-unknown"),
        ("config: {any.key: [1]}", "setting-not-scalar"),
        ("config: {log: {retention.ms: 1}}", "setting-not-scalar"),
        ("config: {any.key: }", "setting-null"),
        ("config: {any.key: '', other.key: 'null'}", ""),
        ("config: {any.key: {{ value }}}", ""),
        ("rack: null", ""),
        ("rack: {$patch: delete}", ""),
        ("image: {{ image }}", ""),
        ("logging: {type: '${LOGGING}'}", ""),
        ("livenessProbe: {timeoutSeconds: PROBE_TIMEOUT}", ""),
        ("{{- if .Values.legacy }}\n    replicas: 3\n    {{- end }}", ""),
    ],
)
def test_fields_are_validated(text: str, expected: str) -> None:
    assert finding_codes({"kafka.yaml": kafka(text)}) == expected


def member(kind: str, spec: str, api: str = "v1") -> str:
    return (
        f"---\napiVersion: kafka.strimzi.io/{api}\nkind: {kind}\n"
        f"metadata: {{name: main, labels: {{strimzi.io/cluster: orders}}}}\nspec: {{{spec}}}\n"
    )


def pool(more: str = "", size: str = "1Gi", replicas: str = "3", api: str = "v1") -> str:
    storage = f"storage: {{type: jbod, volumes: [{{id: 0, type: persistent-claim, size: {size}}}]}}"
    spec = f"replicas: {replicas}, roles: [broker, controller], {storage}, {more}"
    return member("KafkaNodePool", spec, api)


@pytest.mark.parametrize(
    ("size", "expected"),
    [
        *((size, "quantity-invalid") for size in ("200GB", "200gi", "200 Gi", "200K")),
        *((size, "") for size in ("200G", "1.5Ti", "'2e11'", "DISK_SIZE", "'${SIZE}GB'")),
        ("200", "type-invalid"),
    ],
)
def test_volume_size_is_a_quantity(size: str, expected: str) -> None:
    assert finding_codes({"kafka.yaml": kafka("") + pool(size=size)}) == expected


@pytest.mark.slow
@pytest.mark.parametrize("api", ["v1beta2", "v1"])
@pytest.mark.parametrize(
    ("requests", "limits", "expected"),
    [
        ("memory: 8Gi", "memory: 8G", "request-exceeds-limit"),
        ("cpu: 2", "cpu: 1500m", "request-exceeds-limit"),
        ("memory: 8GB", "", "quantity-invalid"),
        ("memory: 8192Mi", "memory: 8Gi", ""),
        ("cpu: 500m", "cpu: '0.5'", ""),
        ("memory: 8Gi", "memory: '${LIMIT}'", ""),
        ("memory: 8Gi", "cpu: 1", ""),
    ],
)
def test_requests_are_within_limits(api: str, requests: str, limits: str, expected: str) -> None:
    nodes = pool(f"resources: {{requests: {{{requests}}}, limits: {{{limits}}}}}", api=api)

    assert finding_codes({"kafka.yaml": kafka("", api) + nodes}) == expected


@pytest.mark.parametrize(
    ("override", "expected"), [("", "request-exceeds-limit"), ("resources: {}", "")]
)
def test_resources_of_the_kafka_count_if_a_pool_inherits_them(override: str, expected: str) -> None:
    shared = kafka("resources: {requests: {cpu: 2}, limits: {cpu: 1}}", "v1beta2")

    assert finding_codes({"kafka.yaml": shared + pool(override, api="v1beta2")}) == expected


@pytest.mark.parametrize(("value", "expected"), [("", ""), ("null", "setting-null")])
def test_kustomize_may_remove_a_key_without_a_value(value: str, expected: str) -> None:
    files = {
        "kafka.yaml": kafka(f"config:\n      num.partitions: {value}"),
        "kustomization.yaml": "resources: [kafka.yaml]",
    }

    assert finding_codes(files) == expected


def test_topic_accepts_a_list() -> None:
    topic = member("KafkaTopic", "config: {cleanup.policy: [compact, delete]}")

    assert finding_codes({"kafka.yaml": kafka("") + topic}) == ""


TWO_HOSTS = "{broker: 3, host: a.example}, {broker: 4, host: b.example}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "replicas", "expected"),
    [
        (f"brokers: [{TWO_HOSTS}]", "2", ""),
        (f"brokers: [{TWO_HOSTS}]", "3", "listener-hosts-missing"),
        (f"brokers: [{TWO_HOSTS}, {{broker: 4, host: c.example}}]", "3", "listener-hosts-missing"),
        (f"brokers: [{TWO_HOSTS}, {{broker: 5}}]", "3", "listener-hosts-missing"),
        (f"brokers: [{TWO_HOSTS}, {{broker: 5, host: '${{HOST}}'}}]", "3", ""),
        (f"brokers: [{TWO_HOSTS}, '${{MORE}}']", "3", ""),
        (f"brokers: [{TWO_HOSTS}]", "'${BROKERS}'", ""),
        (f"brokers: [{TWO_HOSTS}], hostTemplate: 'b{{nodeId}}.example'", "3", ""),
    ],
)
def test_ingress_needs_a_host_for_each_broker(options: str, replicas: str, expected: str) -> None:
    ingress = f"type: ingress, configuration: {{bootstrap: {{host: k.example}}, {options}}}"
    text = kafka("").replace("type: internal", ingress) + pool(replicas=replicas)

    assert finding_codes({"kafka.yaml": text}) == expected


MOUNT = "{volumeMounts: [{name: extra, mountPath: %s}]}"
OUTSIDE = MOUNT % "/etc/extra"
RESERVED = "{metadata: {labels: {strimzi.io/team: a}}}"
RACK = "rack: {topologyKey: zone}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("shared", "own", "expected"),
    [
        ("", f"kafkaContainer: {OUTSIDE}", "mount-outside-mnt"),
        ("", "kafkaContainer: " + MOUNT % "/mnt/extra", ""),
        ("", "kafkaContainer: " + MOUNT % "/mnt2", ""),
        ("", "kafkaContainer: " + MOUNT % "'${DIR}/extra'", ""),
        ("", f"initContainer: {OUTSIDE}", ""),
        (RACK, f"initContainer: {OUTSIDE}", "mount-outside-mnt"),
        (f"template: {{kafkaContainer: {OUTSIDE}}}", "pod: {}", "mount-outside-mnt"),
        (f"template: {{kafkaContainer: {OUTSIDE}}}", "kafkaContainer: {}", ""),
        (f"\n  kafkaExporter: {{template: {{container: {OUTSIDE}}}}}", "", "mount-outside-mnt"),
        (f"\n  entityOperator: {{template: {{userOperatorContainer: {OUTSIDE}}}}}", "", ""),
        ("", f"pod: {RESERVED}", "pod-metadata-reserved"),
        ("", "pod: {metadata: {labels: {strimzi.io/cluster: orders}}}", "pod-metadata-reserved"),
        ("", "pod: {metadata: {annotations: {strimzi.io/restart: a}}}", "pod-metadata-reserved"),
        ("", "pod: {metadata: {labels: {team.strimzi.io/name: a}}}", ""),
        (f"template: {{pod: {RESERVED}}}", "", "pod-metadata-reserved"),
        (f"template: {{pod: {RESERVED}}}", "pod: {}", ""),
    ],
)
def test_templates_that_the_operator_rejects(shared: str, own: str, expected: str) -> None:
    text = kafka(shared) + pool(f"template: {{{own}}}")

    assert finding_codes({"kafka.yaml": text}) == expected


@pytest.mark.parametrize(("version", "is_rejected"), [("3.2.0", False), ("3.8.0", True)])
def test_early_operators_accept_the_cluster_label(version: str, is_rejected: bool) -> None:
    template = "template: {pod: {metadata: {labels: {strimzi.io/cluster: orders}}}}"
    text = kafka(f"version: {version}\n    {template}\n    {ZOOKEEPER}", "v1beta2")

    assert ("pod-metadata-reserved" in finding_codes({"kafka.yaml": text})) is is_rejected


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ("name: tls", "name: My-Listener", "listener-name-invalid"),
        ("port: 9093", "port: 443", "listener-port-reserved"),
        ("roles: [broker, controller],", "", "pool-without-roles"),
    ],
)
def test_specific_problem_replaces_that_of_the_schema(
    before: str, after: str, expected: str
) -> None:
    text = (kafka("") + pool()).replace(before, after)

    assert finding_codes({"kafka.yaml": text}) == expected


@pytest.mark.parametrize(
    ("constraint", "expected"),
    [("0.31.0", "field-missing"), (">=0.30.0 <0.32.0", "field-missing"), (">=0.31.0 <0.33.0", "")],
)
def test_every_release_must_require_a_field(constraint: str, expected: str) -> None:
    acls = "authorization: {type: simple, acls: [{resource: {type: cluster}}]}"
    files = {"user.yaml": member("KafkaUser", acls, "v1beta2"), **pinned("oci.yaml", constraint)}

    assert finding_codes(files) == expected


@pytest.mark.parametrize(
    ("listener_type", "constraint", "expected"),
    [
        ("mesh", ">=1.0.0", "unknown"),
        ("mesh", "1.0.0", "value-invalid"),
        ("tlsroute", "1.0.0", "value-not-in-operator"),
    ],
)
def test_later_release_may_extend_an_enum_that_has_grown(
    listener_type: str, constraint: str, expected: str
) -> None:
    text = kafka("").replace("internal", listener_type)

    assert expected in finding_codes({"kafka.yaml": text, **pinned("oci.yaml", constraint)})


@pytest.mark.parametrize(("release", "expected"), [("1.0", "field-unknown"), ("9.0", "unknown")])
def test_new_field_depends_on_pinned_release(release: str, expected: str) -> None:
    operator = subscription(f"channel: strimzi-{release}.x")

    assert finding_codes({"kafka.yaml": kafka("diskless: true"), "olm.yaml": operator}) == expected


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ("channel: strimzi-0.45.x", ""),
        ("channel: strimzi-0.46.x", "zookeeper-unsupported"),
        ("channel: stable, startingCSV: strimzi-cluster-operator.v0.45.0", "operator-not-pinned"),
        ("channel: stable, installPlanApproval: Manual", ""),
        (
            "installPlanApproval: Manual, startingCSV: strimzi-cluster-operator.v0.47.0",
            "zookeeper-unsupported",
        ),
        ("channel: '${CHANNEL}'", ""),
    ],
)
def test_subscription_selects_release(spec: str, expected: str) -> None:
    files = {"apps/kafka.yaml": kafka(ZOOKEEPER, "v1beta2"), "infra/olm.yaml": subscription(spec)}

    assert finding_codes(files) == expected


def test_operator_of_another_installation_is_ignored() -> None:
    files = {
        "east/kafka.yaml": kafka(ZOOKEEPER, "v1beta2"),
        "west/apps/kafka.yaml": kafka(""),
        "west/infra/olm.yaml": subscription("channel: strimzi-0.50.x"),
    }

    assert finding_codes(files) == ""


FLUX = "apiVersion: source.toolkit.fluxcd.io/v1\nmetadata: {name: operator}\n"
PINS = {
    "operator/Chart.yaml": "name: operator\ndependencies: [{name: CHART, version: 'PIN'}]",
    "helmfile.yaml": "releases: [{name: operator, chart: strimzi/CHART, version: 'PIN'}]",
    "main.tf": 'resource "helm_release" "operator" {\n chart = "CHART"\n version = "PIN"\n}\n',
    "oci.yaml": FLUX + "kind: OCIRepository\nspec: {url: 'oci://r/CHART', ref: {semver: 'PIN'}}",
    "source.yaml": FLUX + "kind: HelmChart\nspec: {chart: CHART, version: 'PIN'}",
    "kustomization.yaml": "resources: [kafka.yaml]\nhelmCharts: [{name: CHART, version: 'PIN'}]",
    "fleet.yaml": "helm: {chart: CHART, version: 'PIN'}",
    "site.yml": "- tasks: [{kubernetes.core.helm: {chart_ref: s/CHART, chart_version: 'PIN'}}]",
    "set.yaml": (
        "apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nmetadata: {name: operator}\n"
        "spec: {template: {spec: {source: {repoURL: 'oci://r/CHART', targetRevision: 'PIN'}}}}"
    ),
    "root.tf": (
        'provider "helm" {}\nvariable "release" { default = "PIN" }\n'
        'resource "helm_release" "operator" {\n chart = "CHART"\n version = var.release\n}\n'
    ),
}


def pinned(path: str, constraint: str) -> dict[str, str]:
    return {path: PINS[path].replace("CHART", "strimzi-kafka-operator").replace("PIN", constraint)}


@pytest.mark.slow
@pytest.mark.parametrize("path", PINS)
@pytest.mark.parametrize(("pin", "expected"), [("0.51.0", ""), ("1.0.1", "version-removed")])
def test_pin_decides_whether_api_is_served(path: str, pin: str, expected: str) -> None:
    assert finding_codes({"kafka.yaml": kafka("", "v1beta2"), **pinned(path, pin)}) == expected


RAW = "https://raw.githubusercontent.com/strimzi/strimzi-kafka-operator"
GITHUB = "https://github.com/strimzi/strimzi-kafka-operator"
DEPLOYMENT = "install/cluster-operator/060-Deployment-strimzi-cluster-operator.yaml"


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        (
            f"{GITHUB}/releases/download/1.0.1/strimzi-cluster-operator-1.0.1.yaml",
            "version-removed",
        ),
        (f"{RAW}/1.0.1/{DEPLOYMENT}", "version-removed"),
        (f"{RAW}/refs/tags/1.0.1/packaging/{DEPLOYMENT}", "version-removed"),
        (f"{RAW}/refs/heads/release-1.0.x/{DEPLOYMENT}", "version-removed"),
        (f"{GITHUB}/raw/1.0.1/{DEPLOYMENT}", "version-removed"),
        (f"{GITHUB}.git//install/cluster-operator?timeout=90&ref=1.0.1", "version-removed"),
        (f"{RAW}/0.51.0/{DEPLOYMENT}", ""),
        (f"{RAW}/main/{DEPLOYMENT}", ""),
        (f"{RAW}/1.0.1/examples/metrics/prometheus-install/strimzi-pod-monitor.yaml", ""),
        (f"{GITHUB}//examples/metrics/grafana-install?ref=1.0.1", ""),
    ],
)
def test_url_of_the_install_files_pins_the_operator(url: str, expected: str) -> None:
    kustomization = f"resources: [kafka.yaml, '{url}']"
    files = {"kafka.yaml": kafka("", "v1beta2"), "kustomization.yaml": kustomization}

    assert finding_codes(files) == expected


def test_remote_definition_of_the_kind_kafka_hides_no_cluster(audit: Audit) -> None:
    url = f"{RAW}/1.0.1/install/cluster-operator/040-Crd-kafka.yaml"
    files = {"kafka.yaml": kafka(""), "kustomization.yaml": f"resources: [kafka.yaml, {url}]"}

    assert not audit(files, select=RULES).notices


@pytest.mark.parametrize(
    ("constraint", "expected"),
    [
        (">=0.44.0", ""),
        (">=0.44.0 <0.46.0", "version-not-in-operator"),
        ("^0.44.0", "version-not-in-operator"),
        ("0.44.x || 0.48.x", ""),
        ("main", ""),
        ("7.0.0", ""),
    ],
)
def test_every_release_of_a_range_must_fail(constraint: str, expected: str) -> None:
    files = {"kafka.yaml": kafka("version: 4.1.0"), **pinned("oci.yaml", constraint)}

    assert ("version-not-in-operator" in finding_codes(files)) == bool(expected)


SERVED = {
    "topic of another cluster": (
        "kind: KafkaTopic\nmetadata: {name: orders, labels: {strimzi.io/cluster: shared}}\nspec: {}"
    ),
    "bridge": "kind: KafkaBridge\nmetadata: {name: http}\nspec: {bootstrapServers: 'bus:9092'}",
}


@pytest.mark.parametrize("name", SERVED)
def test_operator_serves_resources_without_their_cluster(name: str) -> None:
    resource = f"apiVersion: kafka.strimzi.io/v1beta2\n{SERVED[name]}"

    assert finding_codes({"app.yaml": resource, **pinned("oci.yaml", "1.0.1")}) == "version-removed"


def test_starting_csv_is_only_a_floor() -> None:
    olm = subscription("installPlanApproval: Manual, startingCSV: strimzi-cluster-operator.v0.40.0")

    assert finding_codes({"kafka.yaml": kafka("version: 4.1.0", "v1beta2"), "olm.yaml": olm}) == ""


def test_dependency_pins_operator_for_each_values_file() -> None:
    files = {
        "operator/templates/kafka.yaml": kafka("replicas: {{ .Values.brokers }}", "v1beta2"),
        "operator/values.yaml": "brokers: 1",
        "operator/values-prod.yaml": "brokers: 3",
        **pinned("operator/Chart.yaml", "0.48.0"),
    }

    assert finding_codes(files) == "node-pools-missing"


@pytest.mark.parametrize(
    ("api", "expected"), [("v1beta1", "unknown"), ("v1beta2", "storage-field-missing")]
)
def test_operator_outside_the_data_is_not_said_to_fail(api: str, expected: str) -> None:
    assert finding_codes({"kafka.yaml": kafka("storage: {type: jbod}", api)}) == expected
