"""IP addresses, and the detection of misspelt host names."""

import pytest

from kafkalint.core.hosts import intended_name, is_address, is_loopback, is_private


@pytest.mark.parametrize("host", ["xkafka", "kaffka", "kafkas", "kafk", "afka", "kakfa"])
def test_added_missing_or_transposed_letter_is_a_typo(host: str) -> None:
    assert intended_name(host, ["zookeeper", "kafka"]) == "kafka"


@pytest.mark.parametrize("host", ["kafka", "kafka1", "kafkb", "kafkaui", "kaffkb"])
def test_other_names_are_no_typos(host: str) -> None:
    assert intended_name(host, ["kafka"]) == ""


@pytest.mark.parametrize("host", ["10.0.0.1", "::1", "[fd00::1]", "fe80::1%eth0"])
def test_ip_address_is_recognised(host: str) -> None:
    assert is_address(host)


@pytest.mark.parametrize("host", ["", "1.2", "9092", "1.2.3.256", "[10.0.0.1]", "a:b", "1.example"])
def test_other_text_is_no_ip_address(host: str) -> None:
    assert not is_address(host)


@pytest.mark.parametrize("host", ["[::1]", "0:0:0:0:0:0:0:1", "127.0.0.2", "127.0.0.${ID}"])
def test_loopback_has_several_spellings(host: str) -> None:
    assert is_loopback(host)


@pytest.mark.parametrize(
    ("host", "expected"),
    [
        ("172.31.0.1", True),
        ("172.32.0.1", False),
        ("[fd00::1]", True),
        ("fd::1", False),
        ("2001:db8::1", False),
        ("kafka.internal", True),
        ("10.example.com", False),
    ],
)
def test_private_hosts(host: str, expected: bool) -> None:
    assert is_private(host) is expected
