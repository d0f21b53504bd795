id: helm-values-ignored
title: Helm chart ignores a value
impact: broken
severity: {production: medium, test: medium, development: medium}
for: resource
when: cluster.reader == "helm"
check: kubernetes.helm_values.ignored
references:
  - https://github.com/bitnami/charts/tree/main/bitnami/kafka#upgrading
why: >-
  Helm reports no error for a value that the chart does not read. The cluster runs with the chart's
  default instead of the configured replicas, listeners, credentials or storage.
problems:
  value-outside-chart:
    title: Value is outside the key of its chart
    message: Chart {resource.name} does not read {item}, which is outside {parent}.
    fix:
      summary: Move `{item}` under `{parent}`, the name of the dependency in `Chart.yaml`
      note: >-
        The value then takes effect. Compare the output of helm template before you upgrade a
        running release.
  value-moved:
    title: Value has another name in this chart version
    about-removal: true
    message: Chart {resource.name} does not read {item}.
    fix:
      summary: Replace `{item}` with `{replacement}`
      note: >-
        The value then takes effect. Compare the output of helm template before you upgrade a
        running release.
  secret-moved:
    title: Secret of the cluster ID has another name and keys
    about-removal: true
    message: Chart {resource.name} does not read {item}.
    why: Without the Secret, the chart generates a new cluster ID, with which existing nodes fail to start.
    fix:
      summary: Replace `{item}` with `{replacement}`, and copy the Secret's `kraft-cluster-id` to `cluster-id`
      note: >-
        The Secret also needs each controller's directory ID, as `controller-0-id` and so on. For a
        running release, take them from `directory.id` in `meta.properties`.
  value-too-new:
    title: Value needs a newer chart version
    message: Chart {resource.name} does not read {item}, which was added in {version}.
    fix: Remove `{item}`, or follow the chart's upgrade notes to upgrade to {version} or later.
  value-removed:
    title: Value was removed from the chart
    about-removal: true
    message: Chart {resource.name} no longer reads {item}.
    fix:
      summary: >-
        Remove {item}. If a running release depends on it, keep that release's chart version until
        you have migrated.
      short: Remove `{item}`, or keep the older chart if a running release depends on it
  value-needs-sasl:
    title: Value has no effect without SASL
    message: Chart {resource.name} ignores {item}, because no listener uses SASL.
    why: Without SASL, the chart applies tls.sslClientAuth to this listener, which has another value.
    fix:
      summary: Remove `{item}`, and use `tls.sslClientAuth`, which applies to all listeners
      note: Before you require certificates, give every client and node one.
ko:
  title: Helm 차트가 값을 무시합니다
  why: Helm은 차트가 읽지 않는 값에 오류를 내지 않습니다. 클러스터는 설정한 복제 수, 리스너, 자격 증명, 스토리지 대신 차트 기본값으로 실행됩니다.
  problems:
    value-outside-chart:
      title: 값이 차트의 키 밖에 있습니다
      message: "{resource.name} 차트는 {parent} 밖에 있는 {item} 값을 읽지 않습니다."
      fix:
        summary: "`{item}` 값을 `Chart.yaml`의 의존성 이름인 `{parent}` 아래로 옮깁니다"
        note: 그러면 이 값이 실제로 적용됩니다. 운영 중인 릴리스를 업그레이드하기 전에 helm template 출력을 비교하십시오.
    value-moved:
      title: 이 차트 버전에서는 값의 이름이 다릅니다
      message: "{resource.name} 차트는 {item} 값을 읽지 않습니다."
      fix:
        summary: "`{item}` 대신 `{replacement}` 값을 사용합니다"
        note: 그러면 이 값이 실제로 적용됩니다. 운영 중인 릴리스를 업그레이드하기 전에 helm template 출력을 비교하십시오.
    secret-moved:
      title: 클러스터 ID Secret의 값 이름과 키가 바뀌었습니다
      message: "{resource.name} 차트는 {item} 값을 읽지 않습니다."
      why: 이 Secret이 없으면 차트가 새 클러스터 ID를 생성하므로 기존 노드가 시작하지 못합니다.
      fix:
        summary: "`{item}` 대신 `{replacement}` 값을 사용하고 Secret의 `kraft-cluster-id`를 `cluster-id`로 복사합니다"
        note: Secret에는 각 컨트롤러의 디렉터리 ID(`controller-0-id` 등)도 필요합니다. 운영 중인 릴리스라면 `meta.properties`의 `directory.id` 값을 사용하십시오.
    value-too-new:
      title: 더 새로운 차트 버전이 필요한 값입니다
      message: "{resource.name} 차트는 {version}에서 추가된 {item} 값을 읽지 않습니다."
      fix: "`{item}` 값을 제거하거나 차트의 업그레이드 안내에 따라 {version} 이상으로 업그레이드합니다."
    value-removed:
      title: 차트에서 제거된 값입니다
      message: "{resource.name} 차트는 더 이상 {item} 값을 읽지 않습니다."
      fix:
        summary: "{item} 값을 제거합니다. 운영 중인 릴리스가 이 값에 의존하면 마이그레이션을 마칠 때까지 기존 차트 버전을 유지합니다."
        short: "`{item}` 값을 제거하되, 운영 중인 릴리스에 필요하면 이전 차트를 유지합니다"
    value-needs-sasl:
      title: SASL이 없으면 적용되지 않는 값입니다
      message: "SASL을 사용하는 리스너가 없어 {resource.name} 차트가 {item} 값을 무시합니다."
      why: SASL이 없으면 차트는 이 리스너에 값이 다른 tls.sslClientAuth를 적용합니다.
      fix:
        summary: "`{item}` 값을 제거하고 모든 리스너에 적용되는 `tls.sslClientAuth`를 사용합니다"
        note: 인증서를 요구하기 전에 모든 클라이언트와 노드에 인증서를 발급하십시오.
