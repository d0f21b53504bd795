# The readiness requirements and their English wording. The Korean is in ko.yaml, under the same keys.
#
# A requirement is not met exactly when a finding violates it. `violated-by` maps a rule, or
# `rule/code`, to the condition under which its failure does: an expression about the rule's subject.
# Without a violation, kafkalint/engine/readiness proves that it is met, or explains why it is unknown.
#
# A row shows the worst violation, of the rules under `shown-first` if there is one.
# `abbreviation` shortens the title in a narrow matrix. `guide` lists the sections of the guide
# that ask for it. `explain` also shows it for its `synonyms`.
# In `evidence` and `hints`, {name} is a value and {name:noun} the phrase `count.noun` of phrases.yaml.

requirements:
  quorum:
    title: Quorum
    guide: ["4", "8"]
    why: >-
      With fewer than three brokers, one failure leaves a single copy of the data. With fewer than
      three voters, one failure stops leader elections.
    met: >-
      At least 3 brokers, and at least 3 controllers or ZooKeeper servers, unless the platform runs
      those.
    not-met: Fewer of either, or the voters of a running cluster have no leader or no majority.
    violated-by:
      broker-count-below-three: true
      quorum-too-small: true
      no-active-controller/voters-down: true
      no-active-controller/no-majority: true
      no-active-controller/no-response: true
      no-active-controller/none-reported: true
      no-active-controller/cluster-unusable: true
      # Only a bare majority of the voters is deployed.
      quorum-shared-failure-domain/voters-not-deployed: quorum.size <= 3

  zones:
    title: Zones
    synonyms: [multi-az, az, availability-zones, rack-awareness]
    guide: ["4", "6"]
    why: >-
      An availability zone can fail as a whole. Kafka spreads the replicas of a partition over
      zones only if every broker has its zone in broker.rack.
    met: >-
      Brokers run in at least 3 zones, replicas are placed by zone, and nothing shows that one zone
      holds a majority of the voters or of a replicated partition. Two zones are enough only if the
      loss of either leaves a quorum, two replicas and min.insync.replicas (replication factor 4,
      and a voter in a third zone).
    not-met: >-
      One machine (such as brokers that bind to one address), one zone, two zones without that
      proof, one zone with such a majority, a zone whose loss stops writes that the loss of one
      broker would not, or no broker.rack.
    violated-by:
      single-host-deployment: true
      broker-rack-missing: true
      brokers-in-too-few-zones: true
      cannot-lose-one-zone: true
      quorum-shared-failure-domain/machine: true
      quorum-shared-failure-domain/zone: true
      quorum-shared-failure-domain/too-few-zones: true
      topic-replicas-not-rack-spread: >-
        !topic.spreads_over_zones
        || (!topic.writes_survive_zone_loss && topic.writes_survive_broker_loss)
      broker-count-below-three: cluster.has_one_broker
      quorum-too-small: quorum.is_concentrated

  replication:
    title: Replication
    synonyms: [rf, replication-factor]
    abbreviation: Repl
    guide: ["6"]
    why: A partition with one replica is offline whenever its broker is, and is lost with its disk.
    met: >-
      The brokers' defaults, every declared, mirrored or existing topic (not those of a Helm test),
      those that a source connector creates, and __consumer_offsets have a replication factor of at
      least 2.
      The topics of transactions and share groups count if
      something uses them.
    not-met: One of them has a replication factor of 1.
    violated-by:
      replication-factor-below-two: true
      internal-topic-durability/replicas-low: topic.is_used && topic.replication_factor < 2
      auxiliary-topic-rf-low: auxiliary_topic.is_mirrored && auxiliary_topic.replicas < 2

  min-isr:
    title: Min ISR
    abbreviation: MinISR
    guide: ["6"]
    why: >-
      min.insync.replicas is the number of replicas that must have a record before an acks=all write
      succeeds. This requirement is stricter than the guide, which only asks that it be set. To
      follow the guide to the letter, put `min-isr: 1` in .kafkalint.yaml.
    met: For every topic, min.insync.replicas is at least 2 and below the replication factor.
    not-met: >-
      It is 1, so an acknowledged write can be on one disk; or it reaches the replication factor, so
      one restart stops writes. With 2 replicas, one of the two always applies.
    violated-by:
      min-isr-too-low: topic.is_used
      min-isr-blocks-writes: topic.is_used
      replication-factor-below-three: true
      replication-factor-below-two: true
      internal-topic-durability: topic.is_used
      auxiliary-topic-rf-low: auxiliary_topic.is_mirrored
    shown-first: [min-isr-too-low, min-isr-blocks-writes]

  tls:
    title: TLS
    synonyms: [ssl]
    guide: ["6"]
    why: Without TLS, any host on the network path can read and modify records and credentials.
    met: Every client, inter-broker and controller listener is encrypted.
    not-met: >-
      One is not. A single node's controller listener and the connection to ZooKeeper do not count.
      Listeners on loopback count only if all broker listeners are on loopback.
    violated-by:
      client-listener-plaintext: "!listener.is_exempt_loopback"
      sasl-over-plaintext: "!listener.is_exempt_loopback"
      inter-broker-plaintext/unencrypted: "!listener.is_exempt_loopback"
      controller-listener-plaintext: "!listener.is_exempt_loopback && listener.serves_other_nodes"
      controller-connection-plaintext: true

  authentication:
    title: Authentication
    synonyms: [sasl, scram, iam]
    abbreviation: Auth
    guide: ["6"]
    why: Without authentication, all clients are User:ANONYMOUS, and ACLs cannot distinguish them.
    met: >-
      Every broker listener, including the inter-broker one, requires SASL, a client certificate or
      IAM. The controller listener does not count. Listeners on loopback count only if all broker
      listeners are on loopback.
    not-met: One accepts anonymous clients or unsigned OAuth tokens.
    violated-by:
      no-client-authentication: "!listener.is_exempt_loopback"
      tls-listener-without-client-auth: listener.must_authenticate
      anonymous-client-served: true
      oauthbearer-unsecured/unsigned-tokens: listener.must_authenticate
      oauthbearer-unsecured/signing-keys-ignored: listener.must_authenticate
      oauthbearer-unsecured/signing-keys-missing: listener.must_authenticate
      oauthbearer-unsecured/client-validator: listener.must_authenticate
      inter-broker-plaintext/anonymous: listener.must_authenticate
      # No other rule checks a listener that neither clients nor nodes are known to use.
      client-listener-plaintext: >-
        listener.has_unknown_purpose
        && listener.must_authenticate && !listener.requires_authentication

  acls:
    title: ACLs
    guide: ["6"]
    why: Without authorization, every client that can connect can read, write and delete all topics.
    met: >-
      The authorizer of Kafka, Confluent or Keycloak is enabled and denies by default, or the
      platform always authorizes (MSK with IAM only, MSK Serverless, Confluent Cloud).
    not-met: >-
      A node has no working authorizer;
      allow.everyone.if.no.acl.found is true (the default of MSK); all users may read and write all
      topics, alter the cluster or act as a broker (ClusterAction), also on a platform that always
      authorizes; User:ANONYMOUS is a super user on a client listener; or a mapping rule makes
      every client's certificate a super user.
    violated-by:
      authorizer-missing: true
      authorizer-misplaced: true
      allow-everyone-if-no-acl: "!cluster.authenticates_only_by_iam"
      acl-wildcard-principal: acl.opens_cluster_to_all && !cluster.authenticates_only_by_iam
      msk-iam-policy-wildcard/any-principal: grant.gives_full_access && cluster.accepts_iam
      super-users-unsafe/anonymous: node.serves_anonymous_super_user
      super-users-unsafe/every-certificate: true
      anonymous-may-administer: cluster.anonymous_bypasses_acls

  storage:
    title: Storage
    abbreviation: Stor
    guide: ["3"]
    why: >-
      Replication does not protect records if every broker loses its copy at the next deployment or
      reboot. Without ZooKeeper's data, the cluster loses its ID, its topics and its ACLs.
    met: >-
      All log directories, and the data of a ZooKeeper that is in the files, are on storage that
      outlives the process, the container and the pod.
    not-met: >-
      One is in the container layer, an anonymous volume, /tmp, an emptyDir or ephemeral storage, or
      the volume is mounted elsewhere.
    violated-by:
      data-not-persistent: true
      volume-misses-log-dir: "!directory.is_persistent"
      log-dirs-in-tmp: true

  monitoring:
    title: Monitoring
    synonyms: [alerts, consumer-lag]
    abbreviation: Mon
    guide: ["6"]
    why: >-
      Kafka keeps serving clients after it loses a replica, so the first failure goes unnoticed
      until the second one causes an outage.
    met: >-
      Working alerts watch under-replicated (or under-min-ISR) partitions, offline partitions and
      consumer lag of this cluster. On platforms that publish only consumer lag, that is enough.
      If the alerts are elsewhere, set `alerts: [DIR]` in .kafkalint.yaml; a directory
      outside the repository must also be among the paths to check.
    not-met: >-
      The brokers expose no metrics, or the cluster's alerts are in the files and one of the three
      is missing, covers only some brokers or cannot fire.
    violated-by:
      no-metrics-pipeline: true
      alert-missing-under-replicated: "!cluster.watches_under_min_isr"
      alert-missing-offline-partitions: true
      alert-missing-consumer-lag: true
      alert-ineffective: alert.leaves_signal_unwatched
      alert-metric-not-emitted: alert.leaves_signal_unwatched
      alert-without-action: alert.leaves_signal_unwatched

