"""Brokers, controllers and ZooKeeper servers, and the versions that they run."""
