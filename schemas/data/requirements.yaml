# The readiness requirements and all their wording. kafkalint/engine/readiness.py decides the status.
#
# `abbreviation` shortens the title in a narrow matrix. `guide` lists the sections of the guide
# that ask for it. `rules` are those whose findings explain why it is not met; rules that are mainly
# about another requirement are listed under `also`.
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
    rules: [broker-count-below-three, quorum-too-small]
    also: [no-active-controller]

  zones:
    title: Zones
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
      One machine, one zone, two zones without that proof, one zone with such a majority, a zone
      whose loss stops writes that the loss of one broker would not, or no broker.rack.
    rules:
      - single-host-deployment
      - broker-rack-missing
      - brokers-in-too-few-zones
      - cannot-lose-one-zone
      - quorum-shared-failure-domain
      - topic-replicas-not-rack-spread
    also: [broker-count-below-three, quorum-too-small]

  replication:
    title: Replication
    abbreviation: Repl
    guide: ["6"]
    why: A partition with one replica is offline whenever its broker is, and is lost with its disk.
    met: >-
      The brokers' defaults, every declared, mirrored or existing topic (not those of a Helm test),
      and __consumer_offsets have a replication factor of at least 2.
      The topics of transactions and share groups count if
      something uses them.
    not-met: One of them has a replication factor of 1.
    rules: [replication-factor-below-two, internal-topic-durability]
    also: [broker-count-below-three, auxiliary-topic-rf-low]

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
    rules: [min-isr-too-low, min-isr-blocks-writes, replication-factor-below-three]
    also:
      - replication-factor-below-two
      - internal-topic-durability
      - auxiliary-topic-rf-low
      - rf-exceeds-brokers
      - broker-count-below-three

  tls:
    title: TLS
    guide: ["6"]
    why: Without TLS, any host on the network path can read and modify records and credentials.
    met: Every client, inter-broker and controller listener is encrypted.
    not-met: >-
      One is not. A single node's controller listener and the connection to ZooKeeper do not count.
      Listeners on loopback count only if all broker listeners are on loopback.
    rules:
      - client-listener-plaintext
      - sasl-over-plaintext
      - inter-broker-plaintext
      - controller-listener-plaintext
      - controller-connection-plaintext

  authentication:
    title: Authentication
    abbreviation: Auth
    guide: ["6"]
    why: Without authentication, all clients are User:ANONYMOUS, and ACLs cannot distinguish them.
    met: >-
      Every broker listener, including the inter-broker one, requires SASL, a client certificate or
      IAM. The controller listener does not count. Listeners on loopback count only if all broker
      listeners are on loopback.
    not-met: One accepts anonymous clients.
    rules: [no-client-authentication, tls-listener-without-client-auth, anonymous-client-served]
    also: [inter-broker-plaintext, client-listener-plaintext]

  acls:
    title: ACLs
    guide: ["6"]
    why: Without authorization, every client that can connect can read, write and delete all topics.
    met: >-
      An authorizer is enabled and denies by default, or the platform always authorizes (MSK with
      IAM only, MSK Serverless, Confluent Cloud).
    not-met: >-
      A node has no working authorizer;
      allow.everyone.if.no.acl.found is true (the default of MSK); an ACL
      grants everything to all users; or User:ANONYMOUS is a super user on a client listener.
    rules:
      - authorizer-missing
      - authorizer-misplaced
      - allow-everyone-if-no-acl
      - acl-wildcard-principal
      - super-users-unsafe
    also: [no-client-authentication, tls-listener-without-client-auth, anonymous-may-administer]

  storage:
    title: Storage
    abbreviation: Stor
    guide: ["3"]
    why: >-
      Replication does not protect records if every broker loses its copy at the next deployment or
      reboot.
    met: All log directories are on storage that outlives the process, the container and the pod.
    not-met: >-
      One is in the container layer, an anonymous volume, /tmp, an emptyDir or ephemeral storage, or
      the volume is mounted elsewhere.
    rules: [data-not-persistent, volume-misses-log-dir, log-dirs-in-tmp]

  monitoring:
    title: Monitoring
    abbreviation: Mon
    guide: ["6"]
    why: >-
      Kafka keeps serving clients after it loses a replica, so the first failure goes unnoticed
      until the second one causes an outage.
    met: >-
      Working alerts watch under-replicated (or under-min-ISR) partitions, offline partitions and
      consumer lag of this cluster. On platforms that publish only consumer lag, that is enough.
      If the alerts are elsewhere, list their directory under `alerts:` in .kafkalint.yaml; one
      outside the repository must also be among the paths to check.
    not-met: >-
      The brokers expose no metrics, or the cluster's alerts are in the files and one of the three
      is missing, covers only some brokers or cannot fire.
    rules:
      - no-metrics-pipeline
      - alert-missing-under-replicated
      - alert-missing-offline-partitions
      - alert-missing-consumer-lag
      - alert-ineffective
      - alert-metric-not-emitted
      - alert-without-action

