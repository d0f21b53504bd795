"""Generated names such as "topic orders" are translated to Korean, except the user's part."""

import re

import pytest
import yaml

from kafkalint.core.enumerations import korean_enumeration
from kafkalint.core.generated_names import korean_name
from kafkalint.core.package_data import read_data
from kafkalint.engine.expression import Template
from kafkalint.engine.expression.expression import environment


@pytest.mark.parametrize(
    ("names", "expected"),
    [
        (["the data directory"], "데이터 디렉터리"),
        (["pool broker"], "노드 풀 broker"),
        (["topic {orders}"], "토픽 {orders}"),
        (["replication factor of topic orders"], "토픽 orders의 복제 계수"),
        (["broker 1", "broker 2", "broker 3"], "브로커 1~3"),
        (["log.dirs of broker 1", "log.dirs of broker 2"], "브로커 1, 2의 log.dirs"),
        (["broker 1", "controller 9", "kafka-3"], "브로커 1, 컨트롤러 9, kafka-3"),
        (["broker", "broker down", "cluster"], "broker, broker down, cluster"),
        ([], ""),
    ],
)
def test_only_the_generated_words_are_translated(names: list[str], expected: str) -> None:
    assert korean_enumeration(names, verbatim=(), shorten=True) == expected


def test_every_form_is_reachable_and_keeps_its_fields() -> None:
    field = re.compile(r"\{\w+\}")
    forms = yaml.safe_load(read_data("schemas", "data", "names.ko.yaml"))
    for english, korean in forms.items():
        assert set(field.findall(english)) == set(field.findall(korean))
        assert korean_name(field.sub("7", english)) == field.sub("7", korean)


def test_every_alert_signal_has_a_form() -> None:
    signals = yaml.safe_load(read_data("schemas", "data", "alerts.yaml"))["signals"]
    assert [name for name in signals if korean_name(name) == name] == []


@pytest.mark.parametrize(
    ("text", "name", "expected"),
    [
        ("{name} 토픽이 없습니다", "mirrored topics", "미러링되는 토픽이 없습니다"),
        ("{name} 토픽이 없습니다", "orders", "orders 토픽이 없습니다"),
        ("--group '{name}'", "consumer lag", "--group 'consumer lag'"),
    ],
)
def test_templates_translate_names_only_in_prose(text: str, name: str, expected: str) -> None:
    assert Template(text, language="ko").render([environment(name=name)]) == expected
