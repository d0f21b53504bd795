"""Errors that make an unmodified image exit before its program starts.

Source: `configure` and `ensure` of confluentinc/kafka-images, ClusterStatus and cub.py of
confluentinc/common-docker, start-kafka.sh of wurstmeister/kafka-docker.
"""

from collections.abc import Iterable, Iterator, Mapping

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent
from kafkalint.interpreters.containers.roles import DescribedContainer
from kafkalint.knowledge import jaas
from kafkalint.knowledge.images import confluent_security
from kafkalint.knowledge.startup import StartupError
from kafkalint.syntax.placeholders import literal, placeholder

# Deliberately broad: a mount that may replace a start script leaves a startup error unproven.
_SCRIPTS = regex(
    r"/etc/(?:confluent|kafka)/docker(?:/|\Z)|/opt/bitnami/scripts(?:/|\Z)|initdb\.d(?:/|\Z)"
    r"|\.sh\Z|/usr/bin(?:/|\Z)|/(?:run|launch|configure|ensure)\Z"
)
_IMAGE_START = regex(r"(?:^|[\s;&|(])/etc/confluent/docker/run\b")
_PREPARES = regex(
    r"\b(?:export|sed|source|unset)\b|\b(?:CONNECT|KAFKA|SCHEMA|KSQL|CLUSTER|CONTROL)_\w+="
    r"|\.sh\b|\s\.\s|/etc/confluent/docker/(?!run\b)"
)
"""Commands that may change the image's variables or scripts before it starts."""
_CERTIFICATES = tuple(
    f"{home}/{config}/certs"
    for home in ("/opt/bitnami/kafka", "/bitnami/kafka")
    for config in ("config", "conf")
)

_JVM_OPTION_FILE = regex(
    r"(?:-javaagent:|java\.security\.auth\.login\.config=|jmxremote\.(?:password|access)\.file=)"
    r"(/[\w./-]+)"
)
# Images are not inspected, so any file in their installation directories may exist.
_IMAGE_DIRECTORIES = ("/usr/share", "/opt/bitnami", "/opt/kafka", "/opt/java")
_KEYSTORE_VARIABLES = ("KEYSTORE_FILENAME", "KEYSTORE_CREDENTIALS", "KEY_CREDENTIALS")
_TRUSTSTORE_VARIABLES = ("TRUSTSTORE_FILENAME", "TRUSTSTORE_CREDENTIALS")
# Jars are not inspected, so any such mount may supply the class.
_JARS = regex(r"\.jar\b|/(?:java|libs|plugins|jars)\b")
_REPORTER = regex(r"\b(?:io\.confluent|com\.linkedin)\.[\w.]+\.(\w+)")
_DATA = ("/bitnami", "/bitnami/kafka")
"""Data volumes, which may also contain a certificate directory."""


def starts_unmodified(described: DescribedContainer) -> bool:
    """Return whether only the image and the known configuration determine how it starts.

    A derived image, a custom command, a missing env file or a mounted script can change the start.
    """
    family = described.family
    if described.missing or described.may_be_partial or family is None:
        return False
    if described.is_built or not (family.is_known and family.repository):
        return False
    line = described.start.text.or_else("").strip()
    if line and line not in family.starts and not _delegates_to_image(line):
        return False
    return not any(_SCRIPTS.search(mount.target.or_else("")) for mount in described.mounts)


def _delegates_to_image(line: str) -> bool:
    """Return whether a custom command runs the image's start script without affecting it."""
    return _IMAGE_START.search(line) is not None and not _PREPARES.search(line)


def mount_errors(described: DescribedContainer) -> Iterator[StartupError]:
    """Yield errors for files that the start script cannot write."""
    family = described.family
    tag = described.image.pulled_tag if described.image else ""
    if family is None:
        return
    for mount in described.mounts:
        target = mount.target.or_else("")
        if family.replaces_file(target, tag):
            yield StartupError("file-not-replaceable", target, (mount.origin,))
        elif mount.read_only and family.writes_file(target, tag):
            yield StartupError("mount-read-only", target, (mount.origin,))
    directory = family.written_directory
    if not described.read_only.or_else(False) or not directory:
        return
    writable = tuple(
        mount.target.or_else("") + "/" for mount in described.mounts if not mount.read_only
    )
    if not f"{directory}/".startswith(writable):
        yield StartupError("filesystem-read-only", directory, described.read_only.origins)


def missing_store_errors(
    described: DescribedContainer, needed: Iterable[Value[str]]
) -> Iterator[StartupError]:
    """Yield an error for each required keystore or truststore that no mount can provide."""
    targets = [mount.target.or_else("").rstrip("/") for mount in described.mounts]
    for file in needed:
        paths = [f"{directory}/{file.data}" for directory in _CERTIFICATES]
        ignored_location = _ignored_store_location(described, file.data)
        usable_targets = [
            target for target in targets if not ignored_location or target not in _DATA
        ]
        if not any(
            path == target or path.startswith(f"{target}/")
            for path in paths
            for target in usable_targets
        ):
            origins = (ignored_location or file).origins
            details = {"directory": _CERTIFICATES[0]}
            yield StartupError("store-not-mounted", file.data, origins, details)


