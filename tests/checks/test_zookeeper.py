"""Checks that ZooKeeper authenticates its clients and that brokers set ACLs on the metadata."""

from model_builders import cluster, kafka, zookeeper

from kafkalint.checks import CheckResult
from kafkalint.checks.zookeeper import metadata_access
from kafkalint.engine.rules.vocabulary import load

load()

SASL = "org.apache.zookeeper.server.auth.SASLAuthenticationProvider"


class TestTheMetadata:
    def test_servers_without_authentication(self) -> None:
        servers = [zookeeper("zk-1", authProvider__1=SASL), zookeeper("zk-2")]
        found = cluster(*servers, kafka(zookeeper__connect="zk:2181", zookeeper__set__acl="true"))
        assert metadata_access(found).problems[0].values == {"servers": ("zk-2",)}

    def test_broker_default_is_not_cited_as_the_cause(self) -> None:
        found = cluster(zookeeper("zk-1"), kafka(version="3.9", zookeeper__connect="zk:2181"))
        assert metadata_access(found).codes == ["anonymous-clients"]

    def test_brokers_that_set_no_acls(self) -> None:
        server = zookeeper("zk-1", authProvider__1=SASL)
        found = cluster(server, kafka(version="3.9", zookeeper__connect="zk:2181"))
        assert metadata_access(found).codes == ["acls-not-set"]

    def test_acls_explicitly_disabled(self) -> None:
        server = zookeeper("zk-1", authProvider__1=SASL)
        found = cluster(server, kafka(zookeeper__connect="zk:2181", zookeeper__set__acl="false"))
        assert metadata_access(found).codes == ["acls-not-set"]

    def test_sasl_with_zookeeper_acls_passes(self) -> None:
        server = zookeeper("zk-1", authProvider__1=SASL)
        found = cluster(server, kafka(zookeeper__connect="zk:2181", zookeeper__set__acl="true"))
        assert metadata_access(found) == CheckResult()
