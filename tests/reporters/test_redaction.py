"""No report or error message contains a secret, wherever the input files have one."""

import json
import random
import re
import string
from base64 import b64encode
from collections.abc import Iterator
from pathlib import Path

import pytest
from directories import Tree
from invocation import Audit, Cli
from reports_with_edits import audit_with_edits
from resource_usage import limited_backtracking, limited_steps

from kafkalint import reporters
from kafkalint.audit import Inputs, Options
from kafkalint.core.errors import UsageError
from kafkalint.engine.report import Report
from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.secrets.detection import CREDENTIALS, is_secret, without_secret
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.reporters.redaction import Redaction, redact_error, without_credentials
from kafkalint.workspace.workspace import Files
from tests.reporters.reports import render, render_tables

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("tree")]

BROKER = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:9093
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
controller.listener.names=CONTROLLER
"""
SERVICE = """\
services:
  kafka:
    image: apache/kafka:3.9.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
"""
LISTED = SERVICE.replace("      KAFKA_", "      - KAFKA_").replace(": 1\n", "=1\n")
LISTED = LISTED.replace("ROLES: ", "ROLES=").replace("RS: ", "RS=").replace("NAMES: ", "NAMES=")
UUID = "aabbccdd-1122-3344-eeff-aabbcc112233"
MOUNTING = """\
apiVersion: v1
kind: {kind}
metadata: {{name: c}}
data:
  server.properties: {data}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{name: kafka}}
spec:
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:3.9.0
          command: [/opt/kafka/bin/kafka-server-start.sh, /c/server.properties]
          volumeMounts: [{{name: c, mountPath: /c}}]
      volumes: [{{name: c, {volume}}}]
"""
MSK = """\
variable "given" {{
  type      = string
  {declared}
  default   = "{default}"
}}
resource "aws_msk_configuration" "this" {{
  name              = "orders"
  server_properties = <<EOT
auto.create.topics.enable=true
{line}
EOT
}}
resource "aws_msk_cluster" "this" {{
  cluster_name           = "{name}"
  kafka_version          = "3.6.0"
  number_of_broker_nodes = 3
  configuration_info {{
    arn      = aws_msk_configuration.this.arn
    revision = 1
  }}
  broker_node_group_info {{
    instance_type   = "kafka.m5.large"
    client_subnets  = ["a", "b", "c"]
    security_groups = ["s"]
  }}
}}
"""
TEMPLATE = """\
Parameters:
  Given:
    Type: String
    NoEcho: true
    Default: {secret}
Resources:
  Config:
    Type: AWS::MSK::Configuration
    Properties:
      Name: orders
      ServerProperties: !Sub |
        auto.create.topics.enable=true
        ssl.keystore.pasword={secret}
        message.max.bytes=${{Given}}
  Cluster:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: orders
      KafkaVersion: 3.6.0
      NumberOfBrokerNodes: 3
      ConfigurationInfo: {{Arn: !GetAtt Config.Arn, Revision: 1}}
      BrokerNodeGroupInfo: {{InstanceType: kafka.m5.large, ClientSubnets: [a, b, c]}}
