id: image-withdrawn
title: Image cannot be pulled
impact: broken
severity: {production: high, test: high, development: high}
for: node
when: node.is_containerised
require: size(node.withdrawn_images) == 0
message: >-
  The {node.withdrawn_images:image|images} {node.withdrawn_images}
  {node.withdrawn_images:does|do} not exist on Docker Hub.
yields-to: [latest-without-zookeeper]
references:
  - https://github.com/bitnami/containers/issues/83267
why: >-
  A host without a cached copy cannot start the container. The pull fails with "manifest unknown"
  or "not found".
fix:
  summary: Use the image `{node.moved_image}`
  service:
    image: "{node.moved_image}"
  effect: restart
  note: This image is discontinued. Plan a move to a maintained image in KRaft mode.
  platforms:
    bitnami-kafka <31.1:
      summary: Set `{node.image_assignments}`
      code: "{node.image_values}"
      note: &chart-notes
        - when: node.image_values.contains("MIRROR")
          text: >-
            MIRROR stands for your own copy of an image that has no known archive. Set its registry
            too, or disable that component.
        - Archived images get no updates. Plan a move to a maintained image.
    bitnami-kafka:
      summary: >-
        Set `{node.image_assignments}`. Also set
        `global.security.allowInsecureImages: true`
      code: |
        {node.image_values}
        global:
          security:
            allowInsecureImages: true
      note: *chart-notes
ko:
  title: 받을 수 없는 이미지입니다
  message: "{node.withdrawn_images} 이미지가 Docker Hub에 없습니다."
  why: >-
    캐시된 이미지가 없는 호스트에서는 컨테이너를 시작할 수 없습니다. 다운로드가 "manifest unknown" 또는
    "not found" 오류로 실패합니다.
  fix:
    summary: 대체 이미지(`{node.moved_image}`)를 사용합니다
    note: 단종된 이미지입니다. 유지보수되는 KRaft 모드 이미지로 이전을 계획하십시오.
    platforms:
      bitnami-kafka <31.1:
        summary: "`{node.image_assignments}` 값을 설정합니다"
        note: &ko-chart-notes
          - MIRROR는 알려진 보관본이 없는 이미지의 자체 사본을 뜻합니다. 레지스트리도 지정하거나 해당 구성 요소를 끕니다.
          - 보관된 이미지는 업데이트되지 않습니다. 유지보수되는 이미지로 이전을 계획하십시오.
      bitnami-kafka:
        summary: >-
          `{node.image_assignments}` 값을 설정합니다.
          `global.security.allowInsecureImages: true` 값도 설정합니다
        note: *ko-chart-notes
examples:
  - bad: compose
    environment: development
    text: |
      services:
        kafka:
          # finding:
          image: bitnami/kafka:3.7
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            ALLOW_PLAINTEXT_LISTENER: "yes"
  - bad: compose
    name: no tag
    by-hand: the running version is unknown
    text: |
      services:
        zookeeper:
          # finding:
          image: debezium/zookeeper
  - good: compose
    name: a mirror may still have it
    environment: test
    text: |
      services:
        kafka:
          image: mirror.example.com/bitnami/kafka:3.7
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            ALLOW_PLAINTEXT_LISTENER: "yes"
  - bad: compose
    name: Confluent Platform 8 has no ZooKeeper image
    text: |
      services:
        zookeeper:
          # finding:
          image: confluentinc/cp-zookeeper:8.0.0
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
