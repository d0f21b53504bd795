"""Control a JVM that runs Kafka's classes on command (see `Driver.java`)."""

import atexit
import contextlib
import queue
import subprocess
import threading
from collections.abc import Iterable
from pathlib import Path

from harness.installation import Kafka

REPLY_SECONDS = 180  # generous, because a busy machine is several times slower
EXIT_SECONDS = 60
_LOG_TAIL_CHARACTERS = 4000  # shown in an error
_LOGGER_OPTIONS = {
    "defaultLogLevel": "info",
    "log.org.apache.kafka.common.config": "warn",  # would log the whole configuration repeatedly
    "log.kafka.log": "warn",  # would log a line for each partition
    "log.org.apache.kafka.storage": "warn",
    "log.org.apache.zookeeper": "warn",
    "showDateTime": "true",
    "dateTimeFormat": "HH:mm:ss.SSS",
}

_running_jvms: set[Jvm] = set()


class HarnessError(AssertionError):
    """A JVM died, a command failed, or a wait timed out."""


class Jvm:
    """A JVM with Kafka's class path that logs to `log`, and never outlives this process."""

    def __init__(self, kafka: Kafka, log: Path, *options: str) -> None:
        self.kafka = kafka
        self.log = log
        self.options = options
        self.has_failed = False  # If so, a half-started server may have left threads or sockets.
        self.unread_replies = 0
        logger_options = [
            f"-Dorg.slf4j.simpleLogger.{name}={value}" for name, value in _LOGGER_OPTIONS.items()
        ]
        with log.open("ab") as output:
            self._process = subprocess.Popen(
                kafka.command("Driver", *options, *logger_options),
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=output,
                cwd=log.parent,
                text=True,
                encoding="utf-8",
                bufsize=1,
            )
        _running_jvms.add(self)
        self._replies: queue.Queue[str] = queue.Queue()
        self._reader_thread = threading.Thread(target=self._read_output, daemon=True)
        self._reader_thread.start()

    def _read_output(self) -> None:
        assert self._process.stdout is not None
        with self._process.stdout as output:
            for line in output:
                self._replies.put(line.rstrip("\n"))
        self._replies.put("")

    def send(self, *command: object) -> None:
        """Send a command without waiting for its reply."""
        assert self._process.stdin is not None
        try:
            self._process.stdin.write("\t".join(map(str, command)) + "\n")
        except OSError:
            raise self._error_with_log("has exited") from None
        self.unread_replies += 1

    def read_reply(self, seconds: float = REPLY_SECONDS) -> str:
        """Return the JVM's next reply: "" or "ok<TAB>VALUE" on success, else the error message."""
        try:
            reply = self._replies.get(timeout=seconds)
        except queue.Empty:
            self.kill()
            raise self._error_with_log(f"did not reply within {seconds} s") from None
        if not reply:
            raise self._error_with_log("died")
        self.unread_replies -= 1
        self.has_failed |= reply.startswith("error\t")
        return "" if reply == "ok" else reply.removeprefix("error\t")

    def jmx_value(self, bean: str, attribute: str = "Value") -> int:
        """Return a numeric JMX attribute. Raises HarnessError."""
        reply = self.request("jmx", bean, attribute)
        if not reply.startswith("ok\t"):
            raise self._error_with_log(f"cannot read {bean}: {reply}")
        return int(float(reply.removeprefix("ok\t")))

    def request(self, *command: object, seconds: float = REPLY_SECONDS) -> str:
        """Send a command; return "" or "ok<TAB>VALUE" on success, else the error message."""
        self.send(*command)
        return self.read_reply(seconds)

    def config_errors(self, texts: Iterable[str]) -> list[str]:
        """Return KafkaConfig's error for each properties text, or "" if the text is valid.

        The commands are pipelined. A text must not contain tabs, which separate its lines.
        """
        count = 0
        for text in texts:
            self.send("check", *text.splitlines())
            count += 1
        return [self.read_reply() for _ in range(count)]

    def execute(self, *command: object, seconds: float = REPLY_SECONDS) -> None:
        """Send a command, and raise HarnessError if it fails."""
        self.expect_ok(command, self.request(*command, seconds=seconds))

    def expect_ok(self, command: object, reply: str) -> None:
        """Raise HarnessError if the reply to `command` is an error."""
        if reply:
            raise self._error_with_log(f"failed to execute {command}: {reply}")

    @property
    def is_running(self) -> bool:
        return self._process.poll() is None

    def close(self, seconds: float = EXIT_SECONDS) -> None:
        """End the JVM by closing its standard input, without shutting Kafka down first."""
        with contextlib.suppress(OSError):
            assert self._process.stdin is not None
            self._process.stdin.close()
        try:
            self._process.wait(timeout=seconds)
        except subprocess.TimeoutExpired:
            self._process.kill()
        self._reap()

    def signal(self, signal_number: int) -> None:
        """Send a signal. After SIGSTOP the node hangs, but its ports still accept connections."""
        self._process.send_signal(signal_number)

    def kill(self) -> None:
        """Kill the JVM without a graceful shutdown."""
        self._process.kill()
        self._reap()

    def _reap(self) -> None:
        with contextlib.suppress(OSError):
            assert self._process.stdin is not None
            self._process.stdin.close()
        self._process.wait(timeout=EXIT_SECONDS)
        self._reader_thread.join(timeout=EXIT_SECONDS)
        _running_jvms.discard(self)

    def _error_with_log(self, problem: str) -> HarnessError:
        text = self.log.read_text(encoding="utf-8", errors="replace") if self.log.exists() else ""
        return HarnessError(
            f"the JVM {problem}; the end of {self.log}:\n{text[-_LOG_TAIL_CHARACTERS:]}"
        )


class JvmOwner:
    """A base class for helpers that reuse one JVM of the release `kafka` and log to `directory`."""

    kafka: Kafka
    directory: Path
    _jvm: Jvm | None = None

    @property
    def jvm(self) -> Jvm:
        """The JVM, (re)started on demand with enough heap for the log cleaner's default buffer."""
        if self._jvm is None or not self._jvm.is_running:
            self._jvm = Jvm(self.kafka, self.directory / "log", "-Xmx768m")
        return self._jvm

    def close(self) -> None:
        if self._jvm is not None:
            self._jvm.close()


@atexit.register
def _kill_all() -> None:
    for jvm in list(_running_jvms):
        jvm.kill()
