"""Folders and volumes that are mounted into a container whose user may not write to them.

Docker creates a missing folder as root, and so a volume where the image has no folder. These
images run as another user: the USER of bitnami/containers, of confluentinc/cp-base from 6.0 on,
and of apache/kafka's docker/jvm/Dockerfile, which give it the folders below. The official
ZooKeeper image starts as root and hands its folders over.
"""

from __future__ import annotations

from kafkalint.facts import fact
from kafkalint.facts.storage.data_directories import mount_of
from kafkalint.kafka import versions
from kafkalint.model import Container, Directory
from kafkalint.regex import regex
from kafkalint.values import Value, known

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
_HANDED_OVER = ("chown", "chmod")


@fact
def user_without_access(directory: Directory) -> Value[str]:
    """The user that cannot write to a folder which Docker creates; "" where there is none."""
    mount, container = mount_of(directory), directory.node.container
    if mount is None or container is None or container.image is None or container.is_built:
        return known("", directory.anchor)
    source, family = str(mount.source.or_else("") or ""), container.image.family
    is_of_project = bool(source) and source[0] not in "~$" and ":" not in source
    is_new = is_of_project if mount.kind == "bind" else _is_unknown_to_image(directory)
    if directory.node.pod is not None:  # a new disk, whatever the image has there
        is_new = mount.kind == "volume" and mount.source.is_known and not mount.file_server.data
    if not is_new or not container.user.is_absent:
        return known("", mount.origin)
    is_early = versions.at_least(directory.node.version, _AS_ROOT_BEFORE).or_else(True) is False
    if (family.startswith("cp-") and is_early) or _is_handed_over(directory):
        return known("", mount.origin)
    return known(_USERS.get(family, ""), mount.origin)


@fact
def why_root_owns_it(directory: Directory) -> str:
    """The reason for which root owns such a folder, as the rest of a sentence."""
    if directory.node.pod is not None:
        return " on a new disk: without fsGroup, root owns the volume"
    if _is_unknown_to_image(directory):
        return ": the image has no such folder, so root owns the volume"
    return ": on Linux, root owns a host folder that Docker has to create"


def _is_unknown_to_image(directory: Directory) -> bool:
    """Whether it is a new volume of its own, where the image has no folder."""
    mount = mount_of(directory)
    if mount is None or mount.kind != "volume" or mount.external or mount.driver != "local":
        return False
    target = mount.target.or_else("") or ""
    return target.startswith("/") and not mount.shared_storage and not _OF_IMAGES.match(target)


def _is_handed_over(directory: Directory) -> bool:
    """Whether another container may change who owns it before."""
    services = directory.node.cluster.related_services
    containers = [each.container for each in services if isinstance(each.container, Container)]
    lines = [each.command.or_else("") or "" for each in containers]
    return any(word in line for line in lines for word in _HANDED_OVER)