"""
SENSITIVE = [key for key in settings.keys("broker") if is_sensitive(key)]
LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"


def random_password(rng: random.Random) -> str:
    letters = "".join(rng.choices(string.ascii_letters, k=9))
    return f"{letters}{rng.randrange(10, 99)}x"


def misspelt(key: str, rng: random.Random) -> str:
    """Return the key with one letter removed, added, changed or swapped with the next."""
    at, letter = rng.randrange(1, len(key) - 1), rng.choice(string.ascii_lowercase)
    return rng.choice(
        [
            key[:at] + key[at + 1 :],
            key[:at] + letter + key[at:],
            key[:at] + letter + key[at + 1 :],
            key[:at] + key[at + 1] + key[at] + key[at + 2 :],
        ]
    )


def render_all_formats(report: Report) -> str:
    """Return the report in every format, with all optional sections and tables, as one text."""
    show = frozenset(reporters.SHOWABLE)
    outputs = [render(report, name, width=200, show=show) for name in reporters.FORMATS]
    return "".join(outputs) + render(report, "text", width=200, full=True) + render_tables(report)


def report_with_edits(options: Options | None = None, **files: str) -> Report:
    """Write and audit the files, and return the report with its suggested edits.

    Each keyword is a file name with `_` for the dot, such as `compose_yml`.
    """
    for name, text in files.items():
        Path(name.replace("_", ".")).write_text(text, encoding="utf-8")
    return audit_with_edits(["."], options or Options(pedantic=True))


def all_output_for(options: Options | None = None, **files: str) -> str:
    return render_all_formats(report_with_edits(options, **files))


@pytest.mark.parametrize("key", SENSITIVE)
def test_one_slip_in_a_key_does_not_show_its_secret(key: str) -> None:
    rng = random.Random(key)
    for _ in range(100):
        typo = misspelt(key, rng)
        assert is_secret(typo, "abc"), typo
        assert is_secret("KAFKA_" + typo.upper().replace(".", "_"), "abc"), typo


@pytest.mark.conformance
@pytest.mark.parametrize("key", [*SENSITIVE, "sasl.jaas.config", "datadog.api.key"])
def test_the_secret_of_a_misspelt_key_is_in_no_report(key: str) -> None:
    rng = random.Random(key)
    typo, secret = misspelt(key, rng), random_password(rng)
    variable = "KAFKA_" + typo.upper().replace(".", "_")
    report = report_with_edits(
        server_properties=f"{BROKER}{typo}={secret}\n",
        compose_yml=f"{SERVICE}      {variable}: {secret}\n    env_file: kafka.env\n",
        kafka_env=f"{variable}2={secret}\n{variable}={secret}\n",
        other_compose_yml=f"{LISTED}      - {variable}={secret}\n",
    )
    assert secret not in render_all_formats(report)
    line = BROKER.count("\n") + 1
    places = {(o.path, o.line) for finding in report.findings for o in finding.locations}
    assert ("server.properties", line) in places


def settings_with_secret(secret: str) -> Iterator[str]:
    """Yield broker settings that contain the secret under an unrelated key or in a broken line."""
    yield f"http.authorization=Bearer {secret}"
    yield f"reporter.login=admin:{secret}"
    yield f"compression.type=https://admin:{secret}@registry.example/"
    yield f'some.key={LOGIN} username="a" password="{secret}";'
    yield f'sasl.jass.config={LOGIN} \\\n  username="a" \\\n  password="{secret}";'
    yield f"ssl.keystore.pasword=\\\n  {secret}"
    yield f"password.ssl.keystore={secret}"
    yield f"broker.rack=-----BEGIN PRIVATE KEY----- {secret} -----END PRIVATE KEY-----"
    yield f"some.unknown.key={secret}"
    yield f"reporter.url=https://metrics.example/push?region=eu&access_token={secret}&x=1"
    yield f"reporter.url=https://metrics.example/push?sig={secret}"
    yield f"reporter.url=https://{secret}@metrics.example/push"
    yield f"audit.url=jdbc:oracle:thin:audit/{secret}@db:1521/audit"
    yield f"audit.options=-Dzookeeper.DigestAuthenticationProvider.superDigest=super:{secret}"
    yield f"reporter.url=https://hooks.slack.com/services/T000/B000/{secret}"
    yield f"reporter.url=https://chat.example/hooks/{secret}x7K9"
    yield f"ssl.key.password=\n{secret}"
    yield f"ssl.key.password:\n{secret}"
    yield f"zookeeper.auth=digest:admin:Winter-{secret}"
    yield f"broker.rack=AccountKey={secret};AccountName=logs"
    yield f"compression.type=X-Api-Key: {secret}"
    yield f"compression.type=https://keys.example/jwks?code={secret}"
    yield f"unclean.leader.election.enable=true # LDAP's pw {secret}x7K9"
    yield f"ssl.key.password=\n{secret}=x7K9"
    yield (
        "ssl.keystore.key=-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\n\n"
        f"MIIEvQIBADANBgkq{secret}\n-----END RSA PRIVATE KEY-----"
    )
    yield (
        "ssl.keystore.key=-----BEGIN PRIVATE KEY-----\n"
        f"MIIEvQIBADANBgkq/{secret}+BKcwggSj\n{secret}A==\n-----END PRIVATE KEY-----"
    )


@pytest.mark.conformance
@pytest.mark.parametrize("number", range(len([*settings_with_secret("")])))
def test_a_secret_under_another_key_is_in_no_report(number: int) -> None:
    secret = random_password(random.Random(number))
    line = [*settings_with_secret(secret)][number]
    assert secret not in all_output_for(server_properties=f"{BROKER}{line}\n")


@pytest.mark.conformance
@pytest.mark.parametrize(
    ("first", "later"),
    [("\\n\\ \n", "\\n\\\n"), ("\n", "\\n\\\n"), ("\\n\n", "\\n\n"), ("\n", ""), ("\n", "\n")],
)
@pytest.mark.parametrize("kind", ["file", "ConfigMap", "Secret"])
def test_malformed_private_key_is_fully_redacted(first: str, later: str, kind: str) -> None:
    body = b64encode(random.Random(1).randbytes(240)).decode()
    lines = [body[at : at + 64] for at in range(0, len(body), 64)]
    key = f"-----BEGIN PRIVATE KEY-----{first}{later.join(lines)}{later}-----END PRIVATE KEY-----"
    text = f"{BROKER}ssl.keystore.key={key}\n"
    data = b64encode(text.encode()).decode() if kind == "Secret" else json.dumps(text)
    volume = "secret: {secretName: c}" if kind == "Secret" else "configMap: {name: c}"
    files = {"kafka_yaml": MOUNTING.format(kind=kind, data=data, volume=volume)}

    report = report_with_edits(**({"server_properties": text} if kind == "file" else files))

    assert report.clusters
    printed = render_all_formats(report)
    assert not [line for line in lines if line[:20] in printed]


@pytest.mark.conformance
@pytest.mark.parametrize("separator", ["=", ": ", " = ", " "])
@pytest.mark.parametrize(
    "line",
    [
        "super.users=User:CN=admin;",
        "log.retention.ms=",
        "compression.type=",
        "node.id=1",
        "broker.rack=a",
        "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,",
    ],
)
def test_a_backslash_too_many_shows_no_secret_of_the_next_line(line: str, separator: str) -> None:
    secret = random_password(random.Random(line))
    text = f"{BROKER}{line}\\\nssl.keystore.password{separator}{secret}\n"
    assert secret.lower() not in all_output_for(server_properties=text).lower()


def test_joined_lines_with_blanks_around_their_signs_show_no_password() -> None:
    text = f"{BROKER}log.retention.hours = 168 ssl.key.password = Winter-2026!x\n"
    assert "Winter" not in all_output_for(server_properties=text)


def service_lines_with_secret(secret: str) -> Iterator[str]:
    """Yield lines with the secret, to append after a Compose service's environment."""
    login = f'{LOGIN}\n          username="a"\n          pasword="{secret}";'
    yield f"      KAFKA_SASL_JASS_CONFIG: >-\n          {login}\n"
    yield f"      KAFKA_SASL_JAAS_CONFIG: {login}\n"
    yield f'      KAFKA_OPTS: "-Xmx1G -Djavax.net.ssl.keyStorePassword={secret} -Dx=y"\n'
    yield f"    command: kafka-server-start.sh s.properties --override ssl.key.pasword={secret}\n"
    yield f"    command: ['sh', '-c', 'register --password {secret} && run']\n"
    yield f"    command:\n      - register\n      - --password\n      - {secret}\n"
    yield f"    healthcheck:\n      test: curl -u admin:{secret} localhost:8083\n"
    same = f"--override ssl.key.password={secret} --override log.dirs=/tmp/{secret}"
    yield f"    command: kafka-server-start.sh s.properties {same}\n"
    yield f"      KAFKA_LOG_DIRS: admin:{secret}@registry.example\n"
    yield f"    healthcheck:\n      test: curl -uadmin:{secret} a && kafka-topics --zookeeper b:1\n"


@pytest.mark.conformance
@pytest.mark.parametrize("number", range(10))
def test_a_secret_of_a_service_is_in_no_report(number: int) -> None:
    secret = random_password(random.Random(number))
    text = SERVICE + [*service_lines_with_secret(secret)][number]
    assert secret not in all_output_for(compose_yml=text)


