"""Round trips between variable names and setting keys, for every image and Kafka version.

Each image's conversion is reimplemented here from its start script, as an independent reference.
"""

import re
from collections.abc import Callable, Iterator
from functools import cache

import pytest
from hypothesis import given
from hypothesis import strategies as st
from image_container import SERVICE

from kafkalint.core.values import Provenance, Value
from kafkalint.knowledge import images, versions
from kafkalint.knowledge.definitions import settings, variable_names
from kafkalint.knowledge.images import defaults, naming
from kafkalint.knowledge.images import family as families
from kafkalint.knowledge.images.family import Family

BROKERS = [family.name for family in defaults.known_families() if family.starts]
ESCAPING = {"cp-kafka", "cp-server", "cp-enterprise-kafka", "confluent-local"} | {
    "apache-kafka",
    "apache-kafka-native",
    "fast-data-dev",
}
names = st.text("AB_", min_size=1, max_size=12) | st.from_regex(r"[A-Z0-9]+(_{1,5}[A-Z0-9]+){0,6}")


def family(name: str) -> Family:
    return families.family(name)


@cache
def broker_keys(version: str) -> tuple[str, ...]:
    return tuple(key for key in settings.keys("broker") if settings.definition(key, version))


def versions_of(image: Family) -> Iterator[str]:
    """Yield the Kafka versions that the image was published with."""
    oldest, newest = image.oldest or versions.OLDEST, image.newest or versions.NEWEST
    low, high = versions.parts(oldest), versions.parts(newest)
    assert low is not None and high is not None
    yield from (v for v in versions.released() if low <= (versions.parts(v) or low) <= high)


# Reference implementations, from the images' start scripts


def confluent_key(name: str) -> str:
    """Convert a variable name to a key as `env_to_props` of Confluent's `dub` tool does."""
    dots = ".".join(re.split("(?<=[^_])_(?=[^_])", name.lower()))
    return "_".join("-".join(dots.split("___")).split("__"))


def apache_key(name: str) -> str:
    """Convert a variable name to a key as `getServerConfigsFromEnv` of apache/kafka does."""
    return name.lower().replace("_", ".").replace("...", "-").replace("..", "_")


def dotted_key(name: str) -> str:
    """Convert a variable name to a key as `tr '[:upper:]' '[:lower:]' | tr _ .` does."""
    return name.translate({ord("_"): "."}).lower()


def bitnami_key(name: str) -> str:
    """Convert a variable name to a key as Bitnami does: `tr`, then `sed` for three exceptions."""
    if name == "ZOOKEEPER_CLIENTCNXNSOCKET":
        return "zookeeper.clientCnxnSocket"
    dotted = re.sub(r"sasl\.ssl", "sasl_ssl", dotted_key(name))
    return re.sub(r"sasl\.plaintext", "sasl_plaintext", dotted)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("published", "ours"),
    [
        (confluent_key, variable_names.confluent),
        (apache_key, variable_names.apache),
        (dotted_key, variable_names.dotted),
        (bitnami_key, variable_names.bitnami),
    ],
    ids=lambda function: function.__name__,
)
@given(name=names)
def test_our_algorithms_are_the_published_ones(
    published: Callable[[str], str], ours: Callable[[str], str], name: str
) -> None:
    assert ours(name) == published(name)


@pytest.mark.slow
@given(name=names)
def test_two_conventions_agree_on_up_to_three_underscores(name: str) -> None:
    inside = re.fullmatch("[^_]+(_{1,3}[^_]+)*", name)
    if inside:
        assert variable_names.confluent(name) == variable_names.apache(name)


# Round trips

KEYS_WITHOUT_VARIABLE = {
    "debezium-kafka": {"log.dirs", "host.name", "port", "advertised.host.name", "advertised.port"},
    "fast-data-dev": {"port"},
}
"""By image, the Kafka settings whose variable name the image reserves for another purpose."""

KAFKA_PREFIXED_KEYS = {"kafka.metrics.reporters", "kafka.metrics.polling.interval.secs"}
"""Settings that no variable of apache/kafka before 4.0 can set: it strips KAFKA_KAFKA_ whole."""

CAMEL_CASE_KEY = "zookeeper.clientCnxnSocket"
CAMEL_CASE_IMAGES = {"cp-kafka", "cp-server", "confluent-local", "bitnami-kafka"}


