"""Download Kafka's jars with Maven, verify their checksums, and cache them."""

import hashlib
import os
import shutil
import subprocess
import tempfile
import zipfile
from dataclasses import dataclass, replace
from pathlib import Path
from xml.sax.saxutils import escape

from harness.java import Java, UnavailableError, find_java
from harness.locks import cache_directory, exclusive_lock
from harness.releases import COPY_PLUGIN, Release
from kafkalint.core.phrases import verbatim

HERE = Path(__file__).parent
MAVEN_SECONDS = 600
COMPILE_SECONDS = 120


@dataclass(frozen=True)
class Kafka:
    """An installed Kafka release; `jars` is its whole class path, in order."""

    release: Release
    java: Java
    jars: tuple[Path, ...]
    archive: Path  # for class data sharing, which halves startup time; may not exist yet

    def command(self, main: str, *options: str) -> list[str]:
        """Return the command line of a small JVM that runs the class `main`."""
        if self.archive.exists():
            options = (f"-XX:SharedArchiveFile={self.archive}", *options)
        return [
            str(self.java.program),
            *("-Xlog:disable", "-Xlog:all=warning:stderr"),
            *("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
            *("-Djava.awt.headless=true", "-Djava.net.preferIPv4Stack=true"),
            *options,
            "-classpath",
            os.pathsep.join(map(str, self.jars)),
            main,
        ]

    def with_jars_of(self, other: Kafka) -> Kafka:
        """Return a copy with the jars of `other` appended, which can still use `archive`."""
        names = {jar.name for jar in self.jars}
        added = (jar for jar in other.jars if jar.name not in names)
        return replace(self, jars=(*self.jars, *added))


def install(release: Release) -> Kafka:
    """Return a runnable release, downloading it if it is not cached. Raises UnavailableError."""
    java = find_java()
    directory = fetch_jars(release, java)
    with exclusive_lock("installation"):
        driver = _compile_driver(java, directory)
    java_digest = hashlib.sha256(f"{java.program} {java.version}".encode()).hexdigest()[:12]
    jars = (*sorted(directory.glob("*.jar")), driver)
    return Kafka(release, java, jars, driver.with_name(f"{driver.stem}-{java_digest}.jsa"))


def fetch_jars(release: Release, java: Java) -> Path:
    """Return the directory of a release's jars, downloaded if needed. Raises UnavailableError."""
    directory = cache_directory() / f"kafka-{release}"
    with exclusive_lock("installation"):  # Maven's local repository is not safe for concurrent use.
        if not directory.is_dir():
            _download(release, directory, java)
        _verify_checksums(release, directory)
    return directory


def _download(release: Release, directory: Path, java: Java) -> None:
    maven = shutil.which("mvn")
    if maven is None:
        raise UnavailableError(
            verbatim("Maven (mvn) is not installed, and Kafka is not in the cache")
        )
    directory.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=directory.parent) as temporary:
        (Path(temporary) / "pom.xml").write_text(_pom_xml(release), encoding="utf-8")
        jars = Path(temporary) / "jars"
        command = [maven, "-B", "-q", "-C", f"{COPY_PLUGIN}:copy-dependencies"]
        command += ["-DincludeScope=runtime", f"-DoutputDirectory={jars}"]
        environment = {"JAVA_HOME": str(java.home), **os.environ}
        try:
            result = subprocess.run(
                command,
                cwd=temporary,
                capture_output=True,
                text=True,
                timeout=MAVEN_SECONDS,
                env=environment,
            )
        except subprocess.TimeoutExpired:
            raise UnavailableError(verbatim(f"Maven took more than {MAVEN_SECONDS} s")) from None
        if result.returncode:
            reason = _first_error(result.stdout)
            raise UnavailableError(verbatim(f"Maven cannot fetch Kafka {release}: {reason}"))
        _verify_checksums(release, jars)
        jars.rename(directory)


def _pom_xml(release: Release) -> str:
    """Return a Maven pom.xml that depends on the artifacts of the release."""
    dependencies = ""
    for coordinates in release.coordinates:
        group, artifact, version = map(escape, coordinates.split(":"))
        dependencies += (
            f"<dependency><groupId>{group}</groupId><artifactId>{artifact}</artifactId>"
            f"<version>{version}</version></dependency>"
        )
    return (
        "<project><modelVersion>4.0.0</modelVersion><groupId>kafkalint</groupId>"
        f"<artifactId>kafka</artifactId><version>1</version><dependencies>{dependencies}"
        "</dependencies></project>"
    )


def _first_error(output: str) -> str:
    errors = [line for line in output.splitlines() if line.startswith("[ERROR]")]
    return (errors[0] if errors else output).removeprefix("[ERROR]").strip()[:400]


def _verify_checksums(release: Release, directory: Path) -> None:
    """Raise UnavailableError unless the jars match the pinned checksums exactly."""
    lines = (HERE / "checksums" / f"{release}.txt").read_text(encoding="utf-8").splitlines()
    pinned = {name: digest for digest, name in (line.split() for line in lines)}
    actual = {
        jar.name: hashlib.sha256(jar.read_bytes()).hexdigest() for jar in directory.glob("*.jar")
    }
    mismatched = sorted(
        name for name in pinned.keys() | actual.keys() if pinned.get(name) != actual.get(name)
    )
    if mismatched:
        raise UnavailableError(
            verbatim(f"{directory} fails the checksums of Kafka {release}: {', '.join(mismatched)}")
        )


def _compile_driver(java: Java, directory: Path) -> Path:
    """Compile `Driver.java` against the jars in `directory`, and return the cached jar."""
    source = HERE / "Driver.java"
    digest = hashlib.sha256(source.read_bytes()).hexdigest()[:12]
    jar = directory / "driver" / f"driver-{digest}.jar"
    if jar.exists():
        return jar
    jar.parent.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=jar.parent) as temporary:
        classes = Path(temporary) / "classes"
        class_path = os.pathsep.join(str(path) for path in sorted(directory.glob("*.jar")))
        command = [str(java.program), "-classpath", class_path]
        command += ["org.eclipse.jdt.internal.compiler.batch.Main", "-source", "17"]
        command += ["-target", "17", "-nowarn", "-classpath", class_path]
        command += ["-d", str(classes), str(source)]
        result = subprocess.run(command, capture_output=True, text=True, timeout=COMPILE_SECONDS)
        if result.returncode:
            raise UnavailableError(
                verbatim(f"{source.name} does not compile: {result.stderr or result.stdout}")
            )
        temporary_jar = Path(temporary) / jar.name
        with zipfile.ZipFile(temporary_jar, "w") as archive:
            for class_file in sorted(classes.rglob("*.class")):
                archive.write(class_file, class_file.relative_to(classes))
        temporary_jar.rename(jar)
    return jar