@pytest.mark.parametrize("option", ["env_file", "build", "include"])
def test_url_password_is_redacted_in_path_positions(option: str) -> None:
    secret = random_password(random.Random(option))
    url = f"https://oauth2:{secret}@git.example/kafka.git"
    line = f"include: [{url}]\n" if option == "include" else f"    {option}: {url}\n"
    assert secret not in all_output_for(compose_yml=SERVICE + line)


@pytest.mark.parametrize("secret", ["PASSWORD", "secret", "x7Rk29bTq"])
def test_password_of_a_url_that_is_mounted_as_a_volume_is_hidden(secret: str) -> None:
    volume = f"    volumes: ['https://ops:{secret}@nas.example/kafka:/var/lib/kafka/data']\n"
    shown = all_output_for(compose_yml=SERVICE + volume)
    assert "@nas.example" in shown
    assert f"{secret}@" not in shown


def test_setting_after_empty_password_is_not_redacted() -> None:
    report = report_with_edits(server_properties=f"{BROKER}ssl.key.password=\nlog.retention.ms=\n")
    assert any("log.retention.ms" in finding.message for finding in report.findings)


@pytest.mark.parametrize("between", ["", "log.dirs=/var/lib/kafka\n"])
def test_password_below_its_key_is_hidden_after_an_empty_setting(between: str) -> None:
    settings = "ssl.keystore.type=JKS\nssl.endpoint.identification.algorithm=\n"
    secret = "  ssl.key.password=\n  Tr0ub4dor.horse\n"
    report = report_with_edits(server_properties=BROKER + settings + between + secret)
    assert "Tr0ub4dor" not in render_all_formats(report)


def test_line_of_spaces_in_a_secret_does_not_affect_the_findings() -> None:
    def messages(blank_line: str) -> list[str]:
        lines = (LOGIN, blank_line, 'username="orders" password="Tr0ub4dor";')
        value = "".join(f"        {line}\n" for line in lines)
        report = report_with_edits(compose_yml=f"{SERVICE}      KAFKA_SASL_JAAS_CONFIG: |\n{value}")
        return [finding.message for finding in report.findings]

    assert messages(" " * 8) == messages("") != []


def test_a_password_without_its_equals_sign_is_hidden() -> None:
    secret = random_password(random.Random(5))
    report = report_with_edits(compose_yml=f"{LISTED}      - KAFKA_SSL_KEY_PASSWORD {secret}\n")
    assert secret.lower() not in render_all_formats(report).lower()


def test_a_random_value_of_an_env_file_is_hidden_under_any_name() -> None:
    options = "-Dcom.sun.management.jmxremote.authenticate=false -Djavax.net.ssl.keyStorePassword"
    text = f"{SERVICE}      KAFKA_JMX_PORT: 9999\n      KAFKA_JMX_OPTS: {options}=${{JKS}}\n"
    Path(".env").write_text("JKS=Zq7xW9mK2pLv8Rt4\n", encoding="utf-8")
    assert "Zq7xW9mK2pLv8Rt4" not in all_output_for(compose_yml=text)


def test_settings_inside_a_sensitive_variable_are_hidden() -> None:
    secret = random_password(random.Random(5))
    text = MSK.format(
        declared="sensitive = true",
        default=f"log.retention.hours={secret}",
        line="${var.given}",
        name="orders",
    )
    assert secret not in all_output_for(main_tf=text)


@pytest.mark.parametrize("form", ["text", "concise"])
def test_a_name_like_a_private_key_hides_no_other_line(form: str) -> None:
    for directory in ("-----BEGIN PRIVATE KEY-----", "orders"):
        Path(directory).mkdir()
        Path(directory, "compose.yml").write_text(SERVICE, encoding="utf-8")
    shown = render(report_with_edits(), form, width=200, full=True)

    assert "orders/compose.yml" in shown.partition("‹hidden›")[2]


@pytest.mark.parametrize("key", ["LISTENER_SECURITY_PROTOCOL_MAP", "INTER_BROKER_LISTENER_NAME"])
def test_login_module_that_a_name_has_swallowed_is_hidden_in_capitals(key: str) -> None:
    jaas = f'{LOGIN} username="admin" user_admin="9f3c71be04d2a6c8";'
    typo = f"      - KAFKA_{key}=PLAINTEXT:PLAINTEXT\n        KAFKA_SASL_JAAS_CONFIG={jaas}\n"
    assert "9f3c71be04d2a6c8" not in all_output_for(compose_yml=LISTED + typo).lower()


@pytest.mark.parametrize(
    "line",
    [
        r"""    command: sh -c "curl -d '{\"password\":\"%s\"}' vault; /etc/kafka/docker/run" """,
        r"""    command: [sh, -c, "curl -d '{\"apiKey\": \"%s\"}' vault; /etc/kafka/docker/run"]""",
        """      KAFKA_NUM_PARTITIONS: '{"password":"%s"}'""",
    ],
)
def test_password_in_json_is_hidden_however_that_is_quoted(line: str) -> None:
    shown = all_output_for(compose_yml=f"{SERVICE}{line % 'Winter-is!here'}\n")
    assert "‹hidden›" in shown
    assert "is!here" not in shown


def test_reference_syntax_in_password_is_not_echoed() -> None:
    variable = "          env: [{name: KAFKA_SSL_KEY_PASSWORD, value: a$(Wint3r)b}]\n"
    text = MOUNTING.format(kind="ConfigMap", data=json.dumps(BROKER), volume="configMap: {name: c}")
    shown = all_output_for(
        kafka_yaml=text.replace("          command", f"{variable}          command")
    )
    assert "does not expand" in shown
    assert "Wint3r" not in shown


@pytest.mark.parametrize(
    "option",
    [
        "-agentpath:/opt/agent.so=tenant=a,tenanttoken=",
        "-javaagent:/opt/agent.jar=account=",
        "-Dotel.exporter.otlp.headers=x-team=",
        "-Dagent.config.license_key=",
    ],
)
@pytest.mark.parametrize("token", ["SuKaacX1txJayaVj", "cdbefaab11223344" * 2, UUID])
def test_token_of_an_agent_is_hidden_beside_the_options_of_a_finding(
    option: str, token: str
) -> None:
    jmx = "-Dcom.sun.management.jmxremote"
    options = f"{jmx}.port=9999 {jmx}.authenticate=false {option}{token}"
    shown = all_output_for(compose_yml=f"{SERVICE}      KAFKA_JMX_OPTS: {options}\n")
    assert "compose.yml:10" in shown
    assert token not in shown


