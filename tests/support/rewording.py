"""Nonsense in place of the texts of reasons."""

import zlib

import pytest

from kafkalint.core.phrases import Reason


def reword(patch: pytest.MonkeyPatch) -> None:
    """Replace the text of every reason, with or without a key, by a number of its own."""
    render = Reason.render

    def nonsense(reason: Reason, language: str = "en") -> str:
        text = render(reason, language)
        if not text or reason.key.startswith("list."):  # Lists are part of the names of subjects.
            return text
        return f"xyzzy{zlib.crc32(text.encode())}"

    patch.setattr(Reason, "render", nonsense)
