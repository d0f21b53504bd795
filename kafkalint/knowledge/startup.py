"""The conditions on which a start script or a program exits."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal

from kafkalint.core.values import Origin

type StartupErrorKind = Literal[
    "anonymous-not-allowed",
    "chart-root-read-only",
    "class-missing",
    "controller-advertises",
    "controller-listener-missing",
    "dynamic-quorum",
    "file-not-mounted",
    "file-not-replaceable",
    "filesystem-read-only",
    "heap-exceeds-limit",
    "heap-size-invalid",
    "jvm-option-removed",
    "jvm-option-without-dash",
    "jvm-options-quoted",
    "kraft-by-default",
    "mode-conflict",
    "mount-read-only",
    "myid-misplaced",
    "pem-store-unsupported",
    "plaintext-not-allowed",
    "secret-file-missing",
    "server-prefix-missing",
    "store-not-mounted",
    "variable-forbidden",
    "variable-missing",
    "zookeeper-jaas-missing",
]
"""The violated precondition. Checks use it as the name of the problem."""


@dataclass(frozen=True)
class StartupError:
    """One precondition of a start script, the JVM or a Kafka client that is not met.

    Attributes:
        kind: The precondition, such as "variable-missing".
        name: The variable, setting, option or path that it applies to.
        details: Further names and numbers, which are the same for each kind.
    """

    kind: StartupErrorKind
    name: str
    origins: tuple[Origin, ...]
    details: Mapping[str, object] = field(default_factory=dict)

    def __str__(self) -> str:
        return f"{self.kind} {self.name}".rstrip()