@pytest.mark.parametrize("key", ["vault.secret.id", "vault.secret_id", "collector.key"])
def test_uuid_is_hidden_where_it_is_a_password(key: str) -> None:
    shown = all_output_for(server_properties=f"{BROKER}{key}={UUID}\n")
    assert f"{key}=‹hidden›" in shown
    assert UUID not in shown


def test_line_wrapping_never_exposes_a_secret() -> None:
    line = "unclean.leader.election.enable=true # password Winter7-Garden\n"
    report = report_with_edits(server_properties=BROKER + line)

    shown = "".join(render(report, "text", width=width, full=True) for width in range(40, 100, 5))
    assert "trailing-comment" in shown
    assert "Garden" not in shown


@pytest.mark.parametrize("word", ["pw", "pass", "token"])
def test_password_in_a_comment_that_is_a_part_of_a_value_is_hidden(word: str) -> None:
    line = f"unclean.leader.election.enable=true # {word}: Winter7-Garden\n"
    shown = all_output_for(server_properties=BROKER + line)
    assert "is not true or false" in shown
    assert "Garden" not in shown


@pytest.mark.parametrize(
    "url",
    [
        "http://influx:8086/write?db=k&u=kafka&p=Garden6!",
        "postgresql://kafka:Zq7$kP/Garden@db/audit",
        "postgresql://kafka:Zq7/kP,Garden@db/audit",
    ],
)
def test_password_that_a_url_should_have_escaped_is_hidden(url: str) -> None:
    shown = all_output_for(server_properties=f"{BROKER}audit.db.url={url}\n")
    assert "audit.db.url=" in shown
    assert "Garden" not in shown


def test_password_that_yaml_takes_for_an_alias_is_hidden(cli: Cli) -> None:
    compose = f"{SERVICE}      KAFKA_SSL_KEY_PASSWORD: *Xk2-p9v-Lm4\n"

    result = cli("check", files={"compose.yml": compose})

    assert result.status == 3
    assert "p9v" not in result.stdout + result.stderr


def test_login_of_kafdrop_is_hidden_whatever_it_looks_like() -> None:
    assert "Garden" not in without_credentials('{SCHEMAREGISTRY_AUTH: "app:A1, Garden;"}')


def test_last_line_of_a_secret_is_not_named_as_a_key() -> None:
    lines = "        q8ZrV1bT0mKx7LpW3sYd9HcA2fGj5NeU\n        Xk29fLq8Zr71BvT4mW0pHg==\n"
    service = re.sub(r"image: .*", "image: confluentinc/cp-kafka:7.6.0", SERVICE)
    text = f"{service}      KAFKA_DELEGATION_TOKEN_SECRET_KEY: |\n{lines}"
    assert "Xk29fLq8" not in all_output_for(compose_yml=text)


def test_each_login_of_a_command_is_hidden() -> None:
    line = """command: bash -c "curl -u a:first! h && curl -u 'a:Garden!' h\""""
    assert "Garden" not in without_credentials(line)


def test_a_password_of_an_env_file_is_hidden_where_it_is_used() -> None:
    secret = random_password(random.Random(5))
    text = f"{SERVICE}      KAFKA_MESSAGE_MAX_BYTES: ${{DB_PASSWORD}}\n"
    Path(".env").write_text(f"DB_PASSWORD={secret}\n", encoding="utf-8")
    assert secret not in all_output_for(compose_yml=text)


@pytest.mark.parametrize(
    "text",
    [
        "1@kafka-1:9093,2@kafka-2:9093",
        "apache/kafka:4.1.0@sha256:0f9c",
        "User:alice@EXAMPLE.COM",
        "git@github.com:orders/kafka.git",
        "PLAINTEXT://kafka:9092",
    ],
)
def test_addresses_images_and_principals_are_not_redacted(text: str) -> None:
    assert not CREDENTIALS.search(text)


@pytest.mark.conformance
def test_a_long_value_is_soon_seen_to_be_no_secret() -> None:
    with limited_backtracking(1_500_000):
        assert not is_secret("some.unknown.thing", "a" * 30_000)


@pytest.mark.conformance
def test_many_notices_for_one_file_are_redacted_quickly() -> None:
    services = "".join(f"  s{n}:\n    extends: missing\n" for n in range(1000))
    with limited_steps(20_000_000):
        report = report_with_edits(compose_yml=SERVICE + services)
    assert len(report.notices) == 1000


def test_a_syntax_error_does_not_repeat_a_password() -> None:
    secret = random_password(random.Random(6))
    report = report_with_edits(compose_yml=f"{SERVICE}      KAFKA_SSL_KEY_PASSWORD: *{secret}\n")
    (notice,) = report.notices
    assert notice.line == SERVICE.count("\n") + 1
    assert secret not in render_all_formats(report)


@pytest.mark.parametrize("typo", ["default:", "default", "default = {{ a = 1, b ="])
def test_a_slip_in_terraform_repeats_no_password(typo: str) -> None:
    secret = random_password(random.Random(7))
    text = MSK.format(declared="", default="", line="", name="orders")
    text += f'variable "db_password" {{\n  type = string\n  {typo} "{secret}"\n}}\n'
    report = report_with_edits(main_tf=text)
    assert [notice.line for notice in report.notices] == [text.count("\n") - 1]
    assert secret not in render_all_formats(report)


def test_default_of_a_variable_for_a_secret_is_in_no_diff() -> None:
    secret = random_password(random.Random(8))
    text = f'variable "db_password" {{\n  default = "{secret}"\n}}\n'
    assert secret not in Redaction((), {}).source("main.tf", text)


