"""A principal mapping rule has an unknown result if its regex is slow or may differ in Java.

tests/kafka/test_security_validation.py compares the supported rules with real Kafka.
"""

import pytest

from kafkalint.knowledge.principal_mapping import mapped_name


@pytest.mark.parametrize(
    "rules",
    [
        "",
        "RULE:^CN=(.*)$/$1",
        "RULE:^CN=(.*)$/$1/l",
        "RULE:^CN=(.*)$/$2/",
        "RULE:^CN=(.*)$/$11/",
        "RULE:^CN=(.*)$/${name}/",
        "RULE:^CN=(?P<name>.*)$/$1/",
        "RULE:(?i)^cn=(.*)$/$1/",
        r"RULE:^CN=(\p{Alpha}+).*$/$1/",
        "RULE:^CN=([a-z&&[^b]]+).*$/$1/",
        "RULE:^CN=(.{,9}).*$/$1/",
        "RULE:CN=(.*?)/$1/",
    ],
)
def test_syntax_that_java_may_interpret_differently_is_unknown(rules: str) -> None:
    assert mapped_name(rules, "CN=kafka,O=Shop") is None


@pytest.mark.parametrize(
    "pattern", ["(a+)+b", "(a|a)*b", ".*" * 20 + "b", ".*a" * 20 + "b", "a?" * 60 + "a" * 60 + "b"]
)
def test_slow_pattern_is_unknown(pattern: str) -> None:
    assert mapped_name(f"RULE:CN={pattern}/x/", "CN=" + "a" * 60) is None
