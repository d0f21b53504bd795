"""Which values from the audited files a report may quote."""

import pytest

from kafkalint.core.quoting import is_plain_value, split_value


@pytest.mark.parametrize(
    "text",
    [
        "1",
        '"TLS_PLAINTEXT"',
        "/var/lib/kafka",
        "PLAINTEXT://:9092, SSL://[::1]:9093",
        "'1@kafka-1:9093,2@kafka-2:9093'",
        '["subnet-a", "subnet-b"]',
    ],
)
def test_words_numbers_addresses_paths_and_their_lists_are_plain(text: str) -> None:
    assert is_plain_value(text)


@pytest.mark.parametrize(
    "text",
    [
        "",
        "8 # the password is hunter2",
        "two words",
        "a=b",
        "https://idp.example.com/keys?token=hunter2",
        "https://admin:hunter2@registry.example.com",
        "admin:hunter2@registry.example.com",
        "{brokers: 2, token: hunter2}",
        "one,\ntwo",
    ],
)
def test_other_text_may_hold_a_secret(text: str) -> None:
    assert not is_plain_value(text)


@pytest.mark.parametrize(
    ("text", "parts"),
    [
        ("8 # ask Ann", ("8", " # ", "ask Ann")),
        ("1 ; ask Ann", ("1", " ; ", "ask Ann")),
        ("https://idp/keys?t=1", ("https://idp/keys", "?", "t=1")),
        ("delete,login=ann", ("delete,login", "=", "ann")),
        ("User:CN=Ann Lee # admin", ("User:CN=Ann Lee", " # ", "admin")),
    ],
)
def test_value_is_split_where_it_stops_being_plain(text: str, parts: tuple[str, str, str]) -> None:
    assert split_value(text) == parts


@pytest.mark.parametrize(
    "text",
    [
        "PLAINTEXT://:9092, SSL://[::1]:9093",
        "zk-1:2181 zk-2:2181",
        "User:CN=kafka,O=Example Ltd; User:admin",
        "PLAINTEXT://${HOST:?set it}:{{ port }}",
    ],
)
def test_lists_principals_and_placeholders_have_no_remainder(text: str) -> None:
    assert split_value(text) == (text, "", "")
