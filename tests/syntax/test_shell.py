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
    (command,) = shell.commands(script)
    assert command.text == script
    assert command.is_unparsed and command.is_conditional


def test_body_of_a_function_may_never_run():
    body, call = shell.commands("configure() { a; }\nconfigure")
    assert (body.function, body.is_conditional) == ("configure", True)
    assert (call.function, call.is_conditional) == ("", False)


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("a && b >> f 2>/dev/null", [[], ["1>>f", "2>/dev/null"]]),
        ("{ a; b > g; } > f", [["1>f"], ["1>f", "1>g"]]),
        ("a 2>&1 | b | c < f", [["1|", "2>&1"], ["0|", "1|"], ["0|", "0<f"]]),
        ("cat <<E | tee f >/dev/null\nE", [["1|", "0<<E"], ["0|", "1>/dev/null"]]),
        ("tee f <<< 'a b'", [["0<<<'a b'"]]),
        ("a $(b) > f", [["1>f"], []]),
        ("> f", [["1>f"]]),
    ],
)
def test_redirections_apply_to_their_commands(script, expected):
    redirects = [
        [f"{item.descriptor}{item.operator}{item.target}" for item in command.redirects]
        for command in shell.commands(script)
    ]
    assert redirects == expected


def test_here_document_has_its_whole_lines():
    script = "cat > f <<'E'\n\n  a \\\nb\nE\n"
    (command,) = shell.commands(script)
    body = command.redirect_of(shell.STDIN).body
    assert script[body.start : body.stop] == "\n  a \\\nb\n"


def test_indented_delimiter_does_not_end_a_here_document():
    assert shell.commands("cat > f <<E\na\n  E\nb\n")[0].is_unparsed
    assert not shell.commands("cat > f <<-E\na\n\tE\nb\n")[0].is_unparsed


@pytest.mark.parametrize(
    ("script", "kept"),
    [
        ("#!/bin/sh\n# für Kafka\nrun # now\n", "#!/bin/sh run"),
        ('echo "a\n# b" > file', 'echo "a # b" > file'),
        ("cat <<EOF\n# text\nEOF\necho ${#list} $#", "cat <<EOF # text EOF echo ${#list} $#"),
        ("# old \\\nrun\r\n# new\r\nstop", "run stop"),
    ],
    ids=["comments", "string", "here-document", "backslash"],
)
def test_only_comments_are_replaced_with_spaces(script: str, kept: str) -> None:
    code = shell.without_comments(script)

    assert " ".join(code.split()) == kept
    assert (len(code), code.count("\n")) == (len(script), script.count("\n"))


def test_backslash_in_a_comment_does_not_hide_the_next_command() -> None:
    assert [command.program for command in shell.commands("# old \\\nrun\n")] == ["run"]
