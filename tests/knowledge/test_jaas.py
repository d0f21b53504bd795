"""Parsing JAAS configurations from `sasl.jaas.config` values and from JAAS files."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalint.knowledge.jaas import LoginModule, modules, sections

PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule"


def test_a_setting_holds_a_module_with_options() -> None:
    (module,) = modules(f'{PLAIN} required username="admin" password=\'a "b" c\' debug=true;')
    assert module == LoginModule(
        PLAIN, {"username": "admin", "password": 'a "b" c', "debug": "true"}
    )
    assert module.short == "PlainLoginModule"


@pytest.mark.parametrize(
    "text",
    [
        f'{PLAIN} required \\\n  username="a" \\\n  user_a="b";',
        f'{PLAIN} required username = "a" user_a= "b"',
        f'/* who */ {PLAIN} required // how\n username="a" user_a="b" ;',
    ],
)
def test_parses_syntax_variants(text: str) -> None:
    (module,) = modules(text)
    assert module == LoginModule(PLAIN, {"username": "a", "user_a": "b"})


def test_punctuation_inside_quotes_is_text() -> None:
    (module,) = modules(f'{PLAIN} required password="a;b={{c}}//d\\"e";')
    assert module.options == {"password": 'a;b={c}//d"e'}


@pytest.mark.parametrize(
    ("written", "meant"),
    [
        (r"\a\b\f\n\r\t\v", "\a\b\f\n\r\t\v"),
        (r"\101\7\377", "A\aÿ"),
        (r"\477", "'7"),
        (r"\\t\q\8\u0041", "\\tq8u0041"),
    ],
)
def test_escapes_are_those_of_stream_tokenizer(written: str, meant: str) -> None:
    (module,) = modules(f'{PLAIN} required password="{written}";')
    assert module.options == {"password": meant}


def test_several_modules() -> None:
    assert [module.name for module in modules("A required; B optional x=y;")] == ["A", "B"]


def test_a_file_has_sections() -> None:
    found = sections(
        """
        // who may log in
        KafkaServer {
            A required username="a";
            B required;
        };
        "external.KafkaServer" { C required; };
        """
    )
    assert {name: [one.name for one in held] for name, held in found.items()} == {
        "KafkaServer": ["A", "B"],
        "external.KafkaServer": ["C"],
    }


@pytest.mark.parametrize("text", ["", "   ", ";;", "required", "KafkaServer {", "}{", '"', "x="])
def test_malformed_input_does_not_raise(text: str) -> None:
    modules(text)
    sections(text)


@given(st.text())
def test_any_text_is_read(text: str) -> None:
    modules(text)
    sections(text)


@given(st.text(alphabet=st.characters(codec="ascii", categories=["L", "N", "P"])))
def test_a_quoted_option_is_read_back(secret: str) -> None:
    quoted = secret.replace("\\", "\\\\").replace('"', '\\"')
    (module,) = modules(f'{PLAIN} required password="{quoted}";')
    assert module.options == {"password": secret}


@pytest.mark.parametrize(
    "reference", ["${file:/run/keys/mq:login}", "${file:${KEYS}/mq:login}", "{{ mq_password }}"]
)
def test_an_unquoted_placeholder_is_one_value(reference: str) -> None:
    text = f'{PLAIN} required password={reference} username="mq";'

    assert modules(text) == (LoginModule(PLAIN, {"password": reference, "username": "mq"}),)
    assert sections(f"KafkaServer {{\n  {text}\n}};") == {"KafkaServer": modules(text)}
