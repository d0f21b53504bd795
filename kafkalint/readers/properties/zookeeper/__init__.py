"""Reader for zoo.cfg and zookeeper.properties."""

from kafkalint.interpreters.property_files.zookeeper_keys import may_be_zookeeper
from kafkalint.readers.interface import reader

NAME = "zoo.cfg"


claims = may_be_zookeeper
read = reader("kafkalint.readers.properties.zookeeper.ensembles")
