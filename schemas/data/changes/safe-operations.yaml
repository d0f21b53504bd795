# The operations that are safe for a running cluster. A reviewer is asked to look at every other
# difference in or around a production cluster. docs/reference/changes.md describes them for users.
#
# `*` matches any text. A key is a dotted path from the top of its object, without regard to case.
# It covers the keys below it, and `*.key` also matches at the top. A list adds no level, except
# that a variable is `env.NAME`. The `spec` of a Kubernetes object adds none either.

# Each row lists keys by operation, for some kinds of objects. All rows of a kind apply.
#
#   any              any edit, as the key only describes or observes
#   logs             any edit that adds no level below INFO
#   decided          any edit between known values, as other rules compare the key
#   decided-lower    a smaller amount, as other rules report it
#   version          a later patch or minor version
#   decided-version  a later version, as other rules compare major versions
#   raised-number    a number or a Kubernetes quantity that rises, at most tenfold
#   raised-size      the same for a size in the units of Docker or Java, where "m" is a mebibyte
#   raised-duration  the same for a duration such as "1m30s"
#   raised-heap      the same for the heap in options of Java, if the other options stay
#   raised-tier      the same for a named size within its family, such as "kafka.m5.xlarge"
#   first-set        a key that was not set, unless it falls below its entry in `defaults`
#   removable        a key that is no longer set
#   switched-on      a protection that becomes true
#   switched-off     a risk that becomes false
#   appended         a list that only gains items, which grant nothing wide
#   except           none of the above
#
# An argument that replaces its resource is never safe; `resources.json` lists those of a cluster.
# Nor is any operation safe if it adds a value that `unsafe` lists, or drops the password of JMX.
#
# A grant is narrow if its `granted` keys have `narrow` values, and its `scoped` keys have either
# such a value or one that does not end in a wildcard for a whole name.
#
# The kinds are those of Kubernetes, the types of Terraform, and these:
#
#   kafka/setting, kafka/topic-setting  a setting of a broker or ZooKeeper, or of a topic
#   variable                            a variable that is no setting, or an option of a machine
#   unit                                the directives of a systemd unit, with its variables
#   task                                the keywords of an Ansible task, and `MODULE.ARGUMENT`
#   node/…                              the definition of a node, by its kind
#   operator                            the Helm values of Strimzi's operator
#   observer                            the labels of a monitor or of a resource with alerts
#   worker                              the settings of Connect or a registry in a container
operations:
  - kinds: [kafka/setting]
    any: [metrics, kafka.metrics, confluent.metrics, metricsProvider]
    decided: [inter.broker.protocol.version, log.message.format.version, node.id, broker.id]
    raised-number: [
      num.*.threads, num.recovery.threads.per.data.dir, background.threads, log.cleaner.threads,
      num.replica.fetchers, num.partitions, socket.*.bytes, message.max.bytes,
      replica.fetch.*max.bytes, queued.max.requests, max.connections, max.connections.per.ip,
      log.retention.ms, log.retention.minutes, log.retention.hours, log.retention.bytes,
      offsets.retention.minutes, "*.replication.factor", min.insync.replicas, "*.min.isr",
      "*.max.session.timeout.ms", transaction.max.timeout.ms, zookeeper.*.timeout.ms,
      maxClientCnxns,
    ]
    first-set: [broker.rack, num.*.threads, num.replica.fetchers]
    switched-on: [controlled.shutdown.enable]
    switched-off: [unclean.leader.election.enable, delete.topic.enable]

  - kinds: [kafka/topic-setting]
    raised-number: [
      retention.ms, retention.bytes, local.retention.ms, local.retention.bytes, delete.retention.ms,
      max.message.bytes, min.insync.replicas,
    ]
    decided-lower: [retention.ms, retention.bytes, max.message.bytes]
    first-set: [min.insync.replicas]
    switched-off: [unclean.leader.election.enable]

  - kinds: [variable]
    any: [KAFKA_JMX_*, JMX_*, KAFKA_METRIC*, TZ, STRIMZI_*IMAGE*]
    logs: ["*_LOG4J_*", "*LOG_LEVEL"]
    raised-heap: ["*_HEAP_OPTS"]
    raised-size: [-Xmx, -Xms]

  - kinds: [unit]
    any: [Description, Documentation, SyslogIdentifier, StandardOutput, StandardError]
    # The options of Java are compared one by one.
    decided: [env.KAFKA_OPTS, env.KAFKA_*_OPTS, env.EXTRA_ARGS, env.*JAVA_*OPTIONS]
    raised-number: [Limit*, Timeout*Sec, RestartSec, TasksMax]
    raised-size: [MemoryMax, MemoryHigh, MemoryLimit]
    first-set: [Restart, RestartSec, LimitNOFILE, TimeoutStopSec]
    appended: [After, Wants, WantedBy, SuccessExitStatus]

  # Tasks that only look may be added. They may guard a restart, so that they may not be removed.
  - kinds: [task]
    any: [debug, set_fact, setup, "*_facts", "*.backup", "*.update_cache", get_url.checksum]
    decided: ["*_container.env"]
    version: [
      get_url.url, get_url.path, unarchive.src, unarchive.creates, file.src, "*_container.image",
    ]
    raised-number: [retries, delay, "*.timeout", pause.seconds, pause.minutes, pam_limits.value]
    raised-size: ["*_container.memory"]
    first-set: [
      assert, stat, slurp, find, wait_for, pause, retries, delay, until, serial, throttle,
      any_errors_fatal, "*.validate", service.daemon_reload,
    ]
    switched-on: [service.enabled]

  # Only Swarm replaces a container that is unhealthy. A rule reports a check that cannot pass.
  - kinds: [node/service]
    any: [healthcheck]

  - kinds: [node/service, node/swarm-service]
    any: [labels, x-*, extends, depends_on, pull_policy, project.networks.*.labels]
    logs: [logging]
    decided: [environment, scale, deploy.replicas]
    decided-version: [image]
    raised-number: [cpus, deploy.resources.*.cpus, ulimits, healthcheck.retries]
    raised-size: [mem_limit, mem_reservation, memswap_limit, deploy.resources.*.memory]
    raised-duration: [
      healthcheck.interval, healthcheck.timeout, healthcheck.start_period, stop_grace_period,
    ]
    first-set: [restart, mem_reservation, deploy.resources.reservations, stop_grace_period]
    except: [labels.traefik.*]
    unsafe: [never]

  # Pods
  - kinds: [
      node/StatefulSet, node/workload, node/chart, node/strimzi, node/cfk, node/koperator, operator,
      Kafka, KafkaConnect, KafkaMirrorMaker*, KafkaBridge, Connect, SchemaRegistry, Deployment,
    ]
    any: [
      "*.imagePullPolicy", "*.pullPolicy", "*.revisionHistoryLimit", "*annotations.prometheus.io/*",
      "*annotations.checksum/*", "*annotations.*/restartedAt", "*annotations.*description",
      "*annotations.*owner", "*annotations.*team", "*annotations.*contact",
      "*labels.app.kubernetes.io/version", "*labels.helm.sh/chart", "*labels.chart",
    ]
    raised-number: [
      "*.resources.requests", "*.resources.limits", "*.resourceRequirements", "*Probe.*Seconds",
      "*Probe.failureThreshold", "*.terminationGracePeriodSeconds", "*.minReadySeconds",
    ]
    first-set: [
      "*.resources.requests", "*.terminationGracePeriodSeconds", "*.metadata.labels", "*.podLabels",
      "*.commonLabels",
    ]
    removable: ["*.resources.limits.cpu"]
    except: [
      "*labels.*istio.io/*", "*.podLabels.app.kubernetes.io/name",
      "*.podLabels.app.kubernetes.io/instance", "*.podLabels.app.kubernetes.io/component",
    ]
    unsafe: [Never]

  - kinds: [node/StatefulSet, node/workload]
    decided: [
      spec.replicas, spec.volumeClaimTemplates.spec.resources, claims.*.spec.resources,
      "*.envFrom.configMapRef", "*.valueFrom.configMapKeyRef",
    ]
    decided-version: ["*.image"]

  - kinds: [node/chart]
    any: ["*.metrics", "*.prometheus", "*.jmx", global.security.allowInsecureImages]
    logs: ["*.log4j", "*.log4j2"]
    decided: [
      "*.replicaCount", "*.replicas", cp-kafka.brokers, cp-zookeeper.servers, persistence.size,
      provisioning.enabled, provisioning.topics, provisioning.numPartitions,
      provisioning.replicationFactor,
      # Settings, which are compared by their Kafka key
      "*.config", "*.extraConfig*", "*.overrideConfiguration", "*.configurationOverrides",
      "*.extraEnvVars.KAFKA_CFG_*", "*ReplicationFactor", "*MinIsr", "*.autoCreateTopicsEnable",
      "*.deleteTopicEnable", "*.logFlush*", "*.logRetention*", "*Bytes", "*.num*", "*TimeoutMs",
    ]
    decided-version: [version, "*.image.tag", "*.imageTag"]
    raised-heap: ["*.heapOpts", "*.heapOptions"]
    raised-tier: ["*.resourcesPreset"]
    switched-on: ["*.pdb.create", "*.pdb.enabled", "*.podDisruptionBudget.enabled"]
    appended: ["*.users", "*.clientUsers", "*passwords"]

  - kinds: [node/strimzi]
    decided: [replicas, config, metadataVersion, template.podDisruptionBudget]  # the last with Kafka
    decided-version: [version, image]
    raised-number: [storage.size, storage.volumes.size]
    switched-off: ["*.deleteClaim"]

  - kinds: [node/strimzi, Kafka, KafkaConnect, KafkaMirrorMaker*, KafkaBridge]
    any: ["*.metricsConfig", enableMetrics, kafkaExporter, extraMetrics]
    first-set: ["*.jmxOptions"]  # Its only field switches on authentication.
    logs: ["*.logging"]
    raised-size: ["*.jvmOptions.-Xmx", "*.jvmOptions.-Xms"]

  - kinds: [Kafka]
    appended: ["*.podDisruptionBudget.maxUnavailable"]
    granted: ["*.podDisruptionBudget.maxUnavailable"]
    narrow: ["1"]

  - kinds: [node/cfk]
    any: [spec.metrics]
    except: [spec.metrics.authentication]
    logs: [spec.configOverrides.log4j]
    decided: [spec.replicas, spec.configOverrides.server, spec.dataVolumeCapacity]
    decided-version: [spec.image]

  - kinds: [node/koperator]
    decided: [readOnlyConfig, config, storageConfigs.*.pvcSpec.resources]
    decided-version: [clusterImage, image]

  - kinds: [KafkaConnect, KafkaMirrorMaker*, KafkaBridge, Connect, SchemaRegistry, Deployment]
    version: [version, "*.image"]
    raised-number: [replicas]

  - kinds: [operator]
    any: [dashboards, labels]
    logs: [logLevel, logConfig*]
    version: [defaultImageTag, "*.image.tag"]
    raised-number: [replicas]
    switched-on: [podDisruptionBudget.enabled]

  - kinds: [worker]
    version: [image]
    logs: [log4j]
    first-set: [volumes]

  # Kubernetes objects
  - kinds: ["[A-Z]*"]
    any: [
      metadata.labels, metadata.annotations.*description, metadata.annotations.*owner,
      metadata.annotations.*team, metadata.annotations.*contact, metadata.annotations.prometheus.io/*,
      metadata.annotations.argocd.argoproj.io/sync-wave,
    ]
    # These select the cluster, or admit, inject into or prune its objects.
    except: [
      metadata.labels.strimzi.io/*, metadata.labels.*istio*, metadata.labels.*fluxcd.io/*,
      metadata.labels.eventstreams.ibm.com/*,
    ]
    # Protections against pruning
    appended: &pruning [
      metadata.annotations.kustomize.toolkit.fluxcd.io/prune,
      metadata.annotations.argocd.argoproj.io/sync-options,
      metadata.annotations.helm.sh/resource-policy,
    ]
    granted: *pruning
    narrow: [
      disabled, keep, Prune=false, Prune=confirm, Delete=false, "Prune=false,Delete=false",
      "Delete=false,Prune=false",
    ]

  - kinds: [Namespace]
    except: [metadata.labels]  # Policies and Pod Security select by them.

  - kinds: [KafkaTopic]
    decided: [topicName, name, partitions, partitionCount, replicas, replicationFactor, config*]

  - kinds: [KafkaUser]
    decided: [authorization.acls]
    raised-number: [quotas]

  - kinds: [KafkaConnector, Connector]
    raised-number: [tasksMax, taskMax]

  - kinds: [ConfigMap]
    logs: [data.*log4j*]

  - kinds: [Secret, SealedSecret]
    first-set: [data, stringData, encryptedData]

  - kinds: [PersistentVolumeClaim, PersistentVolume]
    raised-number: [resources.requests.storage, capacity.storage]

  - kinds: [PodDisruptionBudget]
    granted: [maxUnavailable]
    narrow: ["[1-9]*"]

  # Prometheus may select a monitor or a rule by any of its labels.
  - kinds: [observer]
    any: ["*labels.app.kubernetes.io/version", "*labels.helm.sh/chart", "*labels.chart"]
    first-set: [metadata.labels]

  - kinds: [ResourceQuota]
    raised-number: [hard]

  - kinds: [Kustomization, HelmRelease, "*Repository"]
    any: [interval, retryInterval, timeout, dependsOn, healthChecks, chart.spec.interval]
    decided: [
      path, targetNamespace, patches*, postBuild, images, components, values, valuesFrom,
      chart.spec.version,
    ]
    decided-version: [ref.tag, ref.semver]
    switched-off: [prune]

  - kinds: [Application]
    any: [info, revisionHistoryLimit, syncPolicy.retry]
    decided: [source*.path, source*.helm, source*.kustomize]
    decided-version: [source*.targetRevision]
    switched-off: [syncPolicy.automated.prune]

  # Resources of a stack
  - kinds: ["[a-z]*_*"]
    any: ["*.description", comment, timeouts]
    switched-on: [
      prevent_destroy, protect, retain, retain_replaced, deletion_protection, termination_protection,
    ]

  # The provider replaces these for another description (`ForceNew`).
  - kinds: [
      aws_security_group, aws_iam_policy, aws_mskconnect_*, aws_ebs_snapshot*,
      aws_ec2_managed_prefix_list_entry, aws_ec2_client_vpn_route, confluent_*_artifact,
      google_compute_*disk, google_compute_*network, google_compute_*address,
    ]
    except: [description]

  - kinds: [aws_msk_cluster]
    any: [enhanced_monitoring, open_monitoring, logging_info]
    decided: [configuration_info]
    raised-number: ["*.volume_throughput"]
    raised-tier: [broker_node_group_info.instance_type]

  - kinds: [aws_msk_configuration]
    decided: ["*"]
    except: [name, kafka_versions]

  - kinds: [aws_msk_scram_secret_association]
    appended: [secret_arn_list]

  - kinds: [aws_appautoscaling_target]
    raised-number: [max_capacity]

  - kinds: [aws_mskconnect_connector]
    raised-number: ["capacity.*_count", connector_configuration.tasks.max]

  - kinds: [confluent_connector]
    raised-number: [config_nonsensitive.tasks.max]

  - kinds: [confluent*_kafka_cluster]
    raised-number: [dedicated.cku, "*.max_ecku"]

  - kinds: [confluent*]
    any: [credentials]  # those of Terraform

  - kinds: [aiven_kafka]
    raised-tier: [plan]

  - kinds: [aws_ebs_volume, google_compute_disk, azurerm_managed_disk]
    raised-number: [size, disk_size_gb, iops, throughput]

  - kinds: [aws_kms_key]
    switched-on: [enable_key_rotation]

  - kinds: [aws_secretsmanager_secret]
    raised-number: [recovery_window_in_days]

  - kinds: [kafka_topic, aws_msk_topic, aiven_kafka_topic, confluent_kafka_topic]
    decided: [name, topic_name, partition*, replication*, config, configs]

  - kinds: [kafka_acl, aiven_kafka_acl, confluent_kafka_acl]
    decided: ["*"]

  - kinds: [confluent_kafka_acl]
    except: [rest_endpoint]  # The provider deletes the ACL, and creates it again.

  # The pairing of topics and ACLs compares their target, even if it is unresolved.
  - kinds: [aws_msk_topic, aiven_kafka_topic, aiven_kafka_acl, confluent_kafka_topic, confluent_kafka_acl]
    any: [kafka_cluster.id, project, service_name, cluster_arn]

  - kinds: [kafka_quota, aiven_kafka_quota, confluent*_kafka_client_quota]
    raised-number: ["*_byte_rate"]

  - kinds: [confluent*_role_binding]
    granted: ["*.role_name", "*.roleName"]
    scoped: ["*.crn_pattern", "*.crnPattern"]
    narrow: [DeveloperRead, DeveloperWrite, MetricsViewer, "*/group=*", "*/subject=*"]

  # https://docs.aws.amazon.com/msk/latest/developerguide/kafka-actions.html
  - kinds: [aws_iam_*, aws_msk_cluster_policy]
    any: ["*.statement.sid"]
    appended: ["*.statement.effect", "*.statement.action*", "*.statement.resource*"]
    granted: ["*.statement.effect", "*.statement.action*", "*policy_arn*"]
    scoped: ["*.statement.resource*"]
    narrow: [
      Allow, "kafka*:Describe*", "kafka*:Get*", "kafka*:List*", kafka-cluster:Connect,
      kafka-cluster:ReadData, kafka-cluster:WriteData*, kafka-cluster:CreateTopic,
      kafka-cluster:AlterGroup, kafka-cluster:AlterTransactionalId, "*/AmazonMSKReadOnlyAccess",
      "*:cluster/*", "*:group/*", "*:transactional-id/*",
      "*aws_iam_policy.*",  # a policy of the same stack, whose own statements decide
    ]
    except: ["*.statement.not*"]

# Kinds of objects
groups:
  # Adding or editing them is safe. Alerts and monitors are also compared by what they watch.
  observing: [
    PrometheusRule, PodMonitor, ServiceMonitor, "*Scrape", ScrapeConfig, VMRule, Alertmanager*,
    Grafana*, "*_alarm", "*_alert*", "*_dashboard*", "*_log_group", aws_sns_*, datadog_*, grafana_*,
    confluent_tag*,
  ]
  # Adding them is safe, unless they grant something wide.
  addable: [
    KafkaConnector, Connector, Schema, "*Secret", Certificate, ConfigMap, ServiceAccount,
    PodDisruptionBudget, "*Repository", "*_connector", "*_schema", "*_service_account", "*_api_key",
    "*_kafka_user", kafka_user_scram_credential, "*_role_binding", aws_iam_*, "*_secret",
    "*_secret_version", "*_secret_policy", "*_secret_association", aws_ssm_parameter, random_*,
  ]
  # Other rules decide what adding or removing them does.
  decided: [
    Kafka, KafkaNodePool, KafkaTopic, KafkaUser, kafka_topic, aws_msk_topic, aiven_kafka_topic,
    confluent_kafka_topic, kafka_acl, aiven_kafka_acl, confluent_kafka_acl, aws_msk_configuration,
  ]
  # Adding them is safe together with nodes, as each node has its own.
  per-node: [
    Deployment, StatefulSet, Service, PersistentVolume*, Ingress, "*Route", aws_route53_record,
    aws_lb_*,
  ]
  # Kafka's own: the API groups of Kubernetes, and the types of a stack.
  kafka: [
    "*.strimzi.io", platform.confluent.io, kafka.*, kafka_*, kafka-connect_*, aws_msk*,
    aws_kafkaconnect_*, aiven_kafka*, confluent_*, confluentcloud_*,
  ]
  # They apply to everything in their namespace or network.
  ambient: [
    Namespace, ResourceQuota, LimitRange, aws_route, aws_route_table*, aws_ec2_*route*,
    aws_*network_acl*, "*_peering*", "*_nat_gateway", "*_transit_gateway*", "*_firewall",
    "*_network_security_*",
  ]
  # They apply to all pods of their namespace unless they have a selector.
  policies: ["*NetworkPolicy", PeerAuthentication, AuthorizationPolicy]
  # They belong to whatever refers to them or is referred to by them, also through each other.
  linked: ["*_secret*", random_*, aws_iam_*policy*, aws_appautoscaling_*, aws_lb, aws_lb_*]
  # Clients, even if they are deployed with the cluster and refer to it.
  applications: [
    Deployment, StatefulSet, DaemonSet, Job, CronJob, Pod, Rollout, HelmRelease, Application*,
    aws_ecs_*, aws_lambda_*, aws_serverless_*, aws_batch_*, helm_release, kubernetes_*, "*_instance",
    aws_*launch_*, google_cloud_run*, azurerm_container_app*, aws_apprunner_*, "*_job", local_*,
    null_resource, terraform_data,
  ]

# The settings and keys that have an item for each node, and so grow with the cluster
per-node-keys: [
  super.users, "*.zookeeper.connect", controller.quorum.bootstrap.servers,
  "*.configuration.brokers", "*.nodePorts", "*.loadBalancerIPs", "*.loadBalancerNames",
  "*.externalIPs", extra_hosts, links,
]
# The lists in which the order of the items matters
ordered-keys: ["*.entrypoint", "*.command", "*.args", "*.users", "*.clientUsers", "*passwords"]
# The lists of variables in Kubernetes and in charts
variable-keys: ["*.env", "*.envs", "*.envVars", "*.extraEnvVars", "*.extraEnvs"]
# Pairs of notations for the same amount in Compose
equivalent-keys: [
  mem_limit deploy.resources.limits.memory, cpus deploy.resources.limits.cpus,
  mem_reservation deploy.resources.reservations.memory,
]
# The amounts that apply if a key is not set (Kubernetes, Strimzi, Compose and systemd)
defaults: {"*.terminationGracePeriodSeconds": "30", stop_grace_period: 10s, TimeoutStopSec: "90"}
# The names of sizes, each twice the previous one (EC2, and about so in Bitnami's presets)
tiers: [nano, micro, small, medium, large, xlarge]