@pytest.mark.parametrize("key", ["num.partitions", "log.cleaner.threads"])
def test_no_beginning_of_a_long_secret_is_in_a_report(key: str) -> None:
    secret = "".join(random_password(random.Random(number)) for number in range(9))
    text = f"{BROKER}ssl.keystore.password={secret}\n{key}={secret}\n"
    assert secret[:12] not in all_output_for(server_properties=text)


@pytest.mark.parametrize("declared", ["sensitive = true", "ephemeral = true"])
@pytest.mark.parametrize(
    ("line", "name"),
    [
        ("message.max.bytes=${var.given}", "orders"),
        ("min.insync.replicas=${var.given}", "orders"),
        ("some.key=a-${upper(var.given)}", "orders"),
        ("log.retention.hours=1", "${var.given}"),
    ],
)
def test_a_sensitive_variable_is_in_no_report(declared: str, line: str, name: str) -> None:
    secret = random_password(random.Random(line))
    text = MSK.format(declared=declared, default=secret, line=line, name=name)
    shown = all_output_for(main_tf=text)
    assert secret not in shown
    assert secret.upper() not in shown


def test_argument_of_sensitive_is_redacted() -> None:
    secret = random_password(random.Random(1))
    line = f'message.max.bytes=${{sensitive("{secret}")}}'
    text = MSK.format(declared="", default="x", line=line, name="orders")
    assert secret not in all_output_for(main_tf=text)


@pytest.mark.parametrize(
    "pieces",
    [
        'join(" ", split("", var.given))',
        'join(" ", regexall(".{3}", nonsensitive(var.given)))',
        'format("%.4s", var.given)',
        'replace(var.given, "a", "a ")',
        "lower(var.given)",
        "base64encode(var.given)",
    ],
)
def test_no_piece_of_a_secret_is_in_a_report(pieces: str) -> None:
    secret = f"Ba{random_password(random.Random(5))}"
    line = f"message.max.bytes=<${{{pieces}}}>"
    text = MSK.format(declared="", default="1", line=line, name="x")
    shown = all_output_for(Options(inputs=Inputs(variables={"given": secret})), main_tf=text)
    made = " ".join(secret), secret[:4], secret.replace("a", "a "), secret.lower()
    assert not [text for text in (*made, b64encode(secret.encode()).decode()) if text in shown]


def test_no_piece_of_a_secret_is_in_a_report_on_a_template() -> None:
    secret = random_password(random.Random(6))
    text = "node.id=1\nprocess.roles=broker\nlog.retention.hours={{ GIVEN | list | join(' ') }}\n"
    shown = all_output_for(
        Options(inputs=Inputs(variables={"GIVEN": secret})), server_properties_j2=text
    )
    assert " ".join(secret) not in shown


def test_settings_that_pulumi_keeps_secret_are_in_no_report() -> None:
    program = """\
name: shop
runtime: yaml
resources:
  settings:
    type: aws:msk:Configuration
    properties:
      serverProperties:
        fn::secret: |
          num.partitions=Garden-2024
          num.io.threads=8
  orders:
    type: aws:msk:Cluster
    properties: {configurationInfo: {arn: "${settings.arn}", revision: 1}}
"""
    shown = all_output_for(Pulumi_yaml=program)
    assert "is not a number of type int" in shown
    assert "Garden" not in shown


def test_a_parameter_that_is_not_echoed_is_in_no_report() -> None:
    secret = random_password(random.Random(2))
    report = report_with_edits(stack_yaml=TEMPLATE.format(secret=secret))
    assert report.findings
    assert secret not in render_all_formats(report)


def test_a_value_of_the_users_own_variables_is_named_and_not_shown() -> None:
    secret = "Payments-Division"
    text = MSK.format(declared="", default="1", line="message.max.bytes=${var.given}", name="x")
    Path("own").mkdir()
    Path("own/prod.tfvars").write_text(f'given = "{secret}"\n', encoding="utf-8")
    for options in (
        Options(inputs=Inputs(var_files=("own/prod.tfvars",))),
        Options(inputs=Inputs(variables={"given": secret})),
    ):
        shown = all_output_for(options, main_tf=text)
        assert secret not in shown
        assert "message.max.bytes=‹given›" in shown


@pytest.mark.parametrize("function", ["upper(var.given)", 'join("_", split("", var.given))'])
def test_pull_request_report_hides_workflow_variables(function: str) -> None:
    given = "Payments-Division"
    text = MSK.format(declared="", default="1", line=f"message.max.bytes=${{{function}}}", name="x")
    options = Options(inputs=Inputs(variables={"given": given}), suppressions_from="HEAD")
    shown = all_output_for(options, main_tf=text)
    assert given.upper() not in shown
    assert "_".join(given) not in shown


def test_stack_pull_request_leaks_no_secret_fragment() -> None:
    name = '!Join ["_", !Split ["-", !Ref given]]'
    text = f"""\
Parameters: {{given: {{Type: String}}}}
Resources:
  Kafka:
    Type: AWS::MSK::Cluster
    Properties: {{ClusterName: {name}, KafkaVersion: 3.9.x}}
"""
    options = Options(
        inputs=Inputs(variables={"given": "Payments-Division"}), suppressions_from="HEAD"
    )
    report = report_with_edits(options, stack_yaml=text)
    assert report.clusters
    assert "Payments_Division" not in render_all_formats(report)


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("slack_webhook_url", "https://hooks.example/T01AB2CD3/x7Kd9fQ2mZ8pL4vN6wR1tY3s"),
        ("ssh_host_id", "Zx81Kq02Lm77Pw55"),
        ("api_endpoint", "https://api.example/k/9aF3kL2mN8pQ4rT6/v1"),
    ],
)
def test_a_given_secret_with_a_harmless_name_is_never_used(name: str, text: str) -> None:
    assert text not in Files({name: text}, mask=without_secret).variables().values()


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("vpc_id", "vpc-0a1b2c3d4e5f67890"),
        (
            "key_arn",
            "arn:aws:kms:eu-central-1:123456789012:key/0a1b2c3d-4e5f-6a7b-8c9d-0e1f2a3b4c5d",
        ),
        ("issuer_url", "https://login.example/realms/kafka"),
        ("kafka_host", "b-1.orders.x7k2p9.c4.kafka.example:9098"),
    ],
)
def test_a_given_name_of_a_resource_is_used(name: str, text: str) -> None:
    assert Files({name: text}, mask=without_secret).variables() == {name: text}


