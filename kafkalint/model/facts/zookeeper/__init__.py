"""ZooKeeper servers."""
