"""The official image zookeeper.

Source: 31z4/zookeeper-docker, docker-entrypoint.sh and Dockerfile of 3.4.14 and 3.5 to 3.9.
"""

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value
from kafkalint.knowledge import versions
from kafkalint.knowledge.images.configuration import ImageConfiguration, split_entries
from kafkalint.syntax.placeholders import placeholder

_SINCE_3_5 = ("ZOO_STANDALONE_ENABLED", "ZOO_ADMINSERVER_ENABLED", "ZOO_4LW_COMMANDS_WHITELIST")


def apply(draft: ImageConfiguration) -> None:
    """Write the draft as the entrypoint does where there is no zoo.cfg yet."""
    if not draft.takes(draft.mounted_file):
        _generate(draft)
    draft.metadata["myid"] = draft.first_set("ZOO_MY_ID") or draft.own(
        "1", phrase("image.default-my-id", image=draft.family.title)
    )
    draft.check_myid_location(draft.text("/data", "ZOO_DATA_DIR"), "ZOO_MY_ID")
    flags = draft.first_set("SERVER_JVMFLAGS"), draft.first_set("JVMFLAGS")
    draft.jvm_options += [value for value in flags if value is not None]


def _is_old(draft: ImageConfiguration) -> bool:
    return (versions.parts(draft.tag) or (3, 5)) < (3, 5)


def _generate(draft: ImageConfiguration) -> None:
    old = _is_old(draft)
    left_out = _SINCE_3_5 if old else ()
    for variable, text in draft.family.defaults.items():
        if variable not in left_out:
            draft.supply(draft.family.keys[variable], text)
    if old:
        draft.supply("clientPort", "2181")
    draft.map_environment(draft.environment.keys() - {*left_out})
    _list_servers(draft, old)
    extra = None if old else draft.first_set("ZOO_CFG_EXTRA")
    if extra is not None:
        _append(draft, extra)


def _list_servers(draft: ImageConfiguration, old: bool) -> None:
    servers = draft.first_set("ZOO_SERVERS")
    if servers is not None:
        _append(draft, servers)
    elif not old:
        draft.supply("server.1", "localhost:2888:3888;2181")


def _append(draft: ImageConfiguration, lines: Value[str]) -> None:
    """Add whitespace-separated `key=value` entries to the settings."""
    entries = split_entries(lines, " \t\r\n")
    if not entries.is_known:
        draft.incomplete_reason = entries.reason
        draft.settings["server.1"] = entries.propagate()
        return
    for line in entries.data:
        key, equals, text = line.partition("=")
        if not equals and ":" in key and not placeholder(key):
            draft.refuse("server-prefix-missing", "ZOO_SERVERS", lines, entry=key)
        draft.settings[key] = Value(text, lines.origins)
