"""The inter-broker listener: whether Kafka accepts it at startup, and brokers can use it.

Kafka: KafkaConfig.getInterBrokerListenerNameAndSecurityProtocol (every node) and
validateValues (brokers): the name needs a protocol and has to be advertised. Without a name,
brokers look for the listener that is called like the protocol, and speak that protocol to it.
"""

from __future__ import annotations

from kafkalint.facts import fact
from kafkalint.facts.listeners.controller_listeners import ADVERTISED, advertised_setting
from kafkalint.facts.listeners.refused_listeners import first_problem, has_protocol
from kafkalint.facts.listeners.resolved_listeners import (
    controller_listener_names,
    endpoints,
    hidden_part,
    inter_broker_listener,
    listeners_setting,
)
from kafkalint.facts.listeners.security_protocols import KEY, PROTOCOLS, protocol_map
from kafkalint.facts.nodes.node_roles import broker_count, is_broker, is_kraft, runs
from kafkalint.facts.settings.effective_settings import is_set
from kafkalint.formats.placeholders import placeholder
from kafkalint.kafka import versions
from kafkalint.model import Listener, Node
from kafkalint.values import Value, known, unknown

_NAME = "inter.broker.listener.name"
_PROTOCOL = "security.inter.broker.protocol"


@fact
def inter_broker_problem(node: Node) -> Value[str]:
    """Why Kafka does not start with it, or brokers cannot connect to it; "" if neither is so."""
    if node.software != "kafka" or runs(node) or node.cluster.managed is not None:
        return known("", node.anchor)
    checks = (_empty, _both_set, _of_controllers, _unmapped, _unadvertised, has_other_protocol)
    return first_problem(node, checks)


@fact
def inter_broker_consequence(node: Node) -> str:
    """What the problem of its inter-broker listener prevents, before the name of the node."""
    is_other = bool(has_other_protocol(node).data)
    return "Brokers cannot connect to" if is_other else "Kafka cannot start on"


@fact
def is_chosen_for_brokers(listener: Listener) -> bool:
    """Whether the files choose the inter-broker listener, instead of leaving it to Kafka."""
    return any(is_set(listener.node, key) for key in (_NAME, _PROTOCOL))


@fact
def has_unknown_purpose(listener: Listener) -> bool:
    """Whether it is unknown if clients, brokers or controllers use it."""
    purposes = (listener.is_client, listener.is_inter_broker, listener.is_controller)
    return listener.is_client.is_unknown and not any(each.or_else(False) for each in purposes)


def _is_written(node: Node, key: str) -> bool:
    value = node.settings.get(key)
    return value is not None and bool(value.is_unknown or value.data.strip())


def _empty(node: Node) -> Value[str]:
    value = node.settings.get(_NAME)
    if value is None or not value.is_known or value.data.strip():
        return known("", node.anchor)
    return known(f"{_NAME} is empty", *value.origins)


def _of_controllers(node: Node) -> Value[str]:
    """A controller listener as inter-broker listener, which Kafka refuses from 4.0 on."""
    chosen, names = inter_broker_listener(node), controller_listener_names(node)
    if not _is_written(node, _NAME) or not chosen.is_known or not names.is_known:
        return known("", node.anchor)
    newer = versions.at_least(node.version, "4.0").or_else(False)
    if not newer or chosen.data not in names.data:
        return known("", node.anchor)
    return known(f"{_NAME} is {chosen.data}, which is a controller listener", *chosen.origins)


def _both_set(node: Node) -> Value[str]:
    if not _is_written(node, _NAME) or _PROTOCOL not in node.settings:
        return known("", node.anchor)
    both = (node.settings[_NAME], node.settings[_PROTOCOL])
    for value in both:
        if value.is_unknown:
            return unknown(value.reason, *value.origins)
    origins = tuple(origin for value in both for origin in value.origins)
    return known(f"{_NAME} and {_PROTOCOL} must not both be set", *origins)


def _unmapped(node: Node) -> Value[str]:
    if not _is_written(node, _NAME):
        return known("", node.anchor)
    chosen, bound = inter_broker_listener(node), listeners_setting(node)
    if not chosen.is_known:
        return unknown(chosen.reason, *chosen.origins)
    names = [point.name for point in endpoints(bound.data)] if bound.is_known else []
    mapped = has_protocol(node, chosen.data, chosen, names)
    if mapped.is_unknown:
        return unknown(mapped.reason, *mapped.origins)
    if mapped.data:
        return known("", node.anchor)
    text = f"{_NAME} is {chosen.data}, which has no security protocol"
    return known(text, *chosen.origins)


def _unadvertised(node: Node) -> Value[str]:
    """An inter-broker listener that is not advertised; by default its name is the protocol's."""
    broker = is_broker(node)
    if not broker.or_else(True):
        return known("", node.anchor)
    chosen, shown = inter_broker_listener(node), advertised_setting(node)
    if shown.is_absent:
        shown = listeners_setting(node)
    controllers = controller_listener_names(node)
    for value in (broker, chosen, shown, controllers):
        if value.is_unknown:
            return unknown(value.reason, *value.origins)
    points = endpoints(shown.data)
    names = [point.name for point in points if point.name not in controllers.data]
    if chosen.data in names:
        return known("", node.anchor)
    if hidden_part(shown.data) or any(placeholder(name) for name in names):
        return unknown("part of the listeners has no value in these files", *shown.origins)
    if not names:
        return known("", node.anchor)
    where = ADVERTISED if _is_written(node, ADVERTISED) else "listeners"
    if chosen.is_default:
        text = f"{_NAME} is not set and defaults to {chosen.data}, which is not in {where}"
        return known(text, *shown.origins)
    return known(f"inter-broker listener {chosen.data} is not in {where}", *chosen.origins)


def has_other_protocol(node: Node) -> Value[str]:
    """A listener that is called like the protocol between brokers, but has another one."""
    chosen, mapping = inter_broker_listener(node), protocol_map(node)
    if _is_written(node, _NAME) or not (chosen.is_known and mapping.is_known):
        return known("", node.anchor)
    protocol = mapping.data.get(chosen.data, "")
    is_alone = is_kraft(node).or_else(True) and broker_count(node.cluster).or_else(2) == 1
    if is_alone or protocol not in PROTOCOLS or protocol == chosen.data:
        return known("", node.anchor)
    text = f"{_NAME} is not set, so brokers speak {chosen.data} to the listener {chosen.data}"
    return known(f"{text}, but {KEY} gives it {protocol}", *mapping.origins)
