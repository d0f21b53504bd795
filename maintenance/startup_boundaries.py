"""Compare kafkalint's claims that a Kafka release fails to start with that release itself.

    python maintenance/startup_boundaries.py          both sides of every boundary
    python maintenance/startup_boundaries.py 4.5.0    every configuration on this release

An OAUTHBEARER listener on the spare port is also sent an unsigned token.
The boundaries are in startup_boundaries.yaml. "3.9" stands for the newest patch that Maven finds.
Needs Maven, Git and JDK 17, and runs one JVM at a time on loopback. The exit status is 1 if Kafka
disagrees with kafkalint or with the table, 3 if a release cannot be fetched, and otherwise 0.
"""

import argparse
import base64
import io
import json
import os
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass, field, replace
from functools import cache
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Literal

import msgspec

HERE = Path(__file__).resolve().parent
TESTS = HERE.parent / "tests"
sys.path[:0] = [str(HERE / "kafka_settings"), str(TESTS / "kafka"), str(TESTS / "support")]

import generate  # noqa: E402
from harness.archive import CLUSTER_ID  # noqa: E402
from harness.installation import Kafka, install  # noqa: E402
from harness.java import UnavailableError  # noqa: E402
from harness.jvm import HarnessError, Jvm  # noqa: E402
from harness.ports import LOOPBACK, free_port  # noqa: E402
from harness.releases import NEWEST, Release  # noqa: E402
from harness.zookeeper import start_zookeeper  # noqa: E402

from kafkalint.knowledge.versions import release_numbers  # noqa: E402

START_SECONDS = 60
JVM_OPTIONS = ("-Xmx768m", "-Djava.net.preferIPv4Stack=false", "-Dzookeeper.jmx.log4j.disable=true")
ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls"
TRUSTED = "accepts an unsigned token"
SASL_HANDSHAKE = 17
SASL_AUTHENTICATE = 36
ROW = "{:<9}{:<8}{:<8}{:<10}{:<50}{}"
SMALL_NODE = {
    "log.cleaner.dedupe.buffer.size": "2097152",
    "controlled.shutdown.enable": "false",
    "broker.heartbeat.interval.ms": "200",
}

type Settings = dict[str, str | None]
"""Broker properties; None removes a property of the base."""
type Outcome = Literal["starts", "formats", "fails", "trusts"]
"""With "trusts", the node starts and accepts an unsigned OAuth token."""


@dataclass(frozen=True)
class Base:
    """A working node, with the `peer` that it needs."""

    settings: Settings
    since: str
    removed_in: str = ""
    peer: Settings = field(default_factory=dict)

    def works_in(self, release: str) -> bool:
        """Return whether the release has the mode that the node uses."""
        numbers = release_numbers(release)
        if self.removed_in and numbers >= release_numbers(self.removed_in):
            return False
        return numbers >= release_numbers(self.since)


@dataclass(frozen=True)
class Boundary:
    """A change of a base with which only some releases start.

    Attributes:
        finding: The "rule" or "rule/code" with which kafkalint reports the failure or the
            accepted token.
        releases: The outcome on each side. If one is "formats", the node is never started,
            because it would listen on all interfaces.
        data_of: The release that runs the base on the same log directory first, or "same".
            ZooKeeper loses its data in between.
        in_container: Whether kafkalint needs a Compose file rather than only the properties.
        environment: One in which the finding is at least high only if the node fails.
    """

    name: str
    finding: str = ""
    releases: dict[str, Outcome] = field(default_factory=dict)
    base: str = "combined"
    settings: Settings = field(default_factory=dict)
    peer_settings: Settings = field(default_factory=dict)
    cluster_id: str = CLUSTER_ID
    format_options: tuple[str, ...] = ()
    data_of: str = ""
    in_container: bool = False
    environment: str = "production"


@dataclass(frozen=True)
class Table:
    """The content of startup_boundaries.yaml."""

    bases: dict[str, Base]
    boundaries: list[Boundary]
    not_run: dict[str, str]


TABLE = msgspec.yaml.decode((HERE / "startup_boundaries.yaml").read_bytes(), type=Table)


