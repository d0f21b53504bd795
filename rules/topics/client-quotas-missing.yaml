id: client-quotas-missing
title: Cluster has no client quotas
impact: outage
severity: {production: off, test: off, development: off, large-scale: low}
for: cluster
when: cluster.platform == "live" && has(cluster.running)
require: cluster.running.has_quotas
message: No user or client of the cluster has a quota.
references:
  - https://kafka.apache.org/documentation/#design_quotas
why: >-
  One client without a quota can saturate the brokers' network and disks, which slows all other
  clients and replication.
fix: >-
  Set default quotas well above the busiest client's peak, with `kafka-configs.sh --entity-type
  users --entity-default`
ko:
  title: 클러스터에 클라이언트 쿼터가 없습니다
  message: 클러스터의 어떤 사용자나 클라이언트에도 쿼터가 없습니다.
  why: 쿼터가 없는 클라이언트 하나가 브로커의 네트워크와 디스크를 독점해 다른 클라이언트와 복제를 느리게 할 수 있습니다.
  fix: >-
    `kafka-configs.sh --entity-type users --entity-default`로 가장 바쁜 클라이언트의
    최대치보다 넉넉한 기본 쿼터를 설정합니다
examples:
  - bad: snapshot.yaml
    environment: large-scale
    finds: [cluster orders]
    text: |
      cluster_id: orders
      brokers: [{id: 1, host: kafka-1}]
      quotas: []
  - good: snapshot.yaml
    environment: large-scale
    text: |
      brokers: [{id: 1, host: kafka-1}]
      quotas: [{entity: [{type: user, name: null}], values: {request_percentage: 200}}]
  - undecided: snapshot.yaml
    name: the quotas were not read
    environment: large-scale
    text: |
      brokers: [{id: 1, host: kafka-1}]
