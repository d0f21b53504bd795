id: client-not-authorized
title: Client lacks a permission that it needs
impact: broken
severity: {production: high, test: high, development: medium}
for: resource
check: authorization.clients.client_permissions
references:
  - https://kafka.apache.org/documentation/#operations_resources_and_protocols
  - https://docs.aws.amazon.com/msk/latest/developerguide/iam-access-control-use-cases.html
why: >-
  The client connects and authenticates, so it looks healthy, but the brokers reject its requests
  with an authorization error.
problems:
  group-denied:
    title: Client may not use its consumer group
    message: "{resource.name} uses group {item}, which {identity} may not read."
    fix:
      summary: Allow {identity} kafka-cluster:DescribeGroup and kafka-cluster:AlterGroup on group {item}
      platforms:
        strimzi:
          summary: Add the group to spec.authorization.acls of {identity}
          code: |
            - resource:
                type: group
                name: {item}
              operations: [Read]
  topic-denied:
    title: Client may not use its topic
    message: "{resource.name} uses topic {item}, for which {identity} has no permission."
    fix:
      summary: Allow {identity} kafka-cluster:DescribeTopic, and ReadData or WriteData, on topic {item}
      platforms:
        strimzi: Add topic {item} with the operation Read or Write to spec.authorization.acls of {identity}.
ko:
  title: 클라이언트에 필요한 권한이 없습니다
  why: 연결과 인증에는 성공하므로 정상으로 보이지만, 브로커가 권한 오류로 요청을 거부합니다.
  problems:
    group-denied:
      title: 클라이언트가 컨슈머 그룹을 사용할 수 없습니다
      message: "{resource.name}에서 {item} 그룹을 사용하지만 {identity}에는 읽기 권한이 없습니다."
      fix:
        summary: "{identity}에 {item} 그룹의 kafka-cluster:DescribeGroup과 kafka-cluster:AlterGroup을 허용합니다"
        platforms:
          strimzi: "{identity}의 spec.authorization.acls에 그룹을 추가합니다"
    topic-denied:
      title: 클라이언트가 토픽을 사용할 수 없습니다
      message: "{resource.name}에서 {item} 토픽을 사용하지만 {identity}에는 권한이 없습니다."
      fix:
        summary: "{identity}에 {item} 토픽의 kafka-cluster:DescribeTopic과 ReadData 또는 WriteData를 허용합니다"
        platforms:
          strimzi: "{identity}의 spec.authorization.acls에 {item} 토픽과 Read 또는 Write 작업을 추가합니다."
examples:
  - bad: strimzi
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: shop}
      spec:
        kafka:
          replicas: 3
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: scram-sha-512}}
          authorization: {type: simple}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaUser
      metadata: {name: billing, labels: {strimzi.io/cluster: shop}}
      spec:
        authentication: {type: scram-sha-512}
        authorization:
          type: simple
          acls:
            - {resource: {type: topic, name: orders}, operations: [Read]}
            # finding: group-denied
            - {resource: {type: group, name: billing}, operations: [Read]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: billing}
      spec:
        containers:
          - name: billing
            image: shop/billing:1.4.0
            env:
              - {name: KAFKA_BOOTSTRAP_SERVERS, value: "shop-kafka-bootstrap:9093"}
              - {name: KAFKA_TOPIC, value: orders}
              - {name: KAFKA_GROUP_ID, value: billing-v2}
              - {name: KAFKA_PASSWORD, valueFrom: {secretKeyRef: {name: billing, key: password}}}
  - bad: main.tf
    text: |
      resource "aws_msk_serverless_cluster" "shop" {
        cluster_name = "shop"
      }
      resource "aws_iam_role" "billing" {
        name = "billing"
      }
      resource "aws_iam_role_policy" "billing" {
        role = aws_iam_role.billing.id
        policy = jsonencode({ Statement = [{
          Effect   = "Allow"
          Action   = ["kafka-cluster:Connect", "kafka-cluster:DescribeTopic", "kafka-cluster:ReadData"]
          Resource = [aws_msk_serverless_cluster.shop.arn, "arn:aws:kafka:*:111122223333:topic/shop/*/orders*"]
        }] })
      }
      resource "aws_lambda_function" "billing" {
        role = aws_iam_role.billing.arn
        environment {
          variables = { KAFKA_TOPIC = "orders-eu" }
        }
      }
      resource "aws_lambda_event_source_mapping" "refunds" {
        function_name = aws_lambda_function.billing.arn
        # finding: topic-denied
        topics = ["refunds"]
      }
      resource "aws_ecs_task_definition" "billing" {
        task_role_arn = aws_iam_role.billing.arn
        # finding: group-denied
        container_definitions = jsonencode([{
          environment = [{ name = "KAFKA_GROUP_ID", value = "billing" }]
        }])
      }
  - good: strimzi
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: shop}
      spec:
        kafka:
          replicas: 3
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: scram-sha-512}}
          authorization: {type: simple}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaUser
      metadata: {name: billing, labels: {strimzi.io/cluster: shop}}
      spec:
        authentication: {type: scram-sha-512}
        authorization:
          type: simple
          acls:
            - {resource: {type: topic, name: orders}, operations: [Read]}
            - {resource: {type: group, name: billing, patternType: prefix}, operations: [Read]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: billing}
      spec:
        containers:
          - name: billing
            image: shop/billing:1.4.0
            env:
              - {name: KAFKA_BOOTSTRAP_SERVERS, value: "shop-kafka-bootstrap:9093"}
              - {name: KAFKA_TOPIC, value: orders}
              - {name: KAFKA_GROUP_ID, value: billing-v2}
              - {name: KAFKA_PASSWORD, valueFrom: {secretKeyRef: {name: billing, key: password}}}