@dataclass(frozen=True)
class Trial:
    """One configuration on one release."""

    boundary: Boundary
    release: str

    @classmethod
    def control(cls, base: str, release: str) -> Trial:
        """Return the trial of an unchanged base."""
        return cls(Boundary(f"control: {base}", base=base, releases={release: "starts"}), release)

    @property
    def settings(self) -> Settings:
        """The properties of the node."""
        base = TABLE.bases[self.boundary.base]
        return {"log.dirs": "/data", **base.settings, **self.boundary.settings}

    @property
    def uses_zookeeper(self) -> bool:
        """Whether the node runs in ZooKeeper mode."""
        return "zookeeper.connect" in self.settings

    @property
    def offers_oauth(self) -> bool:
        """Whether the listener on the spare port takes OAuth tokens."""
        return self.settings.get("sasl.enabled.mechanisms") == "OAUTHBEARER"

    @property
    def previous(self) -> Trial | None:
        """The run that leaves its data to this one."""
        release = self.release if self.boundary.data_of == "same" else self.boundary.data_of
        return Trial.control(self.boundary.base, release) if release else None


@cache
def fetch(release: str) -> Kafka:
    """Return a release with the driver and the logger of the tests; raise UnavailableError."""
    class_path = generate.class_path("core", release, generate.CACHE)
    if not class_path:
        raise UnavailableError(f"Maven cannot fetch Kafka {release}")
    pinned = install(NEWEST)
    helpers = [jar for jar in pinned.jars if jar.name.startswith(("driver-", "slf4j-"))]
    if release_numbers(release) < (2, 4):  # Its ZooKeeper 3.4 cannot connect on JDK 17.
        helpers += [jar for jar in fetch("2.4").jars if jar.name.startswith("zookeeper")]
    return replace(
        pinned,
        release=Release(generate.patch("core", class_path), ()),
        jars=(*helpers, *map(Path, class_path.split(os.pathsep))),
        archive=generate.CACHE / release / "classes.jsa",
    )


class EmptyKeySet(BaseHTTPRequestHandler):
    """A JWKS endpoint without keys, which is enough for an OAUTHBEARER listener to start."""

    def do_GET(self) -> None:
        """Send the key set."""
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(b'{"keys": []}')


@cache
def _jwks_port() -> int:
    server = HTTPServer((LOOPBACK, 0), EmptyKeySet)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_port


def _unsigned_token() -> bytes:
    now = int(time.time())
    claims = {"sub": "admin", "scope": "kafka", "iat": now, "exp": now + 600}
    parts = [json.dumps({"alg": "none"}), json.dumps(claims), "no signature"]
    return b".".join(base64.urlsafe_b64encode(part.encode()).rstrip(b"=") for part in parts)


def _exchange(stream: io.BufferedRWPair, api_key: int, body: bytes) -> bytes:
    """Send version 1 of a request, and return the body of the response."""
    request = struct.pack(">hhih", api_key, 1, 0, 0) + body
    stream.write(struct.pack(">i", len(request)) + request)
    stream.flush()
    (size,) = struct.unpack(">i", stream.read(4))
    return stream.read(size)[4:]


def accepts_unsigned_token(port: int) -> bool:
    """Return whether the SASL_PLAINTEXT listener on a loopback port accepts an unsigned token."""
    mechanism = b"OAUTHBEARER"
    message = b"n,,\x01auth=Bearer " + _unsigned_token() + b"\x01\x01"
    with (
        socket.create_connection((LOOPBACK, port), START_SECONDS) as connection,
        connection.makefile("rwb") as stream,
    ):
        _exchange(stream, SASL_HANDSHAKE, struct.pack(">h", len(mechanism)) + mechanism)
        response = _exchange(stream, SASL_AUTHENTICATE, struct.pack(">i", len(message)) + message)
    error_code, _, challenge_size = struct.unpack_from(">hhi", response)
    # The server rejects a token with a challenge that describes the error (RFC 7628).
    return bool(error_code == 0 and challenge_size == 0)


def _properties(settings: Settings, addresses: dict[str, object]) -> str:
    lines = [f"{key}={value}\n" for key, value in settings.items() if value is not None]
    return "".join(lines).format(**addresses)


