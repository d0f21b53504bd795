"""Kafka commands are found in each file format and behind wrappers, but not in comments."""

import pytest

from kafkalint.interpreters.commands import jobs
from kafkalint.interpreters.commands.effects import script_effects
from kafkalint.interpreters.commands.overrides import read_overrides
from kafkalint.interpreters.commands.run import Script
from kafkalint.syntax.text import Text

OPTIONS = "--create --topic a --replication-factor"
COMMAND = f"kafka-topics {OPTIONS} 1"


def lines_with_one_replica(path, content):
    lines = []
    for script in jobs.scripts(Text(path, content), lambda text: "kafka-topics" in text):
        lines += [effect.origin.line for effect in script_effects(script) if effect.replicas == 1]
    return lines


@pytest.mark.parametrize(
    "script",
    [
        f'sudo -u kafka "$HOME"/bin/kafka-topics.sh {OPTIONS}=1',
        f"kubectl exec broker-0 -- {COMMAND}",
        f'docker exec broker bash -c "{COMMAND}"',
        f'ssh broker "{COMMAND}"',
        f'COPIES=1; TOOL="docker exec broker kafka-topics"; $TOOL {OPTIONS} "$COPIES"',
        f"for copies in 3 1; do kafka-topics {OPTIONS} $copies; done",
        f"create() {{ {COMMAND} >/dev/null 2>&1; }}",
        f"COPIES=1; if a; then COPIES=3; fi; kafka-topics {OPTIONS} $COPIES",
        f"kafka-topics {OPTIONS} ${{COPIES:-1}}",
        f'create() {{ shift; kafka-topics {OPTIONS} "$1"; }}; create a 3; create b 1',
        f"result=$({COMMAND})",
        "kafka-topics --create \\\n  --topic a --replica-assignment 1,2,3",
    ],
)
def test_command_is_found_behind_wrappers_and_variables(script):
    assert lines_with_one_replica("run.sh", script) == [1]


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("Makefile", f"topics:\n\t@{COMMAND}\n"),
        ("Dockerfile", f"FROM kafka\nRUN {COMMAND}\n"),
        ("Jenkinsfile", f"steps {{\n  sh '{COMMAND}'\n}}"),
        ("topics.service", f"[Service]\nExecStart=-/bin/{COMMAND}\n"),
        ("main.tf", f'provisioner "local-exec" {{\n  command = "{COMMAND} --x ${{a.b[0]}}"\n}}'),
        ("main.tf", f'provisioner "remote-exec" {{\n  inline = ["cd /opt", "{COMMAND}"]\n}}'),
        ("main.tf", f"command = <<-EOT\n  {COMMAND}\nEOT\n"),
        ("deploy.yml", f"steps:\n- run: >\n    kafka-topics\n    {OPTIONS} 1\n"),
        ("pod.yaml", "image: a\ncommand: [kafka-topics]\nargs: [--replication-factor, '1']"),
        ("pod.yaml", f"command: [/bin/sh, -c]\nargs: ['{COMMAND}']"),
        ("values.yaml", f"extraDeploy:\n- args: ['{COMMAND}']"),
        ("package.json", f'{{"scripts": {{\n"topics": "{COMMAND}"}}}}'),
    ],
)
def test_command_is_found_in_other_formats(path, content):
    assert lines_with_one_replica(path, content) == [2]


def test_variables_of_a_makefile_are_expanded():
    makefile = f"COPIES := 1\nTOOL = kafka-topics\ntopics:\n\t$(TOOL) {OPTIONS} $(COPIES)\n"
    assert lines_with_one_replica("Makefile", makefile) == [4]


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("run.sh", f"# {COMMAND}"),
        ("run.sh", f"echo run {COMMAND}"),
        ("run.sh", f"cat <<EOF\n{COMMAND}\nEOF\n"),
        ("run.sh", f"kafka-topics {OPTIONS} $COPIES"),
        ("run.sh", f"COPIES=3; kafka-topics {OPTIONS} ${{COPIES:-1}}"),
        ("run.sh", f"COPIES=3; (COPIES=1); kafka-topics {OPTIONS} $COPIES"),
        ("run.sh", f"C=3; if a; then C=1; else kafka-topics {OPTIONS} $C; fi"),
        ("run.sh", f"C=3; f() {{ local C=1; }}; f; kafka-topics {OPTIONS} $C"),
        ("Makefile", f"smoke-test:\n\t{COMMAND}\n"),
        ("commands.txt", COMMAND),
        ("main.tf", f"/*\n{COMMAND}\n*/\n// {COMMAND}\n"),
        ("main.tf", f'output "next" {{\n  value = "{COMMAND}"\n}}\n'),
        ("alerts.yml", f"annotations:\n  action: {COMMAND}\n"),
        ("ci.yml", f"integration-tests:\n  script: {COMMAND}\n"),
    ],
)
def test_prose_tests_and_unresolved_values_do_not_count(path, content):
    assert lines_with_one_replica(path, content) == []


@pytest.mark.parametrize(
    "script",
    [
        "sed -Ei.bak s/a/b/ /etc/server.properties",
        'FILE=/etc/server.properties; perl -pi -e s/a/b/ "$FILE"',
        "true && echo a=b >> /etc/server.properties",
        "echo a=b | sudo tee -a /etc/server.properties",
        "cat <<EOF >> /etc/server.properties\na=b\nEOF\n",
        "cat >> /etc/server.properties <<EOF\na=b\nEOF\n",
        "{ echo a=b; } > /etc/server.properties",
    ],
)
def test_edited_file_is_recognized(script):
    (effect,) = script_effects(Script(Text("run.sh", script)))
    assert "/etc/server.properties" in effect.edited_files


def test_overrides_in_comments_and_messages_are_ignored():
    script = "# --override a=1\necho --override b=1\nkafka-server-start x --override c=1"
    assert [override.key for override in read_overrides(script)] == ["c"]
