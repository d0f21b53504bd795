"""Splitting shell scripts into commands."""

import pytest

from kafkalint.syntax import shell


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("echo 'ä; b' && cat x > y # z; w", ["echo 'ä; b'", "cat x > y"]),
        ("/bin/sh -ec A=1; b | c", ["A=1", "b", "c"]),
        ("bash -c 'a; b'\nc", ["a", "b", "c"]),
        ('docker exec k bash -c "a && b"', ["a", "b"]),
        ("a \\\n b\n{{ tag }}\nc", ["a \\\n b", "{{ tag }}", "c"]),
        ("export A=$(b; c)", ["export A=$(b; c)", "b", "c"]),
        ("for x in a b; do c; done", ["for x in a b", "c"]),
        ("cat <<E\na\nE\nbash <<E\nb\nE", ["cat", "bash", "b"]),
    ],
)
def test_commands_keep_their_text_and_offset(script, expected):
    commands = shell.commands(script)
    assert [command.text for command in commands] == expected
    assert all(script.startswith(command.text, command.start) for command in commands)


def test_conditional_commands_are_marked():
    commands = shell.commands("[ -e x ] && a && b; c && d || e; if f; then g; fi; h")
    assert [command.program for command in commands if command.is_guarded] == ["a", "b", "e"]
    assert [command.program for command in commands if command.in_block] == ["f", "g"]


def test_script_over_the_limits_is_not_parsed():
    script = "a|" * (shell.MAX_OPERATORS + 1)
    assert shell.commands(script) == (shell.Command(0, script, (script,), in_block=True),)