@pytest.mark.parametrize("name", BROKERS)
def test_every_setting_has_a_variable_in_every_version(name: str) -> None:
    image = family(name)
    for version in versions_of(image):
        nameless = {key for key in broker_keys(version) if not variable(image, key, version)}
        if name not in CAMEL_CASE_IMAGES:
            nameless -= {CAMEL_CASE_KEY}
        if name.startswith("apache-") and not versions.at_least(Value(version), "4.0").data:
            nameless -= KAFKA_PREFIXED_KEYS
        assert nameless <= KEYS_WITHOUT_VARIABLE.get(name, set()), version


@pytest.mark.slow
@pytest.mark.parametrize("name", BROKERS)
def test_a_variable_sets_its_key_and_no_other(name: str) -> None:
    image = family(name)
    for version in versions_of(image):
        seen: dict[str, str] = {}
        for key in broker_keys(version):
            variable_name = variable(image, key, version)
            if variable_name:
                assert images.property_of(image, variable_name, Value(version)) == key
                assert seen.setdefault(variable_name, key) == key


def variable(image: Family, key: str, version: str) -> str:
    return naming.variable_of(image, key, Value(version))


REWRITTEN_SETTINGS = {("debezium-kafka", "controller.quorum.voters")}
"""The (image, setting) pairs for which the image writes a different setting than the one given.

From Kafka 4.2, Debezium turns the quorum's voters into bootstrap servers.
"""


@pytest.mark.slow
@pytest.mark.parametrize("name", BROKERS)
def test_container_variables_map_to_kafka_settings(name: str) -> None:
    """Each variable's value must reach the generated configuration under the expected key."""
    image = family(name)
    version = next(reversed(list(versions_of(image))))
    for key in broker_keys(version):
        variable_name = variable(image, key, version)
        if variable_name and (name, key) not in REWRITTEN_SETTINGS:
            found = generated_settings(image, version, {variable_name: "configured"}).get(key)
            assert found is not None, key
            assert (found.data, found.provenance) == ("configured", Provenance.EXPLICIT), key


def generated_settings(
    image: Family, version: str, variables: dict[str, str]
) -> dict[str, Value[str]]:
    environment = {name: Value(text, (SERVICE,)) for name, text in variables.items()}
    return images.apply(image, environment, version=Value(version), anchor=SERVICE).settings


listeners = st.from_regex(r"\A[a-z][a-z0-9]{0,5}([_-][a-z0-9]{1,4}){0,2}\Z")
mechanisms = st.sampled_from(["plain", "gssapi", "scram-sha-256", "scram-sha-512", "oauthbearer"])
mechanism_settings = st.sampled_from(["sasl.jaas.config", "sasl.server.callback.handler.class"])


@st.composite
def listener_keys(draw: st.DrawFn) -> str:
    """Generate a `listener.name.*` key for a listener or for one of its SASL mechanisms."""
    name = f"listener.name.{draw(listeners)}"
    if draw(st.booleans()):
        return f"{name}.{draw(mechanisms)}.{draw(mechanism_settings)}"
    return f"{name}.{draw(st.sampled_from(['ssl.client.auth', 'ssl.keystore.location']))}"


@pytest.mark.slow
@pytest.mark.parametrize("name", BROKERS)
@given(key=listener_keys())
def test_prefixed_keys_round_trip(name: str, key: str) -> None:
    """A `listener.name.*` key converts to a variable name and back, if the image can express it.

    In general, only images with escape sequences can express an underscore or a dash in a key.
    """
    image = family(name)
    version = image.newest or versions.NEWEST
    variable_name = variable(image, key, version)
    assert not variable_name or images.property_of(image, variable_name, Value(version)) == key
    if name in ESCAPING:
        assert variable_name
    elif name == "bitnami-kafka":
        plain = key.replace("sasl_ssl", "").replace("sasl_plaintext", "")
        odd = re.search(r"sasl\.(ssl|plaintext)", key)
        assert bool(variable_name) == (not re.search("[_-]", plain) and not odd)
    else:
        assert bool(variable_name) == (not re.search("[_-]", key))


@pytest.mark.slow
@given(name=names)
@pytest.mark.parametrize("image", BROKERS)
def test_every_variable_is_a_key_or_is_left_out(image: str, name: str) -> None:
    """If a variable name maps to a setting key, converting that key to a name and back keeps it."""
    for prefix in ("KAFKA_", "KAFKA_CFG_", ""):
        key = images.property_of(family(image), prefix + name, Value("3.9"))
        again = naming.variable_of(family(image), key, Value("3.9")) if key else ""
        assert not again or images.property_of(family(image), again, Value("3.9")) == key
