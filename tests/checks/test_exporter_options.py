"""kafka_exporter needs the TLS and SASL options of its listener, however it is deployed."""

import pytest
from invocation import audit_files
from monitored_strimzi import monitoring_status
from ready_clusters import example

SECURITY = "--tls.enabled --sasl.enabled --sasl.mechanism=scram-sha512"
BOOTSTRAP = "events-kafka-bootstrap:9093"
DOUBT = "unknown: the TLS and SASL options of kafka_exporter at "


def rejections() -> list[str]:
    report = audit_files(select=("client-cannot-connect",))
    return [finding.message for finding in report.findings]


def strimzi(**files: str) -> dict[str, str]:
    """Return the Strimzi example without its built-in exporter."""
    result = example("strimzi")
    lines = result["kafka.yaml"].splitlines(keepends=True)
    result["kafka.yaml"] = "".join(line for line in lines if "kafkaExporter" not in line)
    return result | {f"{name}.yaml": text for name, text in files.items()}


def pod(arguments: str, image: str = "danielqsj/kafka-exporter:v1.9.0") -> str:
    return f"""\
apiVersion: v1
kind: Pod
metadata: {{name: lag, namespace: kafka}}
spec:
  containers:
    - name: lag
      image: {image}
      args: {[f"--kafka.server={BOOTSTRAP}", *arguments.split()]}
"""


def machines(command: str) -> dict[str, str]:
    return example("vms") | {"lag.service": f"[Service]\nExecStart=/opt/kafka_exporter {command}\n"}


def compose(protocol: str, command: str, mechanism: str = "SCRAM-SHA-512") -> dict[str, str]:
    return {
        "compose.yml": f"""\
services:
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
      KAFKA_ADVERTISED_LISTENERS: {protocol}://kafka:9092
      KAFKA_SASL_ENABLED_MECHANISMS: {mechanism}
  lag:
    image: danielqsj/kafka-exporter:v1.9.0
    command: --kafka.server=kafka:9092 {command}
"""
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "ending"),
    [
        ("", "without --tls.enabled, --sasl.enabled and --sasl.mechanism=scram-sha512."),
        (SECURITY.replace("--tls", "--no-tls"), "without --tls.enabled."),
        (SECURITY.replace("--tls", "--server.tls"), "without --tls.enabled."),
        (SECURITY.replace("tls.enabled", "tls.enabled=true"), "with --tls.enabled=true."),
        (SECURITY.replace("512", "256"), "without --sasl.mechanism=scram-sha512."),
        (SECURITY.replace("sha512", "sha-512"), "without --sasl.mechanism=scram-sha512."),
        ("--tls.enabled --sasl.enabled", "without --sasl.mechanism=scram-sha512."),
        ("--tls.enabled --sasl.password $(PASSWORD)", "--sasl.mechanism=scram-sha512."),
    ],
)
def test_pod_lacks_options(tree, arguments, ending):
    tree(strimzi(lag=pod(arguments)))

    assert any(message.endswith(ending) for message in rejections())
    assert monitoring_status() == "not-met"


@pytest.mark.parametrize(
    "arguments",
    [
        SECURITY,
        "--sasl.enabled --tls.enabled --sasl.mechanism SCRAM-SHA512",
        "--sasl.enabled --tls.enabled --sasl.mechanism=$(MECHANISM)",
    ],
)
def test_pod_has_options(tree, arguments):
    tree(strimzi(lag=pod(arguments)))

    assert rejections() == []
    assert monitoring_status() == "met"


@pytest.mark.slow
@pytest.mark.parametrize(
    "manifest",
    [
        pod("$(OPTIONS)"),
        pod("@/etc/exporter/options"),
        pod("", image="platform/kafka-exporter:1"),
        pod("") + '{{- include "options" . }}\n',
    ],
    ids=["variable", "file", "own image", "template"],
)
def test_other_options_may_be_passed(tree, manifest):
    tree(strimzi(lag=manifest))

    assert rejections() == []
    assert monitoring_status().startswith(DOUBT)


def test_working_exporter_serves_beside_a_broken_one(tree):
    tree(example("strimzi") | {"lag.yaml": pod("")})

    assert len(rejections()) == 1
    assert monitoring_status() == "met"


VALUES = f"kafkaServer: ['{BOOTSTRAP}']\n"
SECURE_VALUES = """\
tls: {enabled: true}
sasl: {enabled: true, scram: {enabled: true, mechanism: scram-sha512}}
"""
OWN_CHART_VALUES = f"kafkaExporter:\n  kafka: {{servers: ['{BOOTSTRAP}']}}\n"
RELEASE = f"""\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {{name: lag, namespace: kafka}}
spec:
  chart: {{spec: {{chart: prometheus-kafka-exporter}}}}
  values:
    {VALUES}"""
APPLICATION = f"""\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {{name: lag}}
spec:
  source:
    chart: prometheus-kafka-exporter
    helm:
      values: |
        {VALUES}"""


@pytest.mark.slow
@pytest.mark.parametrize("text", [VALUES, OWN_CHART_VALUES, RELEASE, APPLICATION])
def test_chart_lacks_values(tree, text):
    tree(strimzi(lag=text))

    assert len(rejections()) == 1
    assert monitoring_status() == "not-met"


@pytest.mark.parametrize(
    "text",
    [
        VALUES + SECURE_VALUES,
        VALUES + f"extraArgs: {SECURITY.split()}\n",
        OWN_CHART_VALUES
        + "  tls: {enabled: true}\n  sasl: {enabled: true, mechanism: scram-sha512}\n",
    ],
)
def test_chart_has_values(tree, text):
    tree(strimzi(lag=text))

    assert rejections() == []
    assert monitoring_status() == "met"