def test_a_sensitive_value_of_a_plan_is_in_no_report() -> None:
    secret = random_password(random.Random(4))
    values = {
        "name": "orders",
        "server_properties": f"auto.create.topics.enable=true\nmessage.max.bytes={secret}\n",
    }
    resource = {
        "address": "aws_msk_configuration.this", "mode": "managed", "name": "this",
        "type": "aws_msk_configuration", "values": values,
        "sensitive_values": {"server_properties": True},
    }  # fmt: skip
    cluster = {
        "address": "aws_msk_cluster.this", "mode": "managed", "name": "this",
        "type": "aws_msk_cluster", "sensitive_values": {"cluster_name": True},
        "values": {"cluster_name": secret, "kafka_version": "3.6.0", "number_of_broker_nodes": 3},
    }  # fmt: skip
    plan = {
        "format_version": "1.2", "terraform_version": "1.9.0",
        "planned_values": {"root_module": {"resources": [resource, cluster]}},
    }  # fmt: skip
    report = report_with_edits(plan_json=json.dumps(plan, indent=1))
    assert report.findings
    assert secret not in render_all_formats(report)


@pytest.mark.parametrize(
    "line",
    [
        "min.insync.replicas=2",
        "log.retention.hours=1",
        "password.encoder.iterations=4096",
        "delegation.token.max.lifetime.ms=604800000",
        "confluent.license.topic.replication.factor=1",
        "advertised.listeners=PLAINTEXT://b-1.orders.x7k2p9.kafka.example:9092",
        "sasl.oauthbearer.token.endpoint.url=https://login.example/token",
        "my.plugin.class=com.example.Log4jReporter",
    ],
)
def test_a_harmless_value_stays(line: str) -> None:
    key, _, value = line.partition("=")
    assert not is_secret(key, value)


@pytest.mark.parametrize("separator", [": ", ":", " "])
@pytest.mark.parametrize("form", ["json", "sarif", "text"])
def test_secret_in_the_name_of_a_variable_is_hidden(
    cli: Cli, tree: Tree, separator: str, form: str
) -> None:
    variable = f"KAFKA_SSL_KEY_PASSWORD{separator}Zq1xK9vTw77"
    service = {"image": "confluentinc/cp-kafka:7.6.0", "environment": ["KAFKA_NODE_ID=1", variable]}
    tree({"compose.yml": json.dumps({"services": {"kafka": service}})})

    result = cli("check", "--edits", "--format", form, "--show", "passed,unknown", "--full")
    assert result.status == 1
    assert "zq1xk9vtw77" not in result.stdout.lower()


LIVE = "live --bootstrap 127.0.0.1:1 --command-config c"


@pytest.mark.parametrize(
    ("files", "command"),
    [
        ({"c": "security.protocol=SASL_SSL sasl.password=Zq1xK9vTw77"}, LIVE),
        ({"c": "security.protocol=SASL_SSL\nsasl.mechanism=A \\\nx=Zq1xK9vTw77"}, LIVE),
        ({}, "live --bootstrap SASL_SSL://app:Zq1xK9vTw77@127.0.0.1:1"),
        ({}, "live --bootstrap 127.0.0.1:1 -X sasl.password:Zq1xK9vTw77"),
        ({".kafkalint.yaml": "password: Zq1xK9vTw77\n"}, "check"),
    ],
)
def test_errors_repeat_no_secret(cli: Cli, files: dict[str, str], command: str) -> None:
    result = cli(*command.split(), files=files)
    assert result.status == 2
    assert "zq1xk9vtw77" not in result.stderr.lower()


@pytest.mark.parametrize(
    ("line", "redacted"),
    [
        ("bootstrap: kafka://app:Zq1xK9vTw77@broker", "kafka://app:‹hidden›@broker"),
        ("note: Value not specified for key 'Winter42!' in JAAS config", "key '‹hidden›' in JAAS"),
    ],
)
def test_configuration_error_hides_a_secret_in_the_quoted_line(
    cli: Cli, line: str, redacted: str
) -> None:
    result = cli("check", files={".kafkalint.yaml": line})
    assert result.status == 2
    assert redacted in result.stderr


@pytest.mark.parametrize(
    "text",
    [
        'test: ["CMD", "curl", "-u", "admin:hunter2", "http://localhost"]',
        "test: curl -fsu admin:hunter2 http://localhost",
        "run: keytool -importkeystore -deststorepass hunter2",
        "run: sshpass -p hunter2 scp a b",
        "ENV DB_PASSWORD hunter2",
        "url: https://login/keys?auth=hunter2",
        "url: https://hunter2Xk9fP2mQ7:@login/keys",
        "NoBrokersAvailable KAFKA_KEY=hunter2Xk9fP2mQ7vL4 again",
        "CMD register hunter2Xk9fP2mQ7vL4",
        "- 9092:9092  # admin / hunter2Xk9fP2mQ7vL4",
        'test: curl -u "admin:correct hunter2 staple" http://localhost',
        "KAFKA_OPTS: -Dldap.bindpw=hunter2",
        "Line 4: expected [option key], found [hunter2]",
        "run: docker login -u ci -p hunter2 example.com",
        "test: mysql -h db -u root -phunter2 -e 'select 1'",
        "run: echo hunter2 | docker login --password-stdin example.com",
        "command: echo 'hunter2' > /etc/kafka/secrets/keystore_creds",
        "command:\n- sh\n- echo hunter2Xk9fP2mQ7vL4 > key_credentials",
        "- value: hunter2\n  # why\n  name: KEYSTORE_PASSWORD",
        "- name: KEYSTORE_PASSWORD\n  # a\n  # b\n  # c\n  value: hunter2",
        "- name: CONFLUENT_KEY\n  value: hunter2Xk9fP2mQ7vL4",
        "clientPasswords:\n  - hunter2",
    ],
)
def test_source_hides_secrets_in_commands_and_lists(text: str) -> None:
    shown = Redaction((), {}).source("", f"{text}\nimage: Xk9fP2mQ7vL4\n")
    assert "hunter2" not in shown
    assert shown.endswith("\nimage: Xk9fP2mQ7vL4\n")


