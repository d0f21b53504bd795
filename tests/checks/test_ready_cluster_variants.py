"""Changes to a production-ready cluster are reported only if they keep it from starting."""

import pytest
import yaml
from invocation import Audit, audit_files
from ready_clusters import example

from kafkalint.engine.rules.problem_type import Severity

SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required"
MAP = "listener.security.protocol.map=CLIENTS:SASL_SSL"
LISTENERS = "listeners=CLIENTS://:9092,CONTROLLER://:9093,BROKERS://:9094"
SASL_BETWEEN_BROKERS = (
    f"{MAP},CONTROLLER:SSL,BROKERS:SASL_SSL",
    "sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512",
    f"listener.name.brokers.scram-sha-512.sasl.jaas.config={SCRAM} "
    'username="broker" password="<password>";',
)


pytestmark = pytest.mark.usefixtures("tree")


def codes_of(files: dict[str, str], *select: str) -> set[str]:
    report = audit_files(files, select=select)
    shown = [finding for finding in report.findings if finding.severity >= Severity.MEDIUM]
    return {finding.code or finding.rule.id for finding in shown}


def vms(*settings: str, node: str = "kafka-") -> dict[str, str]:
    """Return the property files of examples/vms, with `settings` applied to matching nodes.

    A setting is "key=value", or a bare key to remove. A node matches if its path contains `node`.
    """
    keys = {setting.partition("=")[0] for setting in settings}
    added = [setting for setting in settings if "=" in setting]
    files = {path: text for path, text in example("vms").items() if "server.properties" in path}
    for path, text in files.items():
        if node in path:
            kept = [line for line in text.splitlines() if line.partition("=")[0] not in keys]
            files[path] = "\n".join([*kept, *added, ""])
    return files


@pytest.mark.slow
@pytest.mark.parametrize(
    ("users", "expected"),
    [
        ("User:admin", {"no-subject"}),
        ("User:kafka-1;User:kafka-2;User:kafka-3", {"no-subject"}),
        ("User:CN=kafka, OU=data", {"no-subject"}),
        ("User:CN = kafka", {"no-subject"}),
        ("User:cn=kafka", {"no-subject"}),
        ('"User:CN=kafka;User:admin"', {"subject-quoted"}),
        ("User:CN=kafka,OU=Data Platform,STREET=Main,ST=NY; User:admin", set()),
        (r"User:CN=kafka,O=Shop\\, Inc.", set()),
        ("User:1.2.840.113549.1.9.1=#1603614062,CN=kafka", set()),
    ],
)
def test_controllers_with_certificates_need_a_subject(users: str, expected: set[str]) -> None:
    assert codes_of(vms(f"super.users={users}")) == expected


@pytest.mark.parametrize(
    "setting",
    [
        "ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/",
        "listener.name.controller.principal.builder.class=com.example.SpiffeBuilder",
    ],
)
def test_short_names_may_suffice_with_other_settings(setting: str) -> None:
    assert "no-subject" not in codes_of(vms("super.users=User:kafka", setting))


@pytest.mark.parametrize(
    "setting",
    [
        "ssl.principal.mapping.rules=DEFAULT",
        "listener.name.clients.ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/",
    ],
)
def test_rules_that_keep_the_subjects_of_nodes_do_not_help(setting: str) -> None:
    assert "no-subject" in codes_of(vms("super.users=User:kafka", setting))


@pytest.mark.parametrize(
    ("users", "severity"),
    [
        ('"User:CN=kafka-1;User:CN=kafka-2;User:CN=kafka-3;User:admin"', Severity.CRITICAL),
        ('"User:admin;User:CN=kafka;User:CN=ops"', Severity.MEDIUM),
    ],
)
def test_malformed_subject_is_critical_if_it_names_a_node(
    audit: Audit, users: str, severity: Severity
) -> None:
    report = audit(vms(f"super.users={users}"), select=("inter-broker-principal-unauthorized",))
    assert max(finding.severity for finding in report.findings) is severity


ACCESS_RULE = "inter-broker-principal-unauthorized"
ALLOW_EVERYONE = "allow.everyone.if.no.acl.found=true"
ANONYMOUS_VOTERS = f"{MAP},CONTROLLER:PLAINTEXT,BROKERS:SSL"
DYNAMIC_QUORUM = ("controller.quorum.voters", "controller.quorum.bootstrap.servers=kafka-1:9093")
RULES = "ssl.principal.mapping.rules"
SHORTEN = "RULE:^CN=(.*?),.*$/$1/,DEFAULT"
NODE_SUBJECTS = ";".join(f"User:CN=kafka-{number},O=Shop" for number in (1, 2, 3))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ((ANONYMOUS_VOTERS,), {"anonymous"}),
        (("super.users",), {"no-super-users"}),
        (("super.users=User:kafka",), {"no-subject"}),
        ((ANONYMOUS_VOTERS, "super.users=User:ANONYMOUS"), set()),
        ((ANONYMOUS_VOTERS, "super.users=${SUPER_USERS}"), set()),
        ((ANONYMOUS_VOTERS, "listener.name.controller.principal.builder.class=a.Builder"), set()),
        ((ANONYMOUS_VOTERS, "controller.quorum.voters=1@kafka-1.example.com:9093"), set()),
        ((ANONYMOUS_VOTERS, *DYNAMIC_QUORUM), set()),
        (SASL_BETWEEN_BROKERS, set()),
    ],
)
def test_allowing_everyone_does_not_help_voters(
    settings: tuple[str, ...], expected: set[str]
) -> None:
    assert codes_of(vms(ALLOW_EVERYONE, *settings), ACCESS_RULE) == expected


