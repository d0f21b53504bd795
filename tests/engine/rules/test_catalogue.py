"""Loading and selecting built-in and custom rules, and the errors for invalid rule files."""

import contextlib
import tempfile
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from jsonschema import Draft202012Validator

from kafkalint.core.errors import FileError, FileErrors, UsageError
from kafkalint.engine.rules import catalogue, custom_rules
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.syntax import checked_yaml

RULE = """\
id: topic-unnamed
title: A topic has a name that says nothing
severity: {production: low, test: low, development: off}
for: topic
when: topic.partitions > 0
require: topic.name != "test"
message: "{topic.name} says nothing"
references:
  - https://kafka.apache.org/documentation/
peers: [house-rules/names]
why: |
  Nobody knows what is in a topic that is called test, and so nobody dares to delete it.
fix: Give it a name.
examples:
  - good: server.properties
    text: node.id=1
  - bad: server.properties
    text: node.id=1
"""


def write_rule(directory: Path, text: str = RULE, name: str = "topic-unnamed") -> str:
    directory.mkdir(exist_ok=True)
    (directory / f"{name}.yaml").write_text(text, encoding="utf-8")
    return str(directory)


class TestSelection:
    def test_groups_and_ids_select_and_ignore(self) -> None:
        everything = catalogue.load()
        group, name = "encryption", "client-listener-plaintext"
        of_group = catalogue.load(select=[group])
        assert {rule.group for rule in of_group} == {group}
        assert [rule.id for rule in catalogue.load(select=[name])] == [name]
        assert name not in {rule.id for rule in catalogue.load(select=[group], ignore=[name])}
        assert len(catalogue.load(ignore=[group])) == len(everything) - len(of_group)

    def test_unknown_selector_is_an_error(self) -> None:
        name = catalogue.load()[0].id
        with pytest.raises(UsageError) as raised:
            catalogue.load(select=[name[:-1]])
        assert raised.value.remedy == f"did you mean '{name}'?"

    def test_finds_a_rule_by_name(self) -> None:
        rules = catalogue.load()
        assert catalogue.find(rules[-1].id, rules) is rules[-1]
        assert catalogue.find("no-such-rule", rules) is None


class TestUserRules:
    def test_custom_rules_load_with_built_in_rules(self, tmp_path: Path) -> None:
        directory = write_rule(tmp_path / "house")
        rule = catalogue.find("topic-unnamed", catalogue.load([directory]))
        assert rule is not None
        assert rule.group == "house"
        assert rule.kind == "topic"
        assert rule.severity["large-scale"] is Severity.LOW
        assert rule.severity["development"] is None
        assert rule.references == ("https://kafka.apache.org/documentation/",)
        assert rule.peers == ("house-rules/names",)
        assert rule.why.startswith("Nobody knows")
        assert rule.problem().fixes[""].summary([{}]) == "Give it a name."
        assert [example.verdict for example in rule.examples] == ["good", "bad"]

    def test_group_is_the_directory(self, tmp_path: Path) -> None:
        write_rule(tmp_path / "house")
        write_rule(tmp_path / "house" / "names")
        (tmp_path / "house" / "topic-unnamed.yaml").unlink()
        (rule,) = custom_rules.load([str(tmp_path / "house")])
        assert rule.group == "names"

    def test_key_order_is_irrelevant(self, tmp_path: Path) -> None:
        lines = RULE.replace("severity: {production: low, test: low, development: off}\n", "")
        late = lines + "severity: {production: high, test: low, development: off}\n"
        (rule,) = custom_rules.load([write_rule(tmp_path / "house", late)])
        assert rule.severity["production"] is Severity.HIGH

    def test_a_directory_that_is_not_there(self, tmp_path: Path) -> None:
        with pytest.raises(UsageError, match="rules directory"):
            catalogue.load([str(tmp_path / "none")])

    def test_a_directory_without_rules(self, tmp_path: Path) -> None:
        with pytest.raises(UsageError, match="no rules in"):
            catalogue.load([str(tmp_path)])

    def test_an_id_that_is_taken(self, tmp_path: Path) -> None:
        taken = catalogue.load()[0]
        text = RULE.replace("topic-unnamed", taken.id)
        with pytest.raises(
            FileError, match=f"rule id '{taken.id}' is already used by {taken.path}"
        ):
            catalogue.load([write_rule(tmp_path / "house", text, taken.id)])