evidence:
  provided: provided by {platform}
  declared: "declared: {reason}"
  stated: stated by {names}
  unresolved: "{reason}"
  no-brokers: the brokers are not in these files
  crashed: kafkalint failed to evaluate it

  brokers-and-voters: "{brokers}, {voters}"
  brokers-of-platform: "{brokers}; {platform} runs the quorum"
  min-brokers-of-platform: "at least {brokers:broker}; {platform} runs the quorum"
  one-file-controllers: "{voters:controller}; one file does not show all brokers"
  one-file-zookeeper: "{voters:zookeeper-server}; one file does not show all brokers"
  one-file-zookeeper-address: 1 ZooKeeper address; one file does not show all nodes
  one-file-dynamic-quorum: a dynamic quorum; one file does not show all nodes
  no-quorum: the controllers or ZooKeeper servers are unknown

  zone-count: brokers in {count:zone}
  zone-names: brokers in {count:zone} ({zones})
  two-safe-zones: brokers in 2 zones; either can fail
  spread-over-zones: rack awareness and a required spread over zones
  spread-not-required: nothing requires the brokers to run in different zones
  spread-over-both-roles: the spread at {path}:{line} counts brokers and controllers together
  rack-may-differ: nothing shows that broker.rack is the zone of each pod
  racks-share-machine: "{names} bind to one address, but have different racks"
  rack-is-no-zone: racks follow the label {label}, which may not be a zone

  no-topics: no topics or broker defaults in these files
  too-few-brokers: RF {replicas} cannot be placed on {brokers}
  lowest-replication: RF {replicas}
  lowest-replication-of-several: RF {replicas} or more
  min-isr-with-spare: "{least}, with RF {replicas}"

  no-listeners: the brokers have no listener for clients
  encrypted: all listeners are encrypted
  encrypted-except: all listeners but {exempt} are encrypted
  authenticated: required for clients ({methods}) and between brokers
  authenticated-except: required for clients ({methods}) and between brokers, except on {exempt}

  authorizer: the authorizer denies by default
  other-authorizer: a custom authorizer may allow access by default
  other-authorizer-at: the authorizer at {path}:{line} may allow access by default
  only-super-users: only super users can authenticate, so no ACL applies
  only-super-users-at: only super users can authenticate ({path}:{line}), so no ACL applies
  iam-only: IAM authorizes all clients
  default-hidden: Kafka hides the value of allow.everyone.if.no.acl.found

  on-disk: on the machine's disk, in {paths}
  on-volume: on a persistent volume, in {paths}
  storage-hidden: a running cluster does not show whether its disks persist

  alerts: alerts on {signals}
  no-alerts: >-
    No alert on under-replicated partitions, offline partitions or consumer lag is in these files.
  no-lag-alert: No alert on consumer lag is in these files.
  distant-alerts: The alerts in {paths} are too far from the cluster's files to count for it.
  alerts-hidden: a running cluster does not show its alerts

