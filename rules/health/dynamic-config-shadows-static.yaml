id: dynamic-config-shadows-static
title: Dynamic settings override the broker's file
impact: upkeep
severity: {production: low, test: low, development: off}
pedantic: true
for: broker
when: broker.is_observed
require: size(broker.dynamic_overrides) == 0
message: >-
  Dynamic settings on {broker.name} override server.properties ({join(broker.dynamic_overrides,
  '; ')}).
references:
  - https://kafka.apache.org/documentation/#dynamicbrokerconfigs
peers: [axonops/config.consistency.cross_broker]
why: |
  A setting changed with kafka-configs overrides the file, even after a restart. The file then shows
  a value that the broker does not use, and editing it has no effect.
fix:
  summary: Move the dynamic values into the brokers' files
  command:
    - >-
      kafka-configs.sh --entity-type brokers --entity-default --alter --delete-config {broker.keys_overridden_for_all}
    - >-
      kafka-configs.sh --entity-type brokers --entity-name {broker["node.id"]} --alter --delete-config
      {broker.keys_overridden_alone}
  harm: restores-static-values
  stages:
    - Write the dynamic values into the files, and restart one broker at a time.
    - >-
      Delete the dynamic values. Without the first step, the old static values would apply
      immediately.
ko:
  title: 동적 설정이 브로커의 설정 파일을 덮어씁니다
  message: >-
    {broker.name}의 동적 설정이 server.properties보다 우선합니다({join(broker.dynamic_overrides, '; ')}).
  why: >-
    kafka-configs로 바꾼 설정은 재시작한 뒤에도 파일보다 우선합니다. 파일에 적힌 값은 실제 값과 다르고, 파일을 고쳐도 효과가 없습니다.
  fix:
    summary: 동적 설정 값을 브로커의 파일로 옮깁니다
    stages:
      - 동적 값을 파일에 적고 브로커를 한 대씩 재시작합니다.
      - 동적 값을 삭제합니다. 첫 단계를 건너뛰면 파일의 이전 값이 즉시 적용됩니다.
examples:
  - bad: snapshot.yaml
    name: the file sets two in-sync replicas, the cluster one
    finds: ["all brokers · min.insync.replicas"]
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs:
            min.insync.replicas:
              value: "1"
              source: DYNAMIC_DEFAULT_BROKER_CONFIG
              synonyms:
                - {name: min.insync.replicas, value: "1", source: DYNAMIC_DEFAULT_BROKER_CONFIG}
                - {name: min.insync.replicas, value: "2", source: STATIC_BROKER_CONFIG}
  - good: snapshot.yaml
    name: file and cluster have the same value
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs:
            min.insync.replicas:
              value: "2"
              source: DYNAMIC_DEFAULT_BROKER_CONFIG
              synonyms:
                - {name: min.insync.replicas, value: "2", source: DYNAMIC_DEFAULT_BROKER_CONFIG}
                - {name: min.insync.replicas, value: "2", source: STATIC_BROKER_CONFIG}
  - undecided: snapshot.yaml
    name: the broker does not show its settings
    text: |
      brokers: [{id: 1, host: kafka-1}]
      refusals: [{call: DescribeConfigs, scope: broker 1, kind: permission, error: refused, needs: DescribeConfigs on the cluster}]