@pytest.mark.parametrize(
    "files",
    [
        {"lag.yaml": VALUES, "common/security.yaml": SECURE_VALUES},
        {"lag.yaml": VALUES, "prod.yaml": "tls:\n  serverName: kafka\n  enabled: true\n"},
        {"lag.yaml": VALUES, "install.sh": "helm install lag ./lag --set tls.enabled=true\n"},
        {"lag.yaml": RELEASE + "  valuesFrom: [{kind: Secret, name: lag}]\n"},
    ],
)
def test_chart_may_get_other_values(tree, files):
    tree(strimzi() | files)

    assert rejections() == []
    assert monitoring_status().startswith(DOUBT)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "status"),
    [
        (f"--kafka.server=kafka-1.example.com:9092 \\\n  {SECURITY}", "met"),
        (f"--kafka.server=localhost:9092 {SECURITY}", "met"),
        ("--kafka.server=kafka-1.example.com:9092", "not-met"),
        ("--kafka.server=kafka-1.example.com:9094 --tls.enabled", "not-met"),
        ("--kafka.server=kafka-1.example.com:9094 --tls.enabled --tls.cert-file=a.crt", "met"),
        ("--kafka.server=kafka-1.example.com:9092 $OPTIONS", DOUBT),
        ("--kafka.server=localhost:9092", DOUBT),
        (
            f"--kafka.server=kafka-1.example.com:9092 {SECURITY} --web.listen-address=:9309",
            "unknown: no scrape job has port 9309",
        ),
    ],
)
def test_systemd_unit(tree, command, status):
    tree(machines(command))

    assert monitoring_status().startswith(status)
    assert bool(rejections()) == (status == "not-met")


@pytest.mark.parametrize(
    ("files", "ending"),
    [
        (compose("SSL", ""), "without --tls.enabled."),
        (compose("PLAINTEXT", "--tls.enabled"), "with --tls.enabled."),
        (compose("PLAINTEXT", "--sasl.enabled=false"), "with --sasl.enabled=false."),
        (compose("SASL_PLAINTEXT", SECURITY), "with --tls.enabled."),
    ],
)
def test_compose_service_does_not_fit(tree, files, ending):
    tree(files)

    (message,) = rejections()
    assert message.endswith(ending)


@pytest.mark.parametrize(
    "files",
    [
        compose("PLAINTEXT", ""),
        compose("SASL_SSL", SECURITY),
        compose("SASL_SSL", "${EXPORTER_OPTIONS}"),
        compose("SASL_SSL", "--kafka.server=proxy.example.com:9092"),
        compose("SASL_PLAINTEXT", "--sasl.enabled", mechanism="PLAIN"),
    ],
)
def test_compose_service_may_fit(tree, files):
    tree(files)

    assert rejections() == []


UNSECURED = "--kafka.server=kafka-1.example.com:9092"
SECURED = f"{UNSECURED} {SECURITY}"
TASK = "- copy:\n    content: |\n      [Service]\n"
SERVICE = f"services: {{lag: {{image: danielqsj/kafka-exporter, command: '{UNSECURED}'}}}}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "status"),
    [
        (machines(f"{UNSECURED}\nExecStart=\nExecStart=kafka_exporter {SECURED}"), "met"),
        (machines(f"{UNSECURED} \\\n# TLS and SCRAM\n  {SECURITY}"), "met"),
        (machines(UNSECURED) | {"lag.service.d/a.conf": f"ExecStart=lag {SECURED}"}, DOUBT),
        ({"compose.yml": SERVICE}, "not-met"),
        (
            {
                "compose.yml": SERVICE,
                "compose.override.yml": f"services: {{lag: {{command: '{SECURED}'}}}}",
            },
            DOUBT,
        ),
        (
            {"kafka-exporter.service.j2": f"ExecStart={{{{ bin }}}}/kafka_exporter {UNSECURED}"},
            "not-met",
        ),
        ({"lag.service": f"ExecStart=docker run --rm danielqsj/kafka-exporter {UNSECURED}"}, DOUBT),
        ({"start.sh": f"kafka_exporter \\\n  {UNSECURED}\n"}, DOUBT),
        ({"start.sh": f"# kafka_exporter {UNSECURED}\n"}, "met"),
        ({"start.sh": f"kafka_exporter \\\n  {SECURED} &\n"}, "met"),
        (
            {"tasks.yml": TASK + f"      ExecStart=kafka_exporter {UNSECURED}\n"},
            DOUBT,
        ),
    ],
)
def test_other_ways_to_start_it_beside_machines(tree, files, status):
    tree(example("vms") | files)

    assert monitoring_status().startswith(status)


def test_user_data_starts_it(tree):
    files = example("ec2")
    files["user-data.sh.tftpl"] += "kafka_exporter --kafka.server=10.0.101.10:9092 &\n"
    tree(files)

    assert monitoring_status().startswith(DOUBT)


def test_report_does_not_print_the_password(cli):
    files = compose("SASL_SSL", "--sasl.password=correct-horse-battery")

    result = cli("check", "--full", "--select", "client-cannot-connect", files=files)

    text = " ".join(result.stdout.split())
    assert "with `--tls.enabled --sasl.enabled --sasl.mechanism=scram-sha512`. " in text
    assert "correct-horse" not in result.stdout