def test_majority_of_voters_elects_a_leader_if_everyone_is_allowed() -> None:
    assert not codes_of(vms(ALLOW_EVERYONE, "super.users", node="kafka-2"), ACCESS_RULE)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rules", "users", "is_rejected"),
    [
        (f"{RULES}={SHORTEN}", f"{NODE_SUBJECTS};User:admin", True),
        (f"{RULES}={SHORTEN}", "User:CN=nodes,O=Shop", True),
        (f"{RULES}=RULE:^CN=([^,]+).*$/CN=$1/", NODE_SUBJECTS, True),
        (f"{RULES}=RULE:^(.*)$/$1/L", NODE_SUBJECTS, True),
        (f"listener.name.controller.{RULES}={SHORTEN}", NODE_SUBJECTS, True),
        (f"listener.name.clients.{RULES}={SHORTEN}", NODE_SUBJECTS, False),
        (f"{RULES}={SHORTEN}", "User:nodes;User:CN=admin,O=Shop", False),
        (f"{RULES}={SHORTEN}", "User:CN=nodes,O=Shop;User:nodes", False),
        (f"{RULES}=RULE:^CN=(.*?),OU=Apps.*$/$1/,DEFAULT", NODE_SUBJECTS, False),
        (f"{RULES}=RULE:^(.*),[^,]+$/$1/", NODE_SUBJECTS, False),
        (f"{RULES}=RULE:^CN=(.*),O=Old$/CN=$1,O=Shop/,{SHORTEN}", NODE_SUBJECTS, False),
        (f"{RULES}={SHORTEN}\nprincipal.builder.class=a.Builder", NODE_SUBJECTS, False),
        (f"{RULES}=${{RULES}}", NODE_SUBJECTS, False),
    ],
)
def test_subjects_of_nodes_must_survive_the_mapping_rules(
    rules: str, users: str, is_rejected: bool
) -> None:
    codes = codes_of(vms(rules, f"super.users={users}"), ACCESS_RULE)
    assert codes == ({"subject-rewritten"} if is_rejected else set())


def test_subject_may_match_on_a_listener_without_mapping_rules() -> None:
    files = vms(f"listener.name.brokers.{RULES}={SHORTEN}", f"super.users={NODE_SUBJECTS}")
    assert not codes_of(files, "super-users-unsafe")


def test_inter_broker_user_must_be_a_super_user() -> None:
    assert codes_of(vms(*SASL_BETWEEN_BROKERS)) == {"needs-acl"}
    assert not codes_of(vms(*SASL_BETWEEN_BROKERS, "super.users=User:CN=kafka;User:broker"))


@pytest.mark.parametrize(
    ("setting", "expected"),
    [
        (f"{MAP},CONTROLLER:SSL,BROKERS:PLAINTEXT", "peer-protocol-differs"),
        (f"{MAP},CONTROLLER:PLAINTEXT,BROKERS:SSL", "peer-protocol-differs"),
        (LISTENERS.replace("//:9093", "//127.0.0.1:9093"), "controller-binds-localhost"),
        ("process.roles", "roles-missing"),
        ("metadata.log.dir=/var/lib/kafka/data/kraft/log/", "inside-log-directory"),
    ],
)
def test_one_broken_node_is_reported(setting: str, expected: str) -> None:
    assert expected in codes_of(vms(setting, node="kafka-2"))


def test_brokers_may_use_different_listeners_that_all_have() -> None:
    files = vms("inter.broker.listener.name=CLIENTS", node="kafka-2")
    assert not codes_of(files, "inter-broker-listener-invalid")


@pytest.mark.slow
@pytest.mark.parametrize(
    "settings",
    [
        ["metadata.log.dir=/var/lib/kafka/data/"],
        ["ssl.truststore.location", "ssl.truststore.type=P12"],
        ["metadata.log.dir=/var/lib/kafka/data-metadata"],
        ["ssl.enabled.protocols=TLS1.3", "security.providers=com.example.ProviderCreator"],
        ["ssl.cipher.suites=AES256-GCM-SHA384", "ssl.engine.factory.class=com.example.OpenSsl"],
        ['listener.name.clients.ssl.endpoint.identification.algorithm=""'],
        [f"{LISTENERS},LOCAL://127.0.0.1:9095", f"{MAP},CONTROLLER:SSL,BROKERS:SSL,LOCAL:SSL"],
        [
            "config.providers=env",
            "config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider",
            "node.id=${env:ID}",
            "advertised.listeners=CLIENTS://${env:HOST}:9092,BROKERS://${env:HOST}:9094",
        ],
    ],
)
def test_variant_that_may_work_has_no_finding(settings: list[str]) -> None:
    assert not codes_of(vms(*settings))