class Runner:
    """Runs trials, and keeps its JVM for as long as the release and a clean state allow."""

    def __init__(self, log: Path) -> None:
        """Send the output of Kafka to `log`."""
        self._log = log
        self._jvms: dict[str, Jvm] = {}

    def close(self) -> None:
        """End the JVM."""
        for jvm in self._jvms.values():
            jvm.kill()
        self._jvms.clear()

    def _jvm(self, release: str) -> Jvm:
        if release not in self._jvms or not self._jvms[release].is_running:
            self.close()
            options = [*JVM_OPTIONS]
            if release_numbers(release) >= (4, 0):  # Without the list, 3.9 allows every URL.
                options.append(f"-D{ALLOWED_URLS}=http://{LOOPBACK}:{_jwks_port()}/allowed")
            self._jvms[release] = Jvm(fetch(release), self._log, *options)
        return self._jvms[release]

    def run(self, trial: Trial, directory: Path, addresses: dict[str, object]) -> str:
        """Validate, format and start the node; return Kafka's error, `TRUSTED` or ""."""
        if trial.previous and (error := self.run(trial.previous, directory, addresses)):
            raise SystemExit(f"Kafka {trial.previous.release} did not write its data: {error}")
        jvm = self._jvm(trial.release)
        if error := jvm.config_errors([_properties(trial.settings, addresses)])[0]:
            return error
        if trial.uses_zookeeper:
            address = start_zookeeper(jvm, Path(tempfile.mkdtemp(dir=directory)))
            addresses = addresses | {"zookeeper": address}

        peer = TABLE.bases[trial.boundary.base].peer | trial.boundary.peer_settings
        nodes = {"peer": peer, "node": trial.settings} if peer else {"node": trial.settings}
        for name, settings in nodes.items():
            file = directory / f"{name}.properties"
            complete = settings | SMALL_NODE | {"log.dirs": str(directory / name)}
            file.write_text(_properties(complete, addresses))
            if error := _format(jvm, trial, file):
                return error
        if "formats" in trial.boundary.releases.values():
            return ""
        return self._start(jvm, trial, directory, addresses, has_peer=bool(peer))

    def _start(
        self,
        jvm: Jvm,
        trial: Trial,
        directory: Path,
        addresses: dict[str, object],
        has_peer: bool,
    ) -> str:
        """Start and stop the formatted node; return Kafka's error, `TRUSTED` or ""."""
        if has_peer:  # It may wait for the node, and then continues in the background.
            jvm.request("start", directory / "peer.properties", 5)
        error = jvm.request("start", directory / "node.properties", START_SECONDS)
        is_probed = trial.offers_oauth and not error
        is_trusting = is_probed and accepts_unsigned_token(int(str(addresses["spare"])))
        is_stopped = not error and not jvm.request("stop", START_SECONDS)
        if not is_stopped or has_peer or trial.uses_zookeeper:
            self.close()
        return TRUSTED if is_trusting else error


def _format(jvm: Jvm, trial: Trial, file: Path) -> str:
    if trial.uses_zookeeper:
        return ""
    options = ("--ignore-formatted", *trial.boundary.format_options)
    try:
        return jvm.request("format", "-t", trial.boundary.cluster_id, "-c", file, *options)
    except HarnessError as error:  # Old releases print their reason and end the JVM.
        jvm.kill()
        return str(error).strip().splitlines()[-1]


def _compose_file(trial: Trial) -> str:
    release = fetch(trial.release).release
    if release.is_at_least("3.7") and not trial.uses_zookeeper:
        image, directory, variable = "apache/kafka", "/mnt/shared/config", "CLUSTER_ID"
    else:
        image, directory = "bitnami/kafka", "/bitnami/kafka/config"
        variable = "KAFKA_KRAFT_CLUSTER_ID"
    services: dict[str, object] = {
        "kafka": {
            "image": f"{image}:{release}",
            "environment": {variable: trial.boundary.cluster_id, "ALLOW_PLAINTEXT_LISTENER": "yes"},
            "volumes": [f"./server.properties:{directory}/server.properties", "data:/data"],
        }
    }
    if trial.uses_zookeeper:
        services["zookeeper"] = {"image": "zookeeper:3.9"}
    return msgspec.yaml.encode({"services": services, "volumes": {"data": None}}).decode()


def _write_deployment(
    trial: Trial, directory: Path, addresses: dict[str, object], in_container: bool
) -> None:
    properties = _properties(trial.settings, addresses)
    (directory / "server.properties").write_text(properties)
    if in_container:
        (directory / "compose.yaml").write_text(_compose_file(trial))


def _commit(directory: Path) -> None:
    git = ["git", "-c", "user.name=kafkalint", "-c", "user.email=kafkalint@example.com"]
    for arguments in (["init"], ["add", "."], ["commit", "--no-gpg-sign", "-m", "base"]):
        subprocess.run([*git, *arguments], cwd=directory, check=True, capture_output=True)


