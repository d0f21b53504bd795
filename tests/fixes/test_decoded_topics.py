"""`fix` edits each topic of a `for_each` in the file that Terraform takes it from."""

import json
from pathlib import Path

import pytest
from directories import write
from invocation import run_cli

pytestmark = pytest.mark.usefixtures("tree")

YAML = 'yamldecode(file("topics.yaml"))'


def module(topics: str = YAML, config: str = "each.value.config", replicas: str = "") -> str:
    return f"""\
resource "kafka_topic" "all" {{
  for_each           = {topics}
  name               = each.key
  partitions         = 3
  replication_factor = {replicas or 'lookup(each.value, "rf", 3)'}
  config             = {config}
}}
"""


def topic(name: str, min_isr: str, replicas: int = 3) -> str:
    return f"{name}:\n  rf: {replicas}\n  config:\n    min.insync.replicas: {min_isr}\n"


def assert_fixed(files: dict[str, str]) -> None:
    """Assert that `fix` raises each `@` from 1 to 2, and changes no other byte."""
    write(Path(), {path: text.replace("@", "1") for path, text in files.items()})

    run_cli("fix", "--write")

    for path, text in files.items():
        assert Path(path).read_bytes().decode() == text.replace("@", "2")


MERGED = (
    "a: &all\n  config: &config\n    min.insync.replicas: %s\nb:\n  <<: *all\n"
    "c:\n  config:\n    <<: *config\n"
)


@pytest.mark.slow
@pytest.mark.parametrize(
    "topics",
    [
        topic("a", '"@" # ticket 1234') + topic("b", "'@'") + topic("c", "@"),
        topic("a", "@").replace("\n", "\r\n"),
        "a: {config: {min.insync.replicas: @, retention.ms: 1000000001}}\n",
        MERGED % "@",
        MERGED % "1" + "single:\n  <<: *all\n  rf: 1\n" + topic("own", "@"),
        topic("a", "&isr 1") + topic("b", "*isr") + topic("own", "@"),
    ],
    ids=["quotes", "crlf", "flow", "merged", "merged-into-single-replica", "alias"],
)
def test_yaml(topics: str) -> None:
    assert_fixed({"main.tf": module(), "topics.yaml": topics + topic("good", "2")})


def test_variable_file() -> None:
    rows = "".join(
        f'  {name} = {{ config = {{ "min.insync.replicas" = {value} }} }}\n'
        for name, value in (("a", '"@"'), ("b", "2"), ("c", "@"))
    )
    main = 'variable "topics" {}\n' + module("var.topics")
    assert_fixed({"main.tf": main, "terraform.tfvars": f"topics = {{\n{rows}}}\n"})


def test_file_for_each_topic() -> None:
    topics = '{ for f in fileset(".", "*.yaml") : trimsuffix(f, ".yaml") => yamldecode(file(f)) }'
    main = module(topics, '{ "min.insync.replicas" = try(each.value.isr, 2) }')
    assert_fixed({"main.tf": main, "a.yaml": "isr: @\n", "b.yaml": "rf: 3\n"})


def test_template_is_edited_only_in_literal_text() -> None:
    main = module('yamldecode(templatefile("topics.tftpl", { isr = 1, none = null, rf = 3 }))')
    template = topic("a", "${isr}") + topic("b", "${coalesce(none, 1)}") + topic("c", '"@"')
    template += "d: {rf: ${rf}, config: {min.insync.replicas: @}}\n"
    assert_fixed({"main.tf": main, "topics.tftpl": template})


@pytest.mark.parametrize(("other_replicas", "min_isr"), [("", "@"), ("1", "1")])
def test_file_of_two_root_modules(other_replicas: str, min_isr: str) -> None:
    decoded = YAML.replace("topics", "../topics")
    assert_fixed(
        {
            "eu/main.tf": module(decoded),
            "us/main.tf": module(decoded, replicas=other_replicas),
            "topics.yaml": topic("a", min_isr) + topic("good", "2"),
        }
    )


def test_default_that_another_topic_needs_is_overridden() -> None:
    main = module(f"{YAML}.topics", f"merge({YAML}.defaults, try(each.value.config, {{}}))")
    text = "defaults:\n  min.insync.replicas: 1\ntopics:\n  single:\n    rf: 1\n"
    text += "  a:\n    config:\n      cleanup.policy: delete\n"
    write(Path(), {"main.tf": main, "topics.yaml": text})

    run_cli("fix", "--write", "--ignore", "replication-factor-below-two")

    assert Path("topics.yaml").read_text() == f"{text}      min.insync.replicas: 2\n"


def test_shared_value_is_raised_only_with_the_replicas_of_all_its_topics() -> None:
    text = MERGED % "1" + "single:\n  <<: *all\n  rf: 1\n"
    write(Path(), {"main.tf": module(), "topics.yaml": text})

    report = run_cli("check", "--edits", "--full").stdout
    run_cli("fix", "--write", "--unsafe")

    assert "manual: min.insync.replicas=2 on a" in report
    assert Path("topics.yaml").read_text() == text.replace("rf: 1", "rf: 3").replace(": 1", ": 2")


def test_setting_is_added_to_json_with_its_line_breaks() -> None:
    def rendered(replicas: int, **added: str) -> str:
        config = {"cleanup.policy": "delete", **added}
        good = {"config": {"min.insync.replicas": 2}}
        topics = {"a": {"rf": replicas, "config": config}, "good": good}
        return json.dumps(topics, indent=2).replace("\n", "\r\n")

    main = module('jsondecode(file("topics.json"))')
    write(Path(), {"main.tf": main, "topics.json": rendered(1)})

    run_cli("fix", "--write", "--unsafe")

    expected = rendered(3, **{"min.insync.replicas": "2"})
    assert Path("topics.json").read_bytes().decode() == expected