def voters(
    probe: str, waiting: int = 2, release: str = "7.9.0", **dependency: object
) -> dict[str, str]:
    """Return a Compose file with the KRaft voters k1, k2 and k3, whose health check is `probe`.

    `waiting` is the number of voters that start only when k1 is healthy.
    """
    services = {}
    for number in (1, 2, 3):
        service: dict[str, object] = {
            "image": f"confluentinc/cp-kafka:{release}",
            "healthcheck": {"test": probe},
            "environment": {
                "KAFKA_NODE_ID": number,
                "KAFKA_PROCESS_ROLES": "broker,controller",
                "KAFKA_CONTROLLER_QUORUM_VOTERS": "1@k1:9093,2@k2:9093,3@k3:9093",
                "KAFKA_CONTROLLER_LISTENER_NAMES": "CONTROLLER",
                "KAFKA_LISTENERS": "PLAINTEXT://:9092,CONTROLLER://:9093",
            },
        }
        if number > 3 - waiting:
            service["depends_on"] = {"k1": {"condition": "service_healthy", **dependency}}
        services[f"k{number}"] = service
    return {"compose.yaml": yaml.safe_dump({"services": services})}


TOOL = "kafka-topics --bootstrap-server localhost:9092 --list"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "is_stuck"),
    [
        (voters(TOOL), True),
        (voters(f"{TOOL} || exit 1", release="7.3.0"), True),
        (voters("nc -z localhost 9093 && nc -z localhost 9092"), True),
        (voters("nc -z localhost 9092", release="7.3.0"), False),
        (voters("nc -z localhost 9093"), False),
        (voters(f"{TOOL} || true"), False),
        (voters(f"{TOOL} || exit 0"), False),
        (voters(f"{TOOL} | wc -l"), False),
        (voters(TOOL, waiting=1), False),
        (voters(TOOL, condition="service_started"), False),
        (voters(TOOL, required=False), False),
    ],
)
def test_majority_must_not_wait_for_a_broker(files: dict[str, str], is_stuck: bool) -> None:
    assert ("voters-wait" in codes_of(files, "health-check-always-fails")) is is_stuck


def subjects(*names: str) -> str:
    return "super.users=" + ";".join(f"User:CN={name}" for name in names)


NODES = [f"kafka-{number}" for number in range(1, 7)]


def with_separate_brokers(on_voters: list[str], on_brokers: list[str]) -> dict[str, str]:
    """Return the three voters of examples/vms and three more brokers, with their super users."""
    files = vms(subjects(*on_voters))
    template = vms(subjects(*on_brokers), "process.roles=broker")["kafka-1/server.properties"]
    template = template.replace(",CONTROLLER://:9093", "")
    for number in (4, 5, 6):
        text = template.replace("node.id=1", f"node.id={number}")
        files[f"kafka-{number}/server.properties"] = text.replace("//kafka-1", f"//kafka-{number}")
    return files


@pytest.mark.parametrize(
    ("others", "expected"), [(("admin", "ops"), set()), (("admin", "ops", "shop"), {"too-many"})]
)
def test_each_node_may_be_a_super_user(others, expected) -> None:
    files = with_separate_brokers([*NODES, *others], NODES)

    assert codes_of(files, "super-users-unsafe") == expected


def test_numbered_super_users_may_be_the_nodes_of_other_files() -> None:
    path = "kafka-1/server.properties"

    assert not codes_of({path: vms(subjects(*NODES))[path]}, "super-users-unsafe")


@pytest.mark.parametrize(("listed", "expected"), [(6, set()), (3, {"broker-needs-acl"})])
def test_controllers_must_list_the_certificates_of_the_brokers(listed, expected) -> None:
    assert codes_of(with_separate_brokers(NODES[:listed], NODES), ACCESS_RULE) == expected


def test_script_may_allow_the_brokers_with_an_acl() -> None:
    grant = "kafka-acls.sh --add --allow-principal User:CN=kafka-4 --operation All --cluster\n"
    files = with_separate_brokers(NODES[:3], NODES) | {"acls.sh": grant}

    assert not codes_of(files, ACCESS_RULE)


@pytest.mark.parametrize(
    ("setting", "code"),
    [
        ("remote.log.storage.system.enable=true", "setting-required"),
        ("cordoned.log.dirs=/elsewhere", "not-allowed"),
        ("early.start.listeners=NONE", "listener-not-opened"),
    ],
)
def test_setting_is_checked_for_the_versions_that_have_it(setting: str, code: str) -> None:
    assert code in codes_of(vms(setting))