def is_reported(trial: Trial, directory: Path, addresses: dict[str, object]) -> bool:
    """Return whether kafkalint reports the boundary's finding with high or critical severity."""
    rule, _, code = trial.boundary.finding.partition("/")
    command = [sys.executable, "-m", "kafkalint", "check", "--env", trial.boundary.environment]
    command += ["--format", "json", "--select", rule]
    directory.mkdir()
    if not trial.boundary.in_container:
        command += ["--kafka-version", trial.release]
    if trial.previous and not trial.uses_zookeeper:
        _write_deployment(trial.previous, directory, addresses, in_container=True)
        _commit(directory)
        command += ["--since", "HEAD"]
    _write_deployment(trial, directory, addresses, trial.boundary.in_container)
    done = subprocess.run(command, cwd=directory, capture_output=True, text=True)
    if not done.stdout:
        raise SystemExit(done.stderr)
    return any(
        finding["severity"] in ("high", "critical") and code in ("", finding["problem"])
        for finding in json.loads(done.stdout)["findings"]
    )


def compare(trial: Trial, runner: Runner, directory: Path) -> bool:
    """Print the row of a trial; return whether Kafka, kafkalint and the table agree."""
    boundary = trial.boundary
    addresses: dict[str, object] = {name: free_port() for name in ("client", "controller", "spare")}
    addresses |= {"jwks": _jwks_port(), "zookeeper": "zookeeper:2181"}
    error = runner.run(trial, directory, addresses)
    success = "formats" if "formats" in boundary.releases.values() else "starts"
    outcome = {"": success, TRUSTED: "trusts"}.get(error, "fails")
    agrees = outcome == boundary.releases.get(trial.release, outcome)
    claim = "-"
    if boundary.finding:
        reported = is_reported(trial, directory / "deployment", addresses)
        claim = "reports" if reported else "silent"
        agrees = agrees and reported == bool(error)
    verdict = "ok" if agrees else "DIFFERS"
    release = fetch(trial.release).release.version
    print(ROW.format(verdict, release, outcome, claim, boundary.name, boundary.finding), flush=True)
    if error:
        print(f"{'':<17}{error[:200]}", flush=True)
    return agrees


def trials(boundaries: list[Boundary], releases: list[str]) -> Iterator[Trial]:
    """Yield the trials for `releases`, or else for the sides of each boundary, controls first."""
    sides = {release for boundary in boundaries for release in boundary.releases}
    for release in releases or sorted(sides, key=release_numbers):
        working = {name for name, base in TABLE.bases.items() if base.works_in(release)}
        chosen = [
            boundary
            for boundary in boundaries
            if release in boundary.releases or (releases and boundary.base in working)
        ]
        for base in sorted(working & {boundary.base for boundary in chosen}):
            yield Trial.control(base, release)
        for boundary in chosen:
            yield Trial(boundary, release)


def main() -> int:
    """Run the trials and return the exit status."""
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("releases", nargs="*", metavar="RELEASE")
    parser.add_argument("--only", action="append", help="a part of a boundary's name; repeatable")
    parser.add_argument("--log", type=Path, help="keep the output of Kafka in this file")
    arguments = parser.parse_args()
    names = arguments.only or [""]
    boundaries = [row for row in TABLE.boundaries if any(name in row.name for name in names)]
    if not boundaries:
        parser.error("--only matches no boundary")

    results = []
    unavailable = []
    print(ROW.format("", "release", "Kafka", "kafkalint", "configuration", "finding"))
    with (
        tempfile.TemporaryDirectory() as scratch,
        closing(Runner(arguments.log or Path(scratch) / "kafka.log")) as runner,
    ):
        for trial in trials(boundaries, arguments.releases):
            try:
                results.append(compare(trial, runner, Path(tempfile.mkdtemp(dir=scratch))))
            except UnavailableError as error:
                unavailable.append((trial.boundary.name, str(error)))

    print("\nNot run:")
    for name, reason in (*unavailable, *TABLE.not_run.items()):
        print(f"  {name}: {reason}")
    print(f"\n{len(results)} trials, {results.count(False)} differ, {len(unavailable)} not fetched")
    if not all(results):
        return 1
    return 3 if unavailable else 0


if __name__ == "__main__":
    sys.exit(main())
