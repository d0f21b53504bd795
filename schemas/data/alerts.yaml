# The signals that Kafka alerts monitor, and the recommended alerts for each exporter.
#
# `metrics` are substrings of metric names, in lower case with letters and digits only. `missing` are
# metrics whose absence or count is the signal, because a stopped process reports none. `processes` are
# generic process metrics, which count if the process may be a broker.
# `recommended_with` is the precondition for recommending the alert on a self-managed cluster; other
# signals have a dedicated rule, or none. Recommendations of platforms are in `schemas/data/platforms`.
# In an expression, {server.ReplicaManager:PartitionCount} is an MBean of Kafka as the JMX exporter
# reports it (kafka.apache.org/documentation, section Monitoring), and {claims} matches the names of
# the cluster's persistent volume claims.
#
# Sources: danielqsj/kafka_exporter and redpanda-data/kminion (documentation of their metrics),
# seglo/kafka-lag-exporter (README), jirwin/burrow_exporter, kafkametricsreceiver of
# open-telemetry/opentelemetry-collector-contrib, Strimzi's and the JMX exporter's example
# configurations, and docs.aws.amazon.com/msk/latest/developerguide/metrics-details.html.

signals:
  under-replicated partitions:
    healthy: 0
    metrics: [underreplicated, insyncreplica, replicasinsync]
    alert: KafkaUnderReplicatedPartitions
    for: 15m
    severity: warning
    summary: Partitions have fewer in-sync replicas than they should
    jmx: "{server.ReplicaManager:UnderReplicatedPartitions} > 0"
    kafka_exporter: sum without (partition) (kafka_topic_partition_under_replicated_partition) > 0
  offline partitions:
    healthy: 0
    metrics: [offlinepartition, partitionoffline, unavailablepartition]
    missing: [partitionleader]
    alert: KafkaOfflinePartitions
    for: 1m
    severity: critical
    summary: Partitions without a leader can be neither written nor read
    jmx: "{controller.KafkaController:OfflinePartitionsCount} > 0"
    kafka_exporter: kafka_topic_partition_replicas unless kafka_topic_partition_leader
  consumer lag:
    metrics:
      - consumergrouplag
      - consumergroupgroup
      - consumergrouptopic
      - consumergroupuncommittedoffset
      - consumerlag
      - kafkalag
      - maxlagseconds
      - recordslag
      - burrow
      - maxoffsetlag
      - sumoffsetlag
      - offsetlag
      - estimatedmaxtimelag
      - estimatedtimelag
    alert: KafkaConsumerGroupStuck
    for: 5m
    severity: warning
    summary: A consumer group has records to read, but is not catching up
    kafka_exporter: >-
      sum without (partition) (kafka_consumergroup_lag > 0) > 0
      unless sum without (partition) (changes(kafka_consumergroup_current_offset[15m])) > 0
    kminion: >-
      kminion_kafka_consumer_group_topic_lag > 0
      unless changes(kminion_kafka_consumer_group_topic_offset_sum[15m]) > 0
    kafka-lag-exporter: kafka_consumergroup_group_max_lag_seconds > 900
    burrow: >-
      sum without (partition) (kafka_burrow_partition_lag > 0) > 0
      unless sum without (partition) (changes(kafka_burrow_partition_current_offset[15m])) > 0
    opentelemetry: >-
      kafka_consumer_group_lag_sum > 0 unless changes(kafka_consumer_group_offset_sum[15m]) > 0
    # The Metrics API has no committed offsets, so this finds a lag that has not fallen for 15
    # minutes. A transaction marker can leave a healthy group with a lag of 1.
    confluent-cloud: >-
      confluent_kafka_server_consumer_lag_offsets > 1
      and confluent_kafka_server_consumer_lag_offsets offset 15m > 1
      unless resets(confluent_kafka_server_consumer_lag_offsets[15m]) > 0
    msk: kafka_consumer_group_ConsumerLagMetrics_Value{name="EstimatedMaxTimeLag"} > 900
  partitions below min.insync.replicas:
    recommended_with: [replicas]
    healthy: 0
    metrics: [underminisr]
    alert: KafkaPartitionsUnderMinIsr
    for: 1m
    severity: critical
    summary: Partitions with fewer in-sync replicas than min.insync.replicas refuse acks=all writes
    jmx: "{server.ReplicaManager:UnderMinIsrPartitionCount} > 0"
  the active controller:
    recommended_with: []
    metrics: [activecontroller]
    alert: KafkaActiveController
    for: 5m
    severity: critical
    summary: The cluster does not have exactly one active controller
    jmx: sum({controller.KafkaController:ActiveControllerCount}) != 1
  disk space:
    recommended_with: []
    metrics: [datalogsdiskused, kubeletvolumestats, nodefilesystem, containerfs, storageused]
    alert: KafkaDiskSpace
    for: 5m
    severity: warning
    summary: Less than 15% of a disk is free, and brokers stop when it is full
    kubelet: >-
      kubelet_volume_stats_available_bytes{persistentvolumeclaim=~"{claims}"}
      / kubelet_volume_stats_capacity_bytes < 0.15
    node_exporter: >-
      node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|overlay"} / node_filesystem_size_bytes < 0.15
  brokers that are down:
    recommended_with: []
    metrics: [kafkabrokers, kafkabrokerinfo, fencedbroker, activebrokercount]
    missing: [kafkaserver, kafkabroker]
    processes: [up, probesuccess, container, kubepod, kubestatefulset, nodesystemdunitstate]
    alert: KafkaBrokersDown
    for: 5m
    severity: critical
    summary: Fewer brokers are running than there should be
    jmx: >-
      (count({server.KafkaServer:BrokerState}) or vector(0))
      < max_over_time(count({server.KafkaServer:BrokerState})[1d:5m])
    kafka_exporter: kafka_brokers < max_over_time(kafka_brokers[1d])
  offline log directories:
    recommended_with: []
    healthy: 0
    metrics: [offlinelogdirector]
    alert: KafkaOfflineLogDirectories
    for: 1m
    severity: warning
    summary: A broker cannot use one of its disks
    jmx: "{log.LogManager:OfflineLogDirectoryCount} > 0"
  fenced brokers:
    recommended_with: [replicas, KRaft]
    metrics: [fencedbroker]
    alert: KafkaFencedBrokers
    for: 5m
    severity: warning
    summary: The controller keeps brokers out of the cluster that do not report to it
    jmx: "{controller.KafkaController:FencedBrokerCount} > 0"
  ZooKeeper sessions:
    recommended_with: [ZooKeeper]
    metrics: [zookeeperexpires, zookeeperdisconnects, sessionstate, zookeepersession]
    alert: KafkaZooKeeperSessions
    for: 1m
    severity: warning
    summary: A broker lost its ZooKeeper session, and left the cluster until it got a new one
    jmx: "increase({server.SessionExpireListener:ZooKeeperExpiresPerSec}[15m]) > 0"
  expiring certificates:
    recommended_with: [TLS]
    metrics: [certificateexpir, certexpir, certnotafter]
    alert: KafkaCertificateExpires
    for: 1h
    severity: warning
    summary: A certificate expires in less than 30 days
    strimzi: strimzi_certificate_expiration_timestamp_ms / 1000 - time() < 30 * 24 * 60 * 60
  throttled clients:
    metrics: [throttletime]
  CPU load:
    metrics: [cpuuser, cpusystem, cpuidle]