examples:
  - bad: values.yaml
    name: values beside the key of the chart that they are for
    files:
      Chart.yaml: |
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - {name: kafka, version: 32.4.3, repository: "oci://registry-1.docker.io/bitnamicharts"}
      values.yaml: |
        # finding: value-outside-chart
        controller:
          replicaCount: 5
        kafka:
          heapOpts: -Xmx4g -Xms4g
  - bad: values.yaml
    name: values beside the chart that brings Kafka along
    files:
      Chart.yaml: |
        apiVersion: v2
        name: error-tracking
        version: 1.0.0
        dependencies:
          - {name: sentry, version: 26.3.0, repository: "https://sentry-kubernetes.github.io/charts"}
      values.yaml: |
        # finding: value-outside-chart
        kafka:
          provisioning: {replicationFactor: 3}
  - bad: helm
    name: values of chart 23 for chart 26
    files:
      Chart.yaml: |
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - name: kafka
            version: 26.11.2
            repository: https://charts.bitnami.com/bitnami
      values.yaml: |
        kafka:
          # finding: value-moved
          replicaCount: 3
          # finding: value-moved
          auth:
            clientProtocol: sasl
          controller:
            heapOpts: -Xmx2g -Xms2g
  - bad: helm
    name: a value beside the service to which it belongs
    files:
      Chart.yaml: |
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - name: kafka
            version: 20.0.5
            repository: https://charts.bitnami.com/bitnami
      values.yaml: |
        kafka:
          externalAccess:
            enabled: true
            # finding: value-moved
            loadBalancerIPs: [203.0.113.7]
  - bad: helm
    name: a value of a later chart
    files:
      Chart.yaml: |
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - {name: kafka, version: 20.0.5, repository: "https://charts.bitnami.com/bitnami"}
      values.yaml: |
        kafka:
          # finding: value-too-new
          controller: {replicaCount: 3}
  - bad: helm
    name: ZooKeeper in chart 32
    files:
      Chart.yaml: |
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - {name: kafka, version: 32.4.3, repository: "https://charts.bitnami.com/bitnami"}
      values.yaml: |
        kafka:
          # finding: value-removed
          zookeeper: {enabled: true}
  - bad: helm
    name: the KRaft values of chart 31 in chart 32
    files:
      Chart.yaml: |
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - {name: kafka, version: 32.4.3, repository: "https://charts.bitnami.com/bitnami"}
      values.yaml: |
        kafka:
          kraft:
            # finding: value-removed
            enabled: true
            # finding: secret-moved
            existingClusterIdSecret: kafka-cluster-id
            # finding: value-moved
            clusterId: MkU3OEVBNTcwNTJENDM2Qk
            controllerQuorumVoters: ""
  - bad: helm
    name: a listener's own sslClientAuth without SASL
    files:
      Chart.yaml: |
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - {name: kafka, version: 32.4.3, repository: "https://charts.bitnami.com/bitnami"}
      values.yaml: |
        kafka:
          listeners:
            # finding: value-needs-sasl
            client: {protocol: SSL, sslClientAuth: required}
            interbroker: {protocol: SSL}
            controller: {protocol: SSL}
          tls: {sslClientAuth: requested}
  - good: helm
    files:
      Chart.yaml: |
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - name: kafka
            version: 26.11.2
            repository: https://charts.bitnami.com/bitnami
      values.yaml: |
        kafka:
          controller:
            replicaCount: 3
            startupProbe: {enabled: true, failureThreshold: 120}