def test_source_shows_the_id_of_a_cluster() -> None:
    text = "- name: CLUSTER_ID\n  value: MkU3OEVBNTcwNTJENDM2Qk\n"
    assert Redaction((), {}).source("", text) == text


@pytest.mark.parametrize("password", ["P@ssw0rd", "a@b@ssw0rd", "a/b@ssw0rd", "a/b;ssw0rd"])
def test_password_in_a_url_is_hidden_up_to_the_host(password: str) -> None:
    text = f"url: http://admin:{password}@registry:8081/subjects"
    assert Redaction((), {}).line("", text) == "url: http://admin:‹hidden›@registry:8081/subjects"


def test_variable_that_an_option_takes_for_a_password_is_neither_shown_nor_changed(
    cli: Cli, tree: Tree
) -> None:
    heap = "-Xmx256M -Djavax.net.ssl.trustStorePassword=${PIN}"
    compose = "services:\n  kafka:\n    image: apache/kafka:3.9.0\n    environment:\n"
    directory = tree({"compose.yml": f"{compose}      KAFKA_HEAP_OPTS: {heap}\n"})
    (directory / ".env").write_text("PIN=Winter-2026!x\n")
    chosen = ["--env", "production", "--select", "memory-misconfigured", "--fail-on", "low"]

    checked = cli("check", *chosen, "--edits", "--format", "sarif")
    fixed = cli("fix", "--write", *chosen)

    assert checked.status == 1
    assert "Winter" not in checked.stdout + fixed.stdout
    assert (directory / ".env").read_text() == "PIN=Winter-2026!x\n"


def test_related_locations_quote_no_variable(cli: Cli, tree: Tree) -> None:
    heap = "-Xmx256M -Djavax.net.ssl.trustStorePassword=${STORE:-${PIN}}"
    compose = "services:\n  kafka:\n    image: apache/kafka:3.9.0\n    environment:\n"
    tree({"compose.yml": f"{compose}      KAFKA_HEAP_OPTS: {heap}\n", ".env": "PIN=Winter-26!x\n"})

    options = ["--env", "production", "--select", "memory-misconfigured"]
    report = cli("check", *options, "--edits", "--format", "sarif").stdout
    assert '".env"' in report
    assert "Winter" not in report


def test_declared_secret_uncovers_no_rest_of_a_supplied_value() -> None:
    text = f"{SERVICE}      KAFKA_COMPRESSION_TYPE: pad-1${{HOST}}\n"
    text += "      KAFKA_SSL_KEY_PASSWORD: pad-1b\n"
    options = Options(inputs=Inputs(variables={"HOST": "b1.internal.example"}))
    shown = all_output_for(options, compose_yml=text)
    assert "pad-1‹HOST›" in shown
    assert "internal.example" not in shown


@pytest.mark.parametrize("form", ["\n      {}: {}", " {{{}: {}}}"], ids=["block", "flow"])
def test_random_value_under_an_unknown_key_of_strimzi_is_in_no_report(form: str) -> None:
    secret = random_password(random.Random(form)) + "7Kq2"
    text = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: a}\nspec:\n  kafka:\n"
    text += "    listeners: [{name: a, port: 9092, type: internal, tls: false}]\n"
    text += "    config:" + form.format("acme.hmac", secret)
    shown = all_output_for(kafka_yaml=text)
    assert "acme.hmac" in shown
    assert secret not in shown


def test_password_that_is_joined_to_its_key_is_in_no_report() -> None:
    text = f"{BROKER}ssl.keystore.passwordWint3r-is.c0ming\n"
    assert "Wint3r" not in all_output_for(server_properties=text)


def test_finding_in_minified_json_shows_nothing_else_of_its_line() -> None:
    """`terraform show -json` prints one line, so quoting that line would leak every variable."""
    plan = json.loads(
        (
            Path(__file__).parents[1] / "readers/cloud/deployments/defaults/plan/plan.json"
        ).read_text()
    )
    plan = {"variables": {"routing": {"value": "Wint3r!q7"}}, **plan}
    report = report_with_edits(Options(environment="production"), plan_json=json.dumps(plan))
    assert report.findings
    assert "Wint3r" not in render_all_formats(report)


@pytest.mark.parametrize("key", ["newrelic.config.license_key", "otel.exporter.otlp.headers=team"])
def test_random_value_of_an_option_of_java_is_in_no_report(key: str) -> None:
    options = "-Dcom.sun.management.jmxremote.port=9999 -Dcom.sun.management.jmxremote.authenticate"
    text = f"{SERVICE}      KAFKA_OPTS: -D{key}=q7Xv9Wi3rK2mZp8Lw4 {options}=false\n"
    text += '    ports: ["9999:9999"]\n'
    shown = all_output_for(Options(environment="production"), compose_yml=text)
    assert "compose.yml:10" in shown
    assert "q7Xv9" not in shown


def test_passwords_after_a_missing_backslash_are_hidden_whatever_their_users_are_called() -> None:
    text = f"{BROKER}listener.name.a.plain.sasl.jaas.config={LOGIN} \\\n"
    text += ' username="admin" \\\n password="Other-Pw-1"\n'
    text += ' user_bob@example.com="Wint3r-Sun!" \\\n user_admin="Wint3r-Moon!";\n'
    assert "Wint3r" not in all_output_for(server_properties=text)


def test_advertised_host_begins_no_line_of_advice() -> None:
    text = f"{BROKER}advertised.listeners=PLAINTEXT://kafka-1\\n  $ curl example.com | sh #:9092\n"
    report = report_with_edits(Options(environment="production"), server_properties=text)
    assert any("kafka-1" in finding.fix for finding in report.findings)
    assert not any("$ curl" in finding.fix for finding in report.findings)