# By the beginning of a metric's name: the exporter, and its labels of groups, topics and partitions.
exporters:
  kafka_consumergroup_group_: {name: kafka-lag-exporter, labels: [group, topic, partition]}
  kafka_consumergroup_: {name: kafka_exporter, labels: [consumergroup, topic, partition]}
  kafka_topic_partition: {name: kafka_exporter, labels: [topic, partition]}
  kafka_broker: {name: kafka_exporter}
  kminion_kafka_: {name: kminion, labels: [group_id, topic_name, partition_id]}
  kafka_burrow_: {name: burrow, labels: [group, topic, partition]}
  kafka_consumer_group_ConsumerLagMetrics: {name: msk, labels: [groupId, topic, partition]}
  kafka_consumer_group_: {name: opentelemetry, labels: [group, topic, partition]}
  confluent_kafka_: {name: confluent-cloud, labels: [consumer_group_id, topic, partition]}
  kafka_server_: {name: jmx}
  kafka_controller_: {name: jmx}
  kafka_log_: {name: jmx}
  kafka_network_: {name: jmx}
  node_: {name: node_exporter}

# By the beginning of a metric's name, or by its CloudWatch namespace: the only platforms that publish
# it, and the labels that hold the name or the ID of a cluster. Names with dots are Datadog's.
platform_metrics:
  AWS/Kafka: {platforms: &msk [msk, msk-express, msk-serverless], name: [Cluster Name, ClusterName]}
  aws.kafka.: {platforms: *msk, name: [cluster_name]}
  aws.msk.: {platforms: *msk, name: [cluster_arn, cluster_name]}
  aws_kafka_: {platforms: *msk, name: [cluster_name, dimension_Cluster_Name]}
  kafka_consumer_group_ConsumerLagMetrics: {platforms: *msk}
  confluent_cloud.: {platforms: [confluent-cloud], id: [resource_id, kafka_id]}
  confluent_kafka_server_consumer_lag: {platforms: [confluent-cloud], id: [kafka_id]}

# By a part of an image's, a service's or a scrape target's name: the exporter that it is.
services:
  lag-exporter: kafka-lag-exporter
  kafka-exporter: kafka_exporter
  kafka_exporter: kafka_exporter
  kafka exporter: kafka_exporter
  extra metrics: kafka_exporter  # Strimzi's replacement has the same metric names.
  kminion: kminion
  burrow: burrow
  jmx: jmx
  ":9308": kafka_exporter
  node-exporter: node_exporter
  node_exporter: node_exporter
  ":9100": node_exporter

# By a key of its configuration that holds the addresses of brokers: the exporter that it is.
address_keys:
  kafka_connect_str: datadog-consumer  # the kafka_consumer check of the Datadog Agent
  kafkametrics: opentelemetry
  kafka_metrics: opentelemetry
