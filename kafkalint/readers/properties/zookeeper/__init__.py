"""Reader for zoo.cfg and zookeeper.properties."""

from __future__ import annotations

from kafkalint.readers.interface import reader
from kafkalint.readers.properties.zookeeper.detection import may_be_zookeeper

NAME = "zoo.cfg"
claims = may_be_zookeeper
read = reader("kafkalint.readers.properties.zookeeper.clusters")
