"""Which words of a line may be credentials, although no key says so."""

import pytest

from kafkalint.knowledge.secrets import possible_credentials


def words(line: str) -> set[str]:
    return {word[0] for word in possible_credentials.find(line)}


@pytest.mark.parametrize(
    ("line", "secret"),
    [
        ("ldap.bind=Quartzmeadow4471", "Quartzmeadow4471"),
        ("ldap.bind = swordfish", "swordfish"),
        ("ldap.bind=correct-horse-battery", "correct-horse-battery"),
        ("ldap.bind=p@ss(w0rd", "p@ss(w0rd"),
        ("#ldap.bind=swordfish", "swordfish"),
        ("      KAFKA_LDAP_BIND: 'hunter2'", "hunter2"),
        ("      - LDAP_BIND=${BIND:-Quartz4471}", "${BIND:-Quartz4471}"),
        ("  KAFKA_OPTS: -Dldap.bind=swordfish -Xmx1g", "swordfish"),
        ('  bind = "Winter-2024"', "Winter-2024"),
        ("  - c2VjcmV0cGFzcw==", "c2VjcmV0cGFzcw"),
        ("  config: {num.partitions: 3, ldap.bind: swordfish}", "swordfish}"),
        ("  num.partitions: 3  # ops / Tr0ub4dor&3", "Tr0ub4dor&3"),
        ("ldap.bind:Quartzmeadow", "Quartzmeadow"),
        ("  plugin_auth: quartzmeadow", "quartzmeadow"),
        ("plugin.auth=abc123", "abc123"),
        ("plugin.auth=SUPERSECRETVAL", "SUPERSECRETVAL"),
        ("# root:correcthorse", "root:correcthorse"),
        ("# the password for admin is staple", "staple"),
        ("  partitions = 1#hunter2Secret", "#hunter2Secret"),
        ("# the login is staple", "staple"),
    ],
)
def test_possible_credential_is_found(line: str, secret: str) -> None:
    assert words(line) == {secret}


@pytest.mark.parametrize(
    "line",
    [
        "broker.rack=Quartzmeadow4471",
        "plugin.mode=fast",
        "plugin.retries=1000000",
        "plugin.enabled=disabled",
        "plugin.server=ldap.example.com:636",
        "plugin.handler=com.example.LdapCallbackHandler",
        "plugin.cache=/var/lib/plugin/cache",
        "      LDAP_BIND: ${LDAP_BIND}",
        "      CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qk",
        "      KAFKA_HEAP_OPTS: -Xmx1000m -XX:+UseG1GC",
        "    hostname: srcKafka1",
        "    restart: unless-stopped",
        "    image: confluentinc/cp-kafka:7.9.1",
        "  apiVersion: kafka.strimzi.io/v1beta2",
        "      accessModes: [ReadWriteOnce]",
        "  client_subnets = module.vpc.private_subnets[0]",
        "# Raised to 100Gi after the outage of 2026-03-01, see KAFKA-1234.",
    ],
)
def test_ordinary_line_has_none(line: str) -> None:
    assert words(line) == set()