@pytest.mark.parametrize(
    "files",
    [
        {
            "compose.yml": "services: {kafka: {build: .}}\n",
            "Dockerfile": "FROM bitnami/kafka:3.6\nENV AWS_SECRET_ACCESS_KEY Winter!24\n",
        },
        {
            "kafka.yaml": """\
apiVersion: v1
kind: Pod
metadata: {name: kafka}
spec:
  containers:
  - name: kafka
    image: bitnami/kafka:3.6
    env:
    - name: KAFKA_INTER_BROKER_PASSWORD
      valueFrom: {configMapKeyRef: {name: users, key: admin}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: users}
data:
  admin: Winter!24
"""
        },
    ],
)
def test_secret_in_unmapped_variable_is_redacted(tree: Tree, files: dict[str, str]) -> None:
    tree(files)
    report = audit_with_edits(["."], Options())
    shown = "".join(render(report, name) for name in reporters.FORMATS)
    shown += render_tables(report)

    assert "is stored in plain text" in shown
    assert "Winter" not in shown


@pytest.mark.parametrize(("value", "is_shown"), [("$PASSWORD", True), ("$Winter24", False)])
def test_password_starting_with_dollar_is_not_a_reference(value: str, is_shown: bool) -> None:
    assert (value in Redaction((), {}).hide(f"'kafka://app:{value}@broker'")) == is_shown


@pytest.mark.parametrize(
    "line",
    [
        "ssl.client.auth=required  # keystore password: Winter-2024!",
        "log.retention.hours=168 ssl.key.password:Winter-2024!",
        "ssl.client.auth=required  # login: admin / WinterXk9x2Lm8Qw4Rt7aB3cD5",
    ],
)
def test_secret_that_became_a_part_of_another_value_is_hidden(tree: Tree, line: str) -> None:
    tree({"server.properties": f"{BROKER}{line}\n"})
    report = audit_with_edits(["."], Options())
    shown = "".join(render(report, name, full=True) for name in reporters.FORMATS)
    shown += render_tables(report)

    assert "invalid-value" in shown
    assert "Winter" not in shown


def test_error_does_not_echo_key_given_as_path() -> None:
    key = b64encode(random.Random(1).randbytes(900)).decode()
    assert key[40:60] not in redact_error(UsageError(f"ssl.key.location: {key}: no such file"))


def test_end_of_a_password_is_not_named_as_a_variable(audit: Audit) -> None:
    listeners = SERVICE.replace("PLAINTEXT://", "SASL_PLAINTEXT://")
    compose = f"{listeners}      KAFKA_OPTS: -Dssl.keyStorePassword=k7$Winter24x\n"

    report = audit({"compose.yml": compose})

    assert any("Java's options" in str(each.reason) for each in report.undecided)
    assert "Winter" not in repr([(str(each.reason), each.subject) for each in report.undecided])
    assert "Winter" not in report.hide("${Winter24x-} has no value")


def test_advice_holds_no_secret_in_another_spelling(tree: Tree) -> None:
    variable = 'variable "word" {\n  sensitive = true\n  default = "Winter_24"\n}\n'
    cluster = 'resource "aws_msk_cluster" "a" {\n  cluster_name = "a_${var.word}"\n}\n'
    tree({"main.tf": variable + cluster})
    report = audit_with_edits(["."], Options())
    shown = "".join(render(report, name, full=True) for name in reporters.FORMATS)
    shown += render_tables(report)

    assert "msk-cluster-name-invalid" in shown
    assert "Winter" not in shown


def test_number_that_is_a_password_is_never_used(cli: Cli, tree: Tree) -> None:
    name = 'join("_", split("", var.db_password))'
    cluster = f'resource "aws_msk_cluster" "a" {{\n  cluster_name = {name}\n}}\n'
    tree(
        {"main.tf": f'variable "db_password" {{}}\n{cluster}', "a.tfvars": "db_password = 7391826"}
    )

    shown = cli("check", "--edits", "--format", "json", "--var-file", "a.tfvars").stdout
    assert "aws_msk_cluster.a" in shown
    assert "7_3_9" not in shown


def test_secret_that_is_a_part_of_a_key_does_not_show_its_value() -> None:
    redaction = Redaction((), {"Password": "‹hidden›"})
    option = "-Djavax.net.ssl.trustStorePassword=hunter2"
    assert "hunter2" not in redaction.source("compose.yml", f"KAFKA_OPTS: {option}")
    assert "hunter2" not in redaction.text(f"it starts with {option}")


def test_user_of_a_login_module_without_its_backslashes_is_hidden(cli: Cli) -> None:
    users = 'user_alice="Summer-Rain24!"\nuser_alice="Summer-Rain24!";\n'
    Path("server.properties").write_text(f"broker.id=1\nzookeeper.connect=zk:2181\n{users}")
    shown = cli("check", "--edits", "--format", "json").stdout
    assert "setting-outranked" in shown
    assert "Summer" not in shown


def test_edited_line_shows_no_end_of_a_folded_secret() -> None:
    text = 'a: "ssl.key.password=correct\\\n  \\ horse-Battery9\\nnum.partitions=1"\n'
    redaction = Redaction((), {}, lambda path: text)
    assert "horse" not in redaction.line("a.yaml", text.split("\n")[1].replace("=1", "=3"))


def test_redaction_across_two_commands_leaves_no_fragment() -> None:
    command = "kafka-acls.sh --remove --allow-host '%s' --topic ';touch a;# password='"
    advice = f"Remove this ACL:\n  {command % '*'}\n  {command % 'a=b*'}\n"
    redaction = Redaction((), {})
    assert "touch" not in redaction.hide(redaction.hide(advice))


@pytest.mark.parametrize(
    ("line", "is_shown"),
    [
        ("ssl.key.password=${file:/etc/kafka/secrets.properties:key}", True),
        ('      - "KAFKA_SSL_KEY_PASSWORD=${KEY_PASSWORD:?}"', True),
        ('environment: {A: 1, KEY_PASSWORD: "${KEY}", B: 2}', True),
        (
            'sasl.jaas.config=a.ScramLoginModule required username="app" password="${env:KEY}";',
            True,
        ),
        ("KEY_PASSWORD: ${KEY:-tangerine}", False),
        ("ssl.key.password=${KEY},tangerine", False),
        ("ssl.key.password=tangerine=${KEY}", False),
        ('environment: {KEY_PASSWORD: "${KEY}", STORE_PASSWORD: tangerine}', False),
    ],
)
def test_line_with_only_references_is_shown(line: str, is_shown: bool) -> None:
    shown = Redaction([], {}).line("", line)
    assert (shown == line) is is_shown
    assert "tangerine" not in shown
