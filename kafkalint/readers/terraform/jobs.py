"""The topics that a stack creates through Kubernetes objects and containers."""

from collections.abc import Iterator
from dataclasses import replace

from kafkalint.core.regex import regex
from kafkalint.interpreters.commands import ADMIN_TOOLS, jobs
from kafkalint.interpreters.commands.effects import script_effects
from kafkalint.interpreters.commands.topics import MIN_ISR
from kafkalint.interpreters.stacks.resource import Resource, Stack
from kafkalint.model.commands import CommandEffect
from kafkalint.readers.terraform import documents
from kafkalint.syntax.scalar import whole_number
from kafkalint.syntax.tree_node import Node, nested

_TYPES = regex(
    r"kubernetes_(?:(?:cron_)?job|pod|config_map|manifest)(?:_v1)?|kubectl_manifest"
    r"|aws_ecs_task_definition|docker_container|google_cloud_run_v2_job"
)
_DOCUMENT_ARGUMENTS = ("yaml_body", "container_definitions")


def effects(stack: Stack) -> Iterator[CommandEffect]:
    """Yield the effects of KafkaTopic manifests, and of the calls of Kafka's tools in jobs."""
    for resource in stack.resources:
        if not _TYPES.fullmatch(resource.type):
            continue
        for root in _roots(resource):
            if root.word("kind") == "KafkaTopic":
                yield _topic_effect(resource, root)
            for script in jobs.document_scripts(root, _calls_tool):
                calls = (item for item in script_effects(script) if item.program in ADMIN_TOOLS)
                yield from calls


def _roots(resource: Resource) -> Iterator[Node]:
    for name, value in resource.arguments.items():
        if name not in _DOCUMENT_ARGUMENTS:
            root = documents.node(value, resource.anchor, keeps_parts=True)
            yield root if name == "manifest" else nested([name], root)
        elif value.origins and (document := documents.parse(value)):
            yield document


def _calls_tool(text: str) -> bool:
    return any(tool in text for tool in ADMIN_TOOLS)


def _topic_effect(resource: Resource, topic: Node) -> CommandEffect:
    replicas = topic.word("spec", "replicas")
    min_isr = topic.word("spec", "config", MIN_ISR)
    effect = CommandEffect(
        "KafkaTopic",
        resource.anchor,
        replicas=whole_number(replicas),
        min_isr=whole_number(min_isr),
        cluster_name=topic.word("metadata", "labels", "strimzi.io/cluster"),
    )
    has_unknown_spec = bool(topic.word("spec"))
    if has_unknown_spec or (replicas and effect.replicas is None):
        return replace(effect, breaks=("replication", "min-isr"))
    has_unknown_config = bool(topic.word("spec", "config"))
    if has_unknown_config or (min_isr and effect.min_isr is None):
        return replace(effect, breaks=("min-isr",))
    return effect
