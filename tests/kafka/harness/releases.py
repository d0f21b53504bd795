"""The versions and Maven coordinates of Kafka and of the other Java software that tests run."""

from typing import NamedTuple


class Release(NamedTuple):
    """A version of Apache Kafka or of another Java program, and the Maven artifacts that it needs.

    `checksums/<version>.txt` holds the SHA-256 of every jar, as `sha256sum *.jar` prints them.
    """

    version: str
    coordinates: tuple[str, ...]
    is_startable: bool = True  # False if tests only use its classes, and start no node

    @property
    def minor(self) -> str:
        """The minor version, such as "4.4" for "4.4.0"."""
        return ".".join(self.version.split(".")[:2])

    def is_at_least(self, minor: str) -> bool:
        """Return whether this release is the given minor version, such as "4.2", or later."""
        minimum = tuple(map(int, minor.split(".")))
        return tuple(map(int, self.version.split("."))) >= minimum

    def __str__(self) -> str:
        return self.version


def _release(version: str, is_startable: bool = True) -> Release:
    server = f"org.apache.kafka:kafka_2.13:{version}"
    return Release(version, (server, _LOGGING, _COMPILER), is_startable)


_LOGGING = "org.slf4j:slf4j-simple:1.7.36"
_COMPILER = "org.eclipse.jdt:ecj:3.38.0"  # for a Java runtime without javac
COPY_PLUGIN = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1"

NEWEST = _release("4.4.0")
TOOLS = Release(
    "4.4.0-tools", (*NEWEST.coordinates, "org.apache.kafka:kafka-tools:4.4.0"), is_startable=False
)
"""The newest Kafka release plus its command-line tools, which need many more jars than a broker."""
LAST_WITH_ZOOKEEPER = _release("3.9.2")
VALIDATION_ONLY = (_release("4.1.2", is_startable=False), _release("3.3.2", is_startable=False))
JMX_EXPORTER = Release(
    "jmx-exporter-1.0.1",
    ("io.prometheus.jmx:jmx_prometheus_javaagent:1.0.1",),
    is_startable=False,
)
STRIMZI = {
    api: Release(
        f"strimzi-{version}",
        (f"io.strimzi:api:{version}", f"io.strimzi:crd-generator:{version}"),
        is_startable=False,
    )
    for api, version in (("v1beta2", "0.45.0"), ("v1", "1.2.0"))
}
"""The Maven artifacts from which Strimzi generates its CRDs, by Strimzi API version."""