evidence:
  provided: provided by {platform}
  declared: "declared: {reason}"
  unresolved: "{reason}"
  no-brokers: the brokers are not in these files
  crashed: kafkalint failed to evaluate it

  brokers: "{brokers:broker}"
  controllers: "{voters:controller}"
  zookeeper-servers: "{voters:zookeeper-server}"
  brokers-and-controllers: "{brokers:broker}, {voters:controller}"
  brokers-and-zookeeper-servers: "{brokers:broker}, {voters:zookeeper-server}"
  brokers-of-platform: "{brokers:broker}; {platform} runs the quorum"
  quorum-lost: no active controller
  no-quorum: the controllers or ZooKeeper servers are not known

  one-broker: a single broker
  one-machine: all brokers run on one machine; the guide recommends VMs, Strimzi or MSK
  no-rack: no broker.rack, so Kafka ignores zones
  zone-count: brokers in {count:zone}
  zone-names: brokers in {count:zone} ({zones})
  two-safe-zones: brokers in 2 zones; either can fail
  voters-together: one zone or machine holds too many voters
  zone-stops-writes: losing one zone stops writes to {topics}
  replicas-together: one zone holds most replicas of {topics}
  spread-over-zones: rack awareness and a required spread over zones
  spread-not-required: nothing requires the brokers to run in different zones
  rack-may-differ: nothing shows that broker.rack is the zone of each pod
  rack-is-no-zone: racks follow the label {label}, which may not be a zone

  no-topics: no topics or broker defaults in these files
  lowest-replication: RF {replicas}
  lowest-replication-of-several: RF {replicas} or more
  one-replica: RF 1 for {topics}
  min-isr-with-spare: "{least}, with RF {replicas}"
  min-isr-low: "{least} for {topics}"
  min-isr-low-few-replicas: "{least} for {topics}; a safe value of 2 needs RF 3"
  min-isr-reaches-replicas: "{least} with RF {replicas} for {topics}: one restart stops writes"
  too-few-replicas: RF {replicas} for {topics}; a safe value of 2 needs RF 3

  no-listeners: the brokers have no listener for clients
  encrypted: all listeners are encrypted
  unencrypted: none on {listeners}
  authenticated: required on all listeners; clients use {methods}
  anonymous: none on {listeners}

  authorizer: the authorizer denies by default
  iam-only: IAM authorizes all clients
  authorizer-unusable: a node has no working authorizer
  no-authorizer: no authorizer
  allows-everyone: allow.everyone.if.no.acl.found=true
  anonymous-super-user: User:ANONYMOUS is a super user
  anonymous-without-acl: User:ANONYMOUS may change the cluster without an ACL
  default-hidden: allow.everyone.if.no.acl.found is set, but Kafka hides its value
  everything-granted: an ACL grants everything to User:*

  persistent: "{paths}"
  storage-container: "{paths}: no volume is mounted there"
  storage-anonymous: "{paths}: on an anonymous volume"
  storage-ephemeral: "{paths}: lost with the pod"
  storage-temporary: "{paths}: temporary storage"
  storage-lost-at-start: "{paths}: not kept for the next start"
  storage-hidden: a running cluster does not show whether its disks outlive it

  alerts: alerts on {signals}
  no-metrics: the brokers expose no metrics
  alerts-missing: no working alert on {signals}
  no-alerts: no alerts for it in these files
  alerts-hidden: a running cluster does not show its alerts

# How to decide a requirement whose status is unknown.
hints:
  variables: in .kafkalint.yaml, set `{entry}`
  more-variables: in .kafkalint.yaml, add `{entry}` to the cluster {cluster}
  var-file: write {entry} to a file, one per line, and pass it with --var-file
  plan: run `terraform show -json PLAN | kafkalint check -`, or `kafkalint live`
  values: save the values of {input} as FILE and, in .kafkalint.yaml, set `{entry}`
  file: add {input} to the checked files, or run `kafkalint live`
  templates: run `kafkalint live`, or check rendered manifests if a template or overlay sets it
  files: check the files of all nodes together, or run `kafkalint live`
  permissions: grant the denied permissions, and run `kafkalint live` again
  retry: run `kafkalint live` again when all nodes respond
  not-reported: check the configuration, and declare it (`kafkalint explain REQUIREMENT`)
  remove-setting: if it is false, remove it (false is Kafka's default) or declare `acls`
  spread: require a spread over zones, or run `kafkalint live`
  alerts: "in .kafkalint.yaml, set `alerts: [DIR]` or `declared: {{monitoring: REASON}}`"
  against: add --against PATH, or declare it (`kafkalint explain REQUIREMENT`)
  declare: run `kafkalint live`, or declare it (`kafkalint explain REQUIREMENT`)
  check: the files show this; `kafkalint check PATH` has the details
  bug: report the bug