def secret_file_errors(described: DescribedContainer) -> Iterator[StartupError]:
    """Yield errors for TLS files missing from a secrets directory that has the other ones."""
    family = described.family
    if family is None or family.behaviour not in ("cp_kafka", "apache"):
        return
    paths = _required_secret_files(described.environment)
    if not any(map(described.files.has, paths.values())):
        return
    for name, path in paths.items():
        if described.files.lacks(path):
            yield StartupError("secret-file-missing", name, described.environment[name].origins)


def _required_secret_files(variables: Mapping[str, Value[str]]) -> dict[str, str]:
    """Return the path of each TLS file that the start script needs, by its variable."""

    def text_of(name: str) -> str:
        return variables.get(name, absent()).or_else("")

    if "SSL://" not in text_of("KAFKA_ADVERTISED_LISTENERS"):
        return {}
    suffixes = list(_KEYSTORE_VARIABLES)
    if text_of("KAFKA_SSL_CLIENT_AUTH") in ("required", "requested"):
        suffixes += _TRUSTSTORE_VARIABLES

    paths = {}
    for suffix in suffixes:
        name = f"KAFKA_SSL_{suffix}"
        file_name = text_of(name)
        if file_name and not placeholder(file_name):
            paths[name] = confluent_security.SECRETS + file_name.strip()
    return paths


def jvm_file_errors(described: DescribedContainer) -> Iterator[StartupError]:
    """Yield errors for files in JVM options that neither a mount nor the image can provide."""
    targets = [mount.target.or_else("").rstrip("/") for mount in described.mounts]
    directories = tuple(f"{path}/" for path in (*targets, *_IMAGE_DIRECTORIES))
    for name, value in described.environment.items():
        file = _JVM_OPTION_FILE.search(str(value.or_else(""))) if name.endswith("_OPTS") else None
        if file and not f"{file[1]}/".startswith(directories):
            yield StartupError("file-not-mounted", file[1], value.origins, {"variable": name})


def missing_class_errors(
    described: DescribedContainer, settings: Mapping[str, Value[str]]
) -> Iterator[StartupError]:
    """Yield an error for a third-party metrics reporter, which only Confluent Server includes."""
    family = described.family
    reporters = settings.get("metric.reporters")
    has_classes = family is not None and family.name in ("cp-server", "cp-enterprise-kafka")
    targets = " ".join(mount.target.or_else("/libs") for mount in described.mounts)
    if has_classes or "CLASSPATH" in described.environment or _JARS.search(targets):
        return
    if reporters and (reporter := _REPORTER.search(str(reporters.or_else("")))):
        yield StartupError("class-missing", reporter[1], reporters.origins)


def zookeeper_jaas_errors(
    described: DescribedContainer, settings: Mapping[str, Value[str]], jaas_text: Value[str]
) -> Iterator[StartupError]:
    """Yield an error if the JAAS file has no Client section for ZooKeeper.

    Confluent's readiness check waits for SASL authentication whenever a JAAS file is set.
    """
    family = described.family
    options = described.environment.get("KAFKA_OPTS")
    sasl_enabled = described.environment.get("ZOOKEEPER_SASL_ENABLED")
    zookeeper_tls = settings.get("zookeeper.ssl.client.enable")
    if family is None or family.behaviour != "cp_kafka" or "zookeeper.connect" not in settings:
        return
    if options is None or "login.config" not in (text := str(options.or_else(""))):
        return
    is_sasl_disabled = (
        sasl_enabled is not None
        and literal(sasl_enabled).or_else("false").strip().lower() == "false"
    )
    is_skipped = "process.roles" in settings or (
        zookeeper_tls and literal(zookeeper_tls).or_else("true") == "true"
    )
    has_client_section = "sasl.clientconfig" in text or "Client" in jaas.sections(
        jaas_text.or_else("Client{}")
    )
    if not (is_sasl_disabled or is_skipped or has_client_section):
        yield StartupError("zookeeper-jaas-missing", "", (*options.origins, *jaas_text.origins))


def _ignored_store_location(described: DescribedContainer, file: str) -> Value[str] | None:
    """Return the setting that locates a store in a directory that the image ignores."""
    owner, store, *_ = file.upper().split(".")
    key = f"{'ZOOKEEPER_' if owner == 'ZOOKEEPER' else ''}SSL_{store}_LOCATION"
    value = described.environment.get(f"KAFKA_CFG_{key}")
    path = str(value.or_else("")) if value else ""
    return value if path.startswith("/") and not path.startswith(_CERTIFICATES) else None
