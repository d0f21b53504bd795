"""The removal of comments from text that is searched for words."""

import pytest

from kafkalint.syntax.comments import without_comments


@pytest.mark.parametrize(
    ("path", "content", "kept"),
    [
        ("site.yml", "# a: {{ b }}\nc: 1 # it's d\r\n  #e", "c: 1"),
        ("site.yml", 'a: \'b # c\' # d\ne: "f \\" # g"', 'a: \'b # c\' e: "f \\" # g"'),
        ("site.yml", "url: http://host/#part // ; b", "url: http://host/#part // ; b"),
        ("site.yml", "a: 'b # c\n  d'", "a: 'b # c d'"),
        ("run.sh", "#!/bin/sh\n#!a\necho $#", "#!/bin/sh echo $#"),
        ("hosts.ini", "; a=1\nb=c;d", "b=c;d"),
        ("main.tf", '/* a\nb */\nc = "s3://d/*" // e\n# f', 'c = "s3://d/*"'),
        ("kafka.service.j2", "# a\n; b\n# {% if c %}", "# {% if c %}"),
    ],
)
def test_comments_become_spaces(path: str, content: str, kept: str) -> None:
    code = without_comments(content, path)

    assert " ".join(code.split()) == kept
    assert list(map(len, code.splitlines())) == list(map(len, content.splitlines()))
