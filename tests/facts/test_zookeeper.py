"""What ZooKeeper leaves open."""

from __future__ import annotations

from kafkalint.facts import load
from kafkalint.facts.zookeeper.zookeeper_servers import metadata_exposure, protects_metadata

from .deployments import cluster, kafka, zookeeper

load()

SASL = "org.apache.zookeeper.server.auth.SASLAuthenticationProvider"


class TestTheMetadata:
    def test_servers_that_ask_nobody(self) -> None:
        servers = [zookeeper("zk-1", authProvider__1=SASL), zookeeper("zk-2")]
        found = cluster(*servers, kafka(zookeeper__connect="zk:2181", zookeeper__set__acl="true"))
        assert protects_metadata(found).data is False
        assert metadata_exposure(found) == (
            "zk-2: ZooKeeper does not authenticate clients, so any program that reaches it can"
            " change Kafka's metadata"
        )

    def test_a_default_of_the_brokers_is_no_reason_then(self) -> None:
        found = cluster(zookeeper("zk-1"), kafka(version="3.9", zookeeper__connect="zk:2181"))
        assert protects_metadata(found).data is False
        assert protects_metadata(found).reason == ""

    def test_brokers_that_set_no_acls(self) -> None:
        server = zookeeper("zk-1", authProvider__1=SASL)
        found = cluster(server, kafka(version="3.9", zookeeper__connect="zk:2181"))
        assert protects_metadata(found).data is False
        assert metadata_exposure(found) == (
            "the brokers set no ACLs in ZooKeeper, so any program that reaches ZooKeeper can change"
            " Kafka's metadata"
        )

    def test_setting_is_named_where_it_is_written(self) -> None:
        server = zookeeper("zk-1", authProvider__1=SASL)
        found = cluster(server, kafka(zookeeper__connect="zk:2181", zookeeper__set__acl="false"))
        assert metadata_exposure(found).startswith("zookeeper.set.acl is false, so ")

    def test_both_as_it_should_be(self) -> None:
        server = zookeeper("zk-1", authProvider__1=SASL)
        found = cluster(server, kafka(zookeeper__connect="zk:2181", zookeeper__set__acl="true"))
        assert protects_metadata(found).data is True