@pytest.mark.parametrize(
    ("before", "after", "line", "column", "message"),
    [
        ("topic.partitions > 0", "topic.partition > 0", 5, 13, "Topic has no 'partition'; did you"),
        ('topic.name != "test"', "topic.name = 'test'", 6, 21, "unexpected character '='"),
        ('topic.name != "test"', "topic.name", 6, 10, "expected bool, got string"),
        ("{topic.name} says", "{topic.nam} says", 7, 18, "Topic has no 'nam'; did you"),
        ("for: topic", "for: queue", 4, 6, "unknown kind 'queue'; choose from: "),
        ("Give it a name.", "Give it {a name}.", 13, 17, "expected an operator or the end"),
        ("id: topic-unnamed", "id: Topic_Unnamed", 1, 5, "'Topic_Unnamed' does not match"),
        (
            "id: topic-unnamed",
            "id: topic-nameless",
            1,
            5,
            "the file of rule 'topic-nameless' must be named",
        ),
        ("severity: {prod", "severty: {prod", 3, 1, "unknown key 'severty'; did you mean 'sev"),
        (
            "test: low,",
            "test: bad,",
            3,
            35,
            "'bad' must be one of critical, high, medium, low, off",
        ),
        ("test: low, ", "", 3, 1, "missing key 'test'"),
        ("require: topic", "requires: topic", 6, 1, "unknown key 'requires'; did you mean"),
        ("https://", "ftp://", 9, 5, "'ftp://kafka.apache.org/documentation/' does not match"),
        ("title: A", "title: [A", 2, 8, "not valid YAML"),
        ("    text: node.id=1", "    name: abc", 15, 5, "an example needs 'text' or 'files'"),
        ("title: A topic has a", "title: [a, b]\n#", 2, 1, "expected a text"),
        ("  - good", "  - fine", 15, 5, "unknown key 'fine'"),
    ],
)
def test_a_mistake_is_shown_inside_the_rule(
    tmp_path: Path, before: str, after: str, line: int, column: int, message: str
) -> None:
    assert before in RULE
    directory = write_rule(tmp_path / "house", RULE.replace(before, after, 1))
    with pytest.raises(FileError) as raised:
        catalogue.load([directory])
    errors = raised.value.errors if isinstance(raised.value, FileErrors) else [raised.value]
    (error,) = [error for error in errors if error.message.startswith(message)]
    assert error.path.endswith("topic-unnamed.yaml")
    if "YAML" not in message:
        assert (error.line, error.column) == (line, column)
        assert f"\n    {' ' * (column - 1)}^" in error.message


def test_rule_schema_is_valid() -> None:
    Draft202012Validator.check_schema(checked_yaml.schema("rule"))


def test_caret_underlines_the_error(tmp_path: Path) -> None:
    directory = write_rule(
        tmp_path / "house", RULE.replace("topic.partitions > 0", "topic.partition > 0")
    )
    with pytest.raises(FileError) as raised:
        catalogue.load([directory])
    assert raised.value.message.split("\n")[1:] == [
        "    when: topic.partition > 0",
        "                ^^^^^^^^^",
    ]


@pytest.mark.parametrize(
    "text",
    [
        "",
        "- a\n- b\n",
        "just text",
        "id: a\n---\nid: b\n",
        "\t",
        "id: [",
        "id: !!python/object:x y\n",
    ],
)
def test_rejects_documents_that_are_not_rules(tmp_path: Path, text: str) -> None:
    with pytest.raises(FileError):
        catalogue.load([write_rule(tmp_path / "house", text)])


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp949"])
def test_rule_file_is_decoded_like_other_yaml(tmp_path: Path, encoding: str) -> None:
    directory = tmp_path / "house"
    directory.mkdir()
    (directory / "topic-unnamed.yaml").write_text(f"# 토픽 이름\n{RULE}", encoding=encoding)
    assert "topic-unnamed" in {rule.id for rule in catalogue.load([str(directory)])}


def test_rejects_binary_rule_file(tmp_path: Path) -> None:
    (tmp_path / "x.yaml").write_bytes(b"id: \xff\x00")
    with pytest.raises(FileError, match="not text: it has a NUL byte"):
        catalogue.load([str(tmp_path)])


@pytest.mark.slow
@settings(max_examples=150)
@given(st.data())
def test_a_mangled_rule_is_a_mistake_and_never_a_crash(data: st.DataObject) -> None:
    text = RULE
    for _ in range(data.draw(st.integers(1, 4))):
        start = data.draw(st.integers(0, len(text)))
        end = data.draw(st.integers(start, min(len(text), start + 12)))
        inserted = data.draw(
            st.text(alphabet=" \n:{}[]\"'|>-&*!#%@`,?abtopic.()=<1\t\x00é", max_size=6)
        )
        text = text[:start] + inserted + text[end:]
    with tempfile.TemporaryDirectory() as directory:
        (Path(directory) / "topic-unnamed.yaml").write_text(text, encoding="utf-8")
        with contextlib.suppress(FileError):
            for rule in custom_rules.load([directory]):
                assert rule.title
                assert rule.problem().fixes


def test_compiled_problems_are_shared_between_selections() -> None:
    name = "replication-factor-below-two"
    [alone] = catalogue.load(select=[name])
    among_others = catalogue.find(name, catalogue.load())
    assert among_others is not None
    assert alone.problem() is among_others.problem()


def test_severities_of_one_audit_do_not_reach_another() -> None:
    name = "replication-factor-below-two"
    [default] = catalogue.load(select=[name])
    expected = dict(default.problem().severity)

    [lowered] = catalogue.load(select=[name], severities=[(name, "low")])

    assert lowered.severity == lowered.problem().severity != expected
    assert default.severity == default.problem().severity == expected