# What a met status rests on. Each follows the evidence.
qualifiers:
  from-files: based on the files
  from-outputs: from {names}
  brokers-only: brokers only
  controllers-not-asked: brokers only (add --bootstrap-controller)

# How to decide a requirement whose status is unknown.
hints:
  variables: in .kafkalint.yaml, set `{entry}`
  more-variables: in .kafkalint.yaml, add `{entry}` to the cluster {cluster}
  var-file: write {entry} to a file, one per line, and pass it with --var-file
  workspace: run `{command}`
  plan: run `{command}`, or `kafkalint live`
  live: run `{live}`
  state-or-live: run `{state}`, or `{live}`
  output: add {names} to the stack's outputs
  output-or-live: add {names} to the stack's outputs, or run `{live}`
  output-state-or-live: add {names} to the stack's outputs, or run `{state}` or `{live}`
  output-storage: >-
    add {names} with log.dirs to the stack's outputs or, in .kafkalint.yaml, set
    `{declaration}`
  values: save the values of {input} as FILE and, in .kafkalint.yaml, set `{entry}`
  file: add {input} to the checked files, or run `kafkalint live`
  correct: correct the value of {input}
  render: run `{command}`
  templates: render the template, and pipe it to `kafkalint check -`
  files: run `kafkalint live`, or check all hosts' files in one directory
  brokers: check the brokers' repository, or run `kafkalint live`
  exact-inputs: "set `{entry}` in .kafkalint.yaml, with any values that the command adds"
  one-cluster: "if these are one cluster, set `{entry}` in .kafkalint.yaml, or else `{declaration}`"
  permissions: grant the denied permissions, and run `kafkalint live` again
  describe-topics: grant the permissions as the notice describes, and run again
  static-setting: set it in the broker's file, delete the dynamic value, and restart the broker
  only-metrics: run `kafkalint live --msk`
  reach-brokers: audit it by name from a host that reaches its brokers, or set `{declaration}` in .kafkalint.yaml
  retry: run `kafkalint live` again when all nodes respond
  not-reported: verify the setting, then set `{declaration}` in .kafkalint.yaml
  validator: use BrokerJwtValidator with a JWKS URL, or pass `--kafka-version X.Y.Z`
  remove-setting: remove it if it is false (the default), or set `{declaration}` in .kafkalint.yaml
  against-or-remove: add --against PATH, or remove it if it is false (the default)
  add-brokers: run at least as many brokers as replicas
  rack-per-machine: set broker.rack to the zone of each broker's machine
  spread: require a spread over zones, or run `kafkalint live`
  spread-by-role: add strimzi.io/broker-role to the `matchLabelKeys` of that constraint
  spread-brokers: select only the brokers in the `labelSelector` of that constraint
  authorizer: verify that it denies by default, then set `{declaration}` in .kafkalint.yaml
  client-users: >-
    give each application its own user, outside super.users, or set `{declaration}` in
    .kafkalint.yaml
  alerts: "set `alerts: [DIR]` or `{declaration}` in .kafkalint.yaml"
  attach-alerts: "if they watch this cluster, set `{entry}` in .kafkalint.yaml, or else `{declaration}`"
  alert-chain: verify that the alerts can fire, then set `{declaration}` in .kafkalint.yaml
  against: add --against PATH, or set `{declaration}` in .kafkalint.yaml
  declare: run `kafkalint live`, or set `{declaration}` in .kafkalint.yaml
  advice: "{advice}"
  review: review that line, then set `{declaration}` in .kafkalint.yaml
  declare-storage: verify the volumes, then set `{declaration}` in .kafkalint.yaml
  bug: report the bug
