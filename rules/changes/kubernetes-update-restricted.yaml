id: kubernetes-update-restricted
title: Field cannot be changed after creation
impact: broken
severity: {production: high, test: medium, development: "off"}
for: transition
check: changes.nodes.restrictions
effect: refused
possible: is_possible
references:
  - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims
why: Kubernetes rejects the update or the operator ignores it, so the cluster no longer matches its files.
problems:
  immutable-field:
    message: The field {field} of {name} is immutable.
    outcome: fails to change {field}
    fix:
      summary: Revert it, and move the partitions to new brokers
      platforms:
        strimzi without-node-pools: Revert it, and mirror the topics to a new cluster
        strimzi:
          summary: Revert it, and move the partitions to a new node pool
        kubernetes, helm:
          note: To enlarge a StatefulSet's volumes, resize its claims, delete it with `--cascade=orphan` and apply it again.
  request-above-limit:
    title: Resource request exceeds its limit
    message: The change puts {field} of {name} above its limit.
    why: Kubernetes rejects the update, so the pods receive none of its changes.
    outcome: fails to apply a request above its limit
    fix: Raise the limit to at least the request, or lower the request.
  smaller-volume:
    title: Volume cannot shrink
    message: The change lowers {field} of {name}, but volumes can only grow.
    outcome: fails to shrink volumes
    fix: Keep the size, or move the partitions to new brokers with smaller volumes.
  larger-volume:
    title: Larger volume cannot shrink again
    severity: {production: low, test: low, development: low}
    effect: irreversible
    message: The change raises {field} of {name}.
    why: Kubernetes cannot shrink a volume, so reverting the change does not restore the size.
    outcome: enlarges volumes
    fix: Check the size, and that the storage class sets `allowVolumeExpansion`.
ko:
  title: 생성 후에는 바꿀 수 없는 필드입니다
  why: Kubernetes가 업데이트를 거부하거나 오퍼레이터가 무시하므로 클러스터가 파일과 달라집니다.
  problems:
    immutable-field:
      message: "{name}의 {field} 필드는 바꿀 수 없습니다."
      outcome: "{field} 변경 실패"
      fix:
        summary: 변경을 되돌리고 새 브로커로 파티션을 옮깁니다
        platforms:
          strimzi without-node-pools: 변경을 되돌리고 새 클러스터로 토픽을 미러링합니다
          strimzi:
            summary: 변경을 되돌리고 새 노드 풀로 파티션을 옮깁니다
          kubernetes, helm:
            note: StatefulSet의 볼륨을 늘리려면 클레임 크기를 바꾸고 `--cascade=orphan` 옵션으로 StatefulSet을 삭제한 뒤 다시 적용합니다.
    request-above-limit:
      title: 리소스 요청이 제한보다 큽니다
      message: 변경 후 {name}의 {field} 값이 제한보다 큽니다.
      why: Kubernetes가 업데이트를 거부하므로 파드에 어떤 변경도 적용되지 않습니다.
      outcome: 제한보다 큰 요청 적용 실패
      fix: 제한을 요청 이상으로 올리거나 요청을 낮춥니다.
    smaller-volume:
      title: 볼륨은 줄일 수 없습니다
      message: "{name}의 {field} 값을 낮추지만 볼륨은 늘릴 수만 있습니다."
      outcome: 볼륨 축소 실패
      fix: 크기를 유지하거나, 볼륨이 더 작은 새 브로커로 파티션을 옮깁니다.
    larger-volume:
      title: 늘린 볼륨은 다시 줄일 수 없습니다
      message: "{name}의 {field} 값을 높입니다."
      why: Kubernetes는 볼륨을 줄일 수 없으므로 변경을 되돌려도 크기는 돌아오지 않습니다.
      outcome: 볼륨 확장
      fix: 크기와 스토리지 클래스의 `allowVolumeExpansion` 설정을 확인합니다.
examples:
  - bad: kafka.yaml
    name: another storage class
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            config: {num.io.threads: 8}
            storage: {type: persistent-claim, size: 2Gi, class: fast}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            config: {num.io.threads: 8}
            # finding: immutable-field
            storage: {type: persistent-claim, size: 2Gi, class: slow}
  - bad: values.yaml
    name: more memory than the limit
    files:
      before/values.yaml: |
        image: {repository: bitnami/kafka, tag: 3.9.0}
        kraft: {enabled: true}
        externalAccess: {enabled: false}
        controller:
          replicaCount: 3
          resources: {requests: {memory: 4Gi}, limits: {memory: 4Gi}}
      values.yaml: |
        image: {repository: bitnami/kafka, tag: 3.9.0}
        kraft: {enabled: true}
        externalAccess: {enabled: false}
        controller:
          replicaCount: 3
          # finding: request-above-limit
          resources: {requests: {memory: 8Gi}, limits: {memory: 4Gi}}
  - bad: kafka.yaml
    name: a smaller volume
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            config: {num.io.threads: 8}
            storage: {type: persistent-claim, size: 2Gi, class: fast}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            config: {num.io.threads: 8}
            # finding: smaller-volume
            storage: {type: persistent-claim, size: 1Gi, class: fast}
  - bad: kafka.yaml
    name: a larger volume
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            config: {num.io.threads: 8}
            storage: {type: persistent-claim, size: 2Gi, class: fast}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            config: {num.io.threads: 8}
            # finding: larger-volume
            storage: {type: persistent-claim, size: 3Gi, class: fast}
  - good: kafka.yaml
    name: the same size in another unit
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            config: {num.io.threads: 8}
            storage: {type: persistent-claim, size: 2Gi, class: fast}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            config: {num.io.threads: 8}
            storage: {type: persistent-claim, size: 2048Mi, class: fast}
