"""Kafka's command lines, and the commands that edit a broker's configuration.

`files` tells the language of a file, and `jobs` finds its scripts. `run` evaluates a script, which
gives `calls`. `index` holds those of a repository, for the readers of deployment tools.

`overrides` and `topics` evaluate what a deployment runs. For every command, `effects` extracts the
values that bear on the requirements, and `caveats` compares them with a cluster. `operations`
describes what it changes in a running one. `broker_setup` finds the scripts that are deployments
themselves.

It claims no files, so a script never creates a cluster.

1. The readers of containers, units and tasks build a `Script` for each command that the deployment
   runs. Overrides become settings, and topic commands become topics. Each command also leaves a
   `CommandEffect` in `Gaps.commands`: its values that bear on the requirements, without its text.
2. Discovery notes the files that may hold commands. If there is a cluster, `audit/commands.py`
   parses those with a keyword, skips the lines of step 1, and assigns each effect to its clusters.
   Ansible's topic modules and Terraform's provisioners count like these, with their variables.
3. Effects become caveats only then, because a violation depends on the brokers' defaults and on the
   configuration.
"""

from functools import lru_cache

from kafkalint.core.regex import regex
from kafkalint.core.requirement_ids import RequirementId

SERVER = "kafka-server-start"
STORAGE_TOOL = "kafka-storage"
ADMIN_TOOLS = ("kafka-topics", "kafka-configs", "kafka-acls")
ADMIN_REQUIREMENTS: tuple[RequirementId, ...] = ("replication", "min-isr", "acls")
"""The requirements that a call of those tools may break, if it is not evaluated."""
TOPIC_MODULES = ("kafka_topic", "kafka_topics", "kafka_lib")
"""The modules with which Ansible manages topics."""
TOPIC_TASK = regex(rf"(?:{'|'.join(TOPIC_MODULES)}):")
SERVER_FILES = ("server.properties", "broker.properties", "controller.properties")
"""The names of the files in Kafka's distribution."""
_AND_DEPLOYS = regex(r"(?i)(?:and|&)[ _-](?:deploy|apply|release)|(?:deploy|apply)[ _-](?:and|&)")
"""A name such as "Test and deploy", which is no evidence of a test."""

_KEYWORDS = (b"--override", b".properties", b"sed -", b"yq ", b"kubectl", b"oc ", b"kafka update-")
_ADMIN_TOOL = regex("|".join((*ADMIN_TOOLS, STORAGE_TOOL, TOPIC_TASK.pattern)).encode())

# Nothing in a script says what it is for, so these are conventional names.
_NOT_DEPLOYED = frozenset(
    "test tests testing testdata e2e smoke molecule fixture fixtures "
    "benchmark benchmarks example examples sample samples demo demos tutorial tutorials quickstart "
    "doc docs documentation readme runbook runbooks help".split()
)
_KIND_OF_TEST = regex(r"(?!(?:grea|fas|shor|tigh|sof)test)[a-z]{4,}tests?")  # smoketest, kubetest
_PROSE_NAMES = ("changelog", "notes", "usage")
"""These count only as a whole name, because topics are named after such things too."""
_SETTING_KEY = regex(r"(?<![\w.-])(?:[a-z][a-z\d]*+(?:\.[a-z\d_-]++)++|listeners\b)")
_WORD = regex(r"e2e|[A-Z]?[a-z]+|[A-Z]+(?![a-z])")


def may_have_commands(content: bytes) -> bool:
    """Return whether a file may hold a relevant command. Every file gets this cheap test."""
    if _ADMIN_TOOL.search(content):
        return True
    return any(keyword in content for keyword in _KEYWORDS)


def setting_keys(script: str) -> frozenset[str]:
    """Return the words of a script that have the form of a setting's key."""
    return frozenset(_SETTING_KEY.findall(script.replace("\\.", ".")))


def is_test_or_documentation(name: str) -> bool:
    """Return whether a path, a key or a target is named as a test, an example or documentation."""
    if name.lower() in _PROSE_NAMES:
        return True
    words = (word.lower() for word in _WORD.findall(name))
    return any(word in _NOT_DEPLOYED or _KIND_OF_TEST.fullmatch(word) for word in words)


@lru_cache(maxsize=4096)
def is_test(name: str) -> bool:
    """Return whether a key or a target is only for tests, examples or documentation."""
    return is_test_or_documentation(name) and not _AND_DEPLOYS.search(name)


def shared_depth(path: str, other: str) -> int:
    """Return the number of leading directories that the paths of two files have in common."""
    depth = 0
    for name, other_name in zip(path.split("/")[:-1], other.split("/")[:-1], strict=False):
        if name != other_name:
            break
        depth += 1
    return depth


def is_illustration(path: str, cluster_file: str) -> bool:
    """Return whether a file is a test, an example or documentation, as seen from a cluster.

    The directories that both share do not count: an example cluster has scripts of its own.
    """
    own_names = path.split("/")[shared_depth(path, cluster_file) :]
    return any(map(is_test_or_documentation, own_names))
