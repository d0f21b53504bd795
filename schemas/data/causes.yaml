# Findings that follow from one cause are shown as one entry, with their number.
#
# A finding belongs to the first cause that lists its rule and whose `when` holds for its cluster.
# `impact` is as in rules. Without a `title`, the finding whose rule is listed first speaks for all;
# without a `fix`, so does its fix. Where `once` is true, all findings tell the same fault: after the first
# one, the others can wait until the end of the list. Where `chosen` holds, those who run the
# cluster decided so, and single faults come before it. With `by-requirement`, the findings of each
# readiness requirement are an entry of their own, because each needs its own fix.

single-broker:
  when: cluster.broker_count == 1
  impact: outage
  once: true
  chosen: "true"
  title: The cluster has a single broker
  fix: Run three brokers on three machines, with replication factor 3 and min.insync.replicas=2.
  rules:
    - broker-count-below-three
    - single-host-deployment
    - cannot-lose-one-broker
    - cannot-lose-one-zone
    - brokers-in-too-few-zones
    - broker-rack-missing
    - replication-factor-below-two
    - replication-factor-below-three
    - internal-topic-durability
    - auxiliary-topic-rf-low
    - min-isr-too-low
    - quorum-too-small
    - quorum-even-size
    - quorum-shared-failure-domain
    - combined-mode
    - platform-not-recommended

one-machine:
  when: cluster.host_count == 1
  impact: outage
  once: true
  chosen: "true"
  title: All brokers run on one machine
  fix: Run each broker on a machine of its own, in different zones.
  rules:
    - single-host-deployment
    - cannot-lose-one-zone
    - brokers-in-too-few-zones
    - broker-rack-missing
    - quorum-too-small
    - quorum-even-size
    - quorum-shared-failure-domain
    - combined-mode
    - platform-not-recommended

too-few-zones:
  when: cluster.zone_count < 3
  impact: outage
  rules:
    - cannot-lose-one-zone
    - brokers-in-too-few-zones
    - quorum-shared-failure-domain

too-few-replicas:
  impact: data-loss
  once: true
  rules:
    - replication-factor-below-two
    - replication-factor-below-three
    - min-isr-too-low
    - internal-topic-durability
    - auxiliary-topic-rf-low
    - cannot-lose-one-broker

no-persistent-storage:
  impact: data-loss
  rules:
    - volume-misses-log-dir
    - data-not-persistent
    - log-dirs-in-tmp

nothing-is-secured:
  when: cluster.is_authorizing == false && cluster.authenticates_clients == false
  impact: exposure
  once: true
  chosen: cluster.is_private
  title: Any client can read and delete every topic
  fix: Use TLS and authentication on all listeners, and enable an authorizer.
  rules:
    - no-client-authentication
    - authorizer-missing
    - client-listener-plaintext
    - inter-broker-plaintext
    - controller-listener-plaintext
    - controller-connection-plaintext
    - broker-port-exposed
    - control-port-exposed
    - operator-port-open
    - anonymous-client-served
    - anonymous-may-administer
    - allow-everyone-if-no-acl
    - zk-no-authentication
    - zk-client-plaintext
    - zk-admin-surface-open
    - tls-listener-without-client-auth
    - jmx-remote-open
    - debug-port-open
    - swarm-ingress-port

open-access:
  impact: exposure
  by-requirement: true
  once: true
  chosen: cluster.is_private
  rules:
    - no-client-authentication
    - anonymous-client-served
    - anonymous-may-administer
    - allow-everyone-if-no-acl
    - authorizer-missing
    - control-port-exposed
    - operator-port-open
    - broker-port-exposed
    - zk-no-authentication
    - zk-admin-surface-open
    - tls-listener-without-client-auth
    - jmx-remote-open
    - debug-port-open
    - swarm-ingress-port
    - sasl-over-plaintext
    - client-listener-plaintext
    - inter-broker-plaintext
    - controller-listener-plaintext
    - controller-connection-plaintext
    - zk-client-plaintext

exposed-credentials:
  impact: exposure
  rules:
    - default-credentials
    - secret-in-plaintext
    - sasl-plain-static-users

stops-and-restarts:
  impact: outage
  rules:
    - no-restart-or-healthcheck
    - stop-grace-period-short

out-of-support:
  impact: upkeep
  once: true
  chosen: "true"
  rules:
    - kafka-version-unsupported
    - image-unmaintained
    - zookeeper-mode-deprecated

no-monitoring:
  impact: upkeep
  once: true
  rules:
    - no-metrics-pipeline
    - alert-missing-offline-partitions
    - alert-missing-under-replicated
    - alert-missing-consumer-lag
    - alert-missing-recommended
    - controllers-not-scraped
    - msk-monitoring-level-default
    - broker-logs-not-retained
