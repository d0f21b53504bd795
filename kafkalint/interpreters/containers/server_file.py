"""The result of `written_files`, which is imported only for a container with a start command."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from kafkalint.core.values import Value

if TYPE_CHECKING:
    from kafkalint.interpreters.scripts.files import Obstacle


@dataclass(frozen=True)
class WrittenFile:
    """The file of a container's server after its start command.

    Attributes:
        path: The file that the command passes to the server, or "".
        settings: All its settings, if the command writes or copies it; otherwise None.
        appended: The settings that the command adds to a file of the image.
        scripted_keys: The keys that the command sets, as opposed to a file that it copies.
        unknown_edit: A step that may change the file in any other way.
    """

    path: str = ""
    settings: Mapping[str, Value[str]] | None = None
    appended: Mapping[str, Value[str]] = field(default_factory=dict)
    scripted_keys: frozenset[str] = frozenset()
    unknown_edit: Obstacle | None = None
