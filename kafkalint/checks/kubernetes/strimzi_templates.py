"""The check of the parts of `spec.kafka.template` that node pools replace."""

from collections.abc import Iterator, Sequence

from kafkalint.checks import Problem, Problems
from kafkalint.core.phrases import phrase
from kafkalint.core.values import unknown
from kafkalint.model.kubernetes.objects import Field
from kafkalint.model.kubernetes.strimzi import DescribedKafka

_BROKER_PARTS = ("perPodService", "perPodRoute", "perPodIngress")
_NODE_PARTS = ("pod", "podSet", "persistentVolumeClaim", "kafkaContainer", "initContainer")
_ITEM_KEYS = ("name", "key", "topologyKey")
"""The fields that identify a list item, such as a variable, a toleration or a constraint."""


def hidden_templates(cluster: DescribedKafka) -> Problems:
    """Yield the parts with fields that no node gets (see `DescribedKafka.template`)."""
    roles = {role for pool in cluster.pools for role in pool.roles.or_else(())}
    lacks_pools = "broker" not in roles or (cluster.is_kraft and "controller" not in roles)
    if lacks_pools or cluster.has_inline_brokers:
        return
    for key in (*_NODE_PARTS, *_BROKER_PARTS):
        pools = cluster.pools
        if key in _BROKER_PARTS:
            pools = tuple(pool for pool in pools if pool.roles.or_else(()) != ("controller",))
        templates = [pool.field.get("template") for pool in pools]
        if all(template.is_known for template in templates):
            yield from _hidden_part(cluster, key, templates)


def _hidden_part(cluster: DescribedKafka, key: str, templates: Sequence[Field]) -> Problems:
    shared = cluster.kafka.get("template", key)
    overrides = [template.get(key) for template in templates]
    field = f"spec.kafka.template.{key}"
    lost = tuple(_lost_fields(key, shared, overrides))
    if not lost:
        return
    if cluster.operator.is_at_most("0.48") or not any(part.is_absent for part in overrides):
        origins = (shared.place, *(part.place for part in overrides))
        yield Problem("template-replaced", origins, field, key=key, lost=lost)
    elif not cluster.operator.is_at_least("0.49"):
        yield unknown(phrase("operator.template-by-version", field=field), shared.place)


def _lost_fields(path: str, shared: Field, overrides: Sequence[Field]) -> Iterator[str]:
    """Yield the fields and list items that no override has. Another value for one is intended."""
    is_empty = not shared.is_filled and not shared.word
    if is_empty or not shared.is_known or any(override.is_open for override in overrides):
        return
    if all(override.is_absent for override in overrides):
        yield path
        return
    for key, child in shared.entries():
        yield from _lost_fields(f"{path}.{key}", child, [part.get(key) for part in overrides])
    kept = {_item_name(item) for override in overrides for item in override.items()}
    for name in map(_item_name, shared.items()):
        if name and kept.isdisjoint((name, "")):
            yield f"{path}[{name}]"


def _item_name(item: Field) -> str:
    return next((item.get(key).word for key in _ITEM_KEYS if not item.get(key).is_absent), "")
