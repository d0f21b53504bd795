"""ZooKeeper images that come with a finished zoo.cfg: wurstmeister/zookeeper, debezium/zookeeper.

Source: wurstmeister/zookeeper-docker, Dockerfile and start-zk.sh; debezium/container-images,
zookeeper/<version>: zoo.cfg and docker-entrypoint.sh.
"""

from kafkalint.core.values import Value
from kafkalint.knowledge.images.configuration import ImageConfiguration
from kafkalint.syntax.scalar import whole_number


def apply(draft: ImageConfiguration) -> None:
    """Load the mounted or bundled zoo.cfg, and add the servers of Debezium's entrypoint."""
    file = draft.mounted_file
    if file is not None:
        draft.copy(file)
    else:
        for key, text in draft.family.defaults.items():
            draft.supply(key, text)
    if draft.family.name == "debezium-zookeeper":
        _list_servers(draft)


def _list_servers(draft: ImageConfiguration) -> None:
    """Add SERVER_COUNT servers named zookeeper-N, including this one."""
    identity = draft.first_set("SERVER_ID")
    count = draft.first_set("SERVER_COUNT")
    number = draft.text("1", "SERVER_ID")
    if identity is not None:
        draft.metadata["myid"] = identity
    if count is None or not count.is_known:
        return
    members = whole_number(count.data.strip())
    if members is None or (members == 1 and number == "1"):
        return
    for index in range(1, min(members, 99) + 1):
        host = "0.0.0.0" if str(index) == number else f"zookeeper-{index}"
        draft.settings[f"server.{index}"] = Value(f"{host}:2888:3888", count.origins)
