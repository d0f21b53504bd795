"""Folders and volumes that are mounted into a container whose user may not write to them.

Docker creates a missing folder as root, and so a volume where the image has no folder. These
images run as another user: the USER of bitnami/containers, of confluentinc/cp-base from 6.0 on,
and of apache/kafka's docker/jvm/Dockerfile, which give it the folders below. The official
ZooKeeper image starts as root and hands its folders over.
"""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.regex import regex
from kafkalint.knowledge import versions
from kafkalint.model import Directory, Node
from kafkalint.model.facts.storage.data_directories import mount_of

_USERS = {
    "apache-kafka": "1000",
    "apache-kafka-native": "1000",
    "bitnami-kafka": "1001",
    "bitnami-zookeeper": "1001",
    "cp-kafka": "1000",
    "cp-server": "1000",
    "cp-zookeeper": "1000",
}
_AS_ROOT_BEFORE = "2.6"
"""The Kafka of Confluent Platform 6.0, whose images were the first with a user of their own."""
_OF_IMAGES = regex(
    r"/(?:var/lib/(?:kafka|zookeeper)|(?:opt/)?bitnami|opt/kafka|mnt/shared/config)(?:/|\Z)"
)
"""Folders that the images give to their users; a new volume takes over the owner."""


@check
def ownership(directory: Directory) -> Problems:
    """Yield a problem if root owns a new mount and the container runs as another user."""
    node, mount = directory.node, mount_of(directory)
    user = _image_user(node)
    if mount is None or user is None or (node.container and node.container.has_prepared_mounts):
        return
    source = str(mount.source.or_else("") or "")
    if node.pod is not None:
        if mount.kind == "volume" and mount.source.is_known and not mount.file_server.data:
            yield Problem("fs-group-missing", [mount.origin], user=user)
    elif mount.kind == "bind":
        if source and source[0] not in "~$" and ":" not in source:
            yield Problem("host-directory", [mount.origin], user=user)
    elif _is_unknown_to_image(directory):
        yield Problem("volume-outside-image", [mount.origin], user=user)


def _image_user(node: Node) -> str | None:
    """Return the non-root UID of the image, unless the container may run as another user."""
    container = node.container
    if not (container and container.image) or container.is_built or not container.user.is_absent:
        return None
    family = container.image.family
    is_early = versions.at_least(node.version, _AS_ROOT_BEFORE).or_else(True) is False
    return None if family.startswith("cp-") and is_early else _USERS.get(family)


def _is_unknown_to_image(directory: Directory) -> bool:
    """Whether it is a new volume of its own, where the image has no folder."""
    mount = mount_of(directory)
    if mount is None or mount.kind != "volume" or mount.external or mount.driver != "local":
        return False
    target = mount.target.or_else("") or ""
    return target.startswith("/") and not mount.shared_storage and not _OF_IMAGES.match(target)
