"""Replace the text of every `Reason`, to show that no behaviour depends on its wording."""

import zlib

import pytest

from kafkalint.core.phrases import Reason


def reword(patch: pytest.MonkeyPatch) -> None:
    """Make every `Reason` render as a nonsense word that is unique to its original text."""
    render = Reason.render

    def nonsense(reason: Reason, language: str = "en") -> str:
        text = render(reason, language)
        if not text or reason.key.startswith("list."):  # Lists are part of the names of subjects.
            return text
        return f"xyzzy{zlib.crc32(text.encode())}"

    patch.setattr(Reason, "render", nonsense)
