id: alert-ineffective
title: Alert misses the problem or fires constantly
impact: upkeep
ineffective: true
severity: {production: medium, test: medium, development: off}
escalate:
  - when: alert.leaves_signal_unwatched
    severity: {production: high}
for: alert
check: monitoring.alerts.alert_condition
guide: "6"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/metrics-details.html
  - https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/AlarmThatSendsEmail.html
why: >-
  An alert that stays silent during an outage gives false confidence, and one that always fires is
  soon ignored.
problems:
  never-negative:
    title: Alert waits for a negative value
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {tests|test} for {comparison}, but {call}() is never
      negative.
    fix: Use `delta()` or `deriv()` to detect a falling gauge.
  count-never-zero:
    title: Alert waits for count() to return 0
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {tests|test} for {comparison}, but count() returns
      nothing if no series match.
    fix: Use `absent()` to detect that no series match.
  condition-unreachable:
    title: Alert condition contradicts its query
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {needs|need} a value {condition}, but
      {alert.name:its|their} query returns only values {comparison}.
    fix: Remove the comparison from the query, and use it as the threshold of the condition.
  replicas-summed:
    title: Alert adds up the replicas of several partitions
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {tests|test} the sum of {alert.metric} for
      {comparison}.
    why: The total stays above the threshold even when one partition has lost its replicas.
    fix:
      summary: Use the minimum instead of the sum
      note: &proposal
        - when: size(alert.proposed_query) > 0
          text: "This rule detects the problem:"
          code: |
            expr: {alert.proposed_query}
            for: {alert.proposed_duration}
  comparison-inverted:
    title: Alert compares in the wrong direction
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {tests|test} for {alert.metric} {comparison}, but a
      problem raises this metric.
    fix:
      summary: Fire when the metric is above the threshold
      note: *proposal
  always-fires:
    title: Alert fires on a healthy cluster
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {tests|test} for {alert.metric} {comparison}, which is
      true on a healthy cluster.
    fix:
      summary: Fire only when `{alert.metric}` differs from its healthy value {healthy}
      note: *proposal
  threshold-unreachable:
    title: Alert threshold can never be reached
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {tests|test} for {alert.metric} {comparison}, but the
      metric is 0 or 1 for each partition.
    fix: &above-zero
      summary: Fire when `{alert.metric}` is greater than 0
      note: *proposal
  offline-threshold-high:
    title: Alert ignores a single offline partition
    message: &fires-only >-
      {alert.name:Alert|Alerts} {alert.name} {fires|fire} only when {alert.metric} {comparison}.
    why: One offline partition is already an outage for its producers and consumers.
    fix: *above-zero
  disk-threshold-high:
    title: Alert fires only when the disk is almost full
    message: *fires-only
    why: The disk can fill up before there is time to expand it.
    fix: Lower the threshold to 85 percent.
  controllers-not-summed:
    title: Alert fires for every standby controller
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {tests|test} each node for {alert.metric} {comparison},
      but only the active controller reports 1.
    fix:
      summary: Fire when the sum over all nodes is not 1
      note: *proposal
  statistic-misleading:
    title: Alert uses a misleading statistic
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {uses|use} the {alert.statistic} of {alert.metric}.
    why: Most nodes report 0, which hides the value of the one node that matters.
    fix:
      summary: Use the maximum
      note: *proposal
  datapoints-exceed-periods:
    title: Alert needs more datapoints than it evaluates
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {needs|need} {alert.datapoints} {datapoint|datapoints}
      in {alert.evaluation_periods} {period|periods}.
    fix: Require at most {alert.evaluation_periods} {datapoint|datapoints}.
  fires-late:
    title: Alert fires too late
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {waits|wait} {minutes} {minute|minutes} before firing.
    fix:
      summary: Shorten this time to {limit} minutes or less
      note: *proposal
  missing-data-ignored:
    title: Alert treats missing data as healthy
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {treats|treat} missing data of {alert.metric} as
      notBreaching.
    why: A cluster that is down reports no data, and the alert stays silent.
    fix: Treat missing data as `breaching`.
ko:
  title: 알람이 문제를 놓치거나 계속 발생합니다
  why: 장애 중에도 조용한 알람은 잘못된 안심을 주고, 항상 발생하는 알람은 곧 무시됩니다.
  problems:
    never-negative:
      title: 알람이 음수 값을 기다립니다
      message: "{alert.name} 알람의 조건은 {comparison}이지만 {call}() 결과는 음수가 될 수 없습니다."
      fix: 게이지의 감소는 `delta()`나 `deriv()`로 감지합니다.
    count-never-zero:
      title: 알람이 count()가 0이 되기를 기다립니다
      message: "{alert.name} 알람의 조건은 {comparison}이지만 시계열이 없으면 count()는 아무것도 반환하지 않습니다."
      fix: 시계열이 없는 상황은 `absent()`로 감지합니다.
    condition-unreachable:
      title: 알람 조건이 쿼리와 모순됩니다
      message: "{alert.name} 알람에는 {condition} 값이 필요하지만 쿼리는 {comparison} 값만 반환합니다."
      fix: 쿼리에서 비교를 빼고 그 비교를 조건의 임계값으로 사용합니다.
    replicas-summed:
      title: 알람이 여러 파티션의 복제본 수를 합산합니다
      message: "{alert.name} 알람이 {alert.metric} 합계를 {comparison} 조건으로 검사합니다."
      why: 파티션 하나가 복제본을 잃어도 합계는 임계값보다 높게 유지됩니다.
      fix:
        summary: 합계 대신 최솟값을 사용합니다
        note: &ko-proposal
          - 다음 규칙으로 문제를 감지할 수 있습니다.
    comparison-inverted:
      title: 알람의 비교 방향이 반대입니다
      message: "{alert.name} 알람의 조건은 {alert.metric} {comparison}이지만 문제가 생기면 이 메트릭은 증가합니다."
      fix:
        summary: 메트릭이 임계값보다 클 때 알람이 발생하게 합니다
        note: *ko-proposal
    always-fires:
      title: 정상 클러스터에서 알람이 발생합니다
      message: "{alert.name} 알람의 조건({alert.metric} {comparison})은 정상 클러스터에서도 참입니다."
      fix:
        summary: "`{alert.metric}` 메트릭이 정상 값({healthy})과 다를 때만 알람이 발생하게 합니다"
        note: *ko-proposal
    threshold-unreachable:
      title: 알람 임계값에 도달할 수 없습니다
      message: >-
        {alert.name} 알람의 조건은 {alert.metric} {comparison}이지만 이 메트릭은 파티션마다 0 또는
        1입니다.
      fix: &ko-above-zero
        summary: "`{alert.metric}` 메트릭이 0보다 클 때 알람이 발생하게 합니다"
        note: *ko-proposal
    offline-threshold-high:
      title: 알람이 오프라인 파티션 하나를 무시합니다
      message: &ko-fires-only "{alert.name} 알람은 {alert.metric} {comparison}일 때만 발생합니다."
      why: 파티션 하나만 오프라인이어도 그 프로듀서와 컨슈머에는 장애입니다.
      fix: *ko-above-zero
    disk-threshold-high:
      title: 디스크가 거의 가득 차야 알람이 발생합니다
      message: *ko-fires-only
      why: 디스크를 확장하기 전에 가득 찰 수 있습니다.
      fix: 임계값을 85%로 낮춥니다.
    controllers-not-summed:
      title: 대기 컨트롤러마다 알람이 발생합니다
      message: >-
        {alert.name} 알람이 노드마다 {alert.metric} {comparison} 조건을 검사하지만 활성 컨트롤러만
        1을 보고합니다.
      fix:
        summary: 모든 노드의 합계가 1이 아닐 때 알람이 발생하게 합니다
        note: *ko-proposal
    statistic-misleading:
      title: 알람이 부적절한 통계를 사용합니다
      message: "{alert.name} 알람이 {alert.metric} 메트릭의 {alert.statistic} 통계를 사용합니다."
      why: 대부분의 노드가 0을 보고하므로 중요한 노드 하나의 값이 가려집니다.
      fix:
        summary: 최댓값을 사용합니다
        note: *ko-proposal
    datapoints-exceed-periods:
      title: 알람에 평가 기간보다 많은 데이터 포인트가 필요합니다
      message: >-
        {alert.name} 알람에는 기간 {alert.evaluation_periods}개 안에 데이터 포인트
        {alert.datapoints}개가 필요합니다.
      fix: 데이터 포인트를 {alert.evaluation_periods}개 이하로 설정합니다.
    fires-late:
      title: 알람이 너무 늦게 발생합니다
      message: "{alert.name} 알람은 {minutes}분이 지나야 발생합니다."
      fix:
        summary: 이 시간을 {limit}분 이하로 줄입니다
        note: *ko-proposal
    missing-data-ignored:
      title: 알람이 누락된 데이터를 정상으로 처리합니다
      message: "{alert.name} 알람이 {alert.metric} 메트릭의 누락을 notBreaching으로 처리합니다."
      why: 중단된 클러스터는 데이터를 보고하지 않으므로 알람이 발생하지 않습니다.
      fix: 누락된 데이터를 `breaching`으로 처리합니다.
examples:
  - bad: main.tf
    name: the alert ignores a single offline partition
    text: |
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "kafka.m7g.large"
          client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
          security_groups = ["sg-1"]
        }
      }
      resource "aws_cloudwatch_metric_alarm" "offlinepartitionscount" {
        alarm_name          = "OfflinePartitionsCount"
        namespace           = "AWS/Kafka"
        metric_name         = "OfflinePartitionsCount"
        dimensions          = { "Cluster Name" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        # finding: offline-threshold-high
        threshold           = 1
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
  - bad: main.tf
    name: the average hides the value of the active controller
    text: |
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "kafka.m7g.large"
          client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
          security_groups = ["sg-1"]
        }
      }
      resource "aws_cloudwatch_metric_alarm" "offlinepartitionscount" {
        alarm_name          = "OfflinePartitionsCount"
        namespace           = "AWS/Kafka"
        metric_name         = "OfflinePartitionsCount"
        dimensions          = { "Cluster Name" = "orders" }
        # finding: statistic-misleading
        statistic           = "Average"
        comparison_operator = "GreaterThanOrEqualToThreshold"
        threshold           = 1
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
  - bad: main.tf
    name: the alert fires on a healthy cluster
    text: |
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "kafka.m7g.large"
          client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
          security_groups = ["sg-1"]
        }
      }
      resource "aws_cloudwatch_metric_alarm" "underreplicatedpartitions" {
        alarm_name          = "UnderReplicatedPartitions"
        namespace           = "AWS/Kafka"
        metric_name         = "UnderReplicatedPartitions"
        dimensions          = { "Cluster Name" = "orders", "Broker ID" = "1" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanOrEqualToThreshold"
        # finding: always-fires
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "kafka.m7g.large"
          client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
          security_groups = ["sg-1"]
        }
      }
      resource "aws_cloudwatch_metric_alarm" "offlinepartitionscount" {
        alarm_name          = "OfflinePartitionsCount"
        namespace           = "AWS/Kafka"
        metric_name         = "OfflinePartitionsCount"
        dimensions          = { "Cluster Name" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
      resource "aws_cloudwatch_metric_alarm" "maxoffsetlag" {
        alarm_name          = "MaxOffsetLag"
        namespace           = "AWS/Kafka"
        metric_name         = "MaxOffsetLag"
        dimensions          = { "Cluster Name" = "orders", "Consumer Group" = "billing", "Topic" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 10000
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
      resource "aws_cloudwatch_metric_alarm" "underreplicatedpartitions" {
        count               = 3
        alarm_name          = "UnderReplicatedPartitions"
        namespace           = "AWS/Kafka"
        metric_name         = "UnderReplicatedPartitions"
        dimensions          = { "Cluster Name" = "orders", "Broker ID" = count.index + 1 }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
      }
  - good: main.tf
    name: the acceptable consumer lag depends on the workload
    text: |
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "kafka.m7g.large"
          client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
          security_groups = ["sg-1"]
        }
      }
      resource "aws_cloudwatch_metric_alarm" "maxoffsetlag" {
        alarm_name          = "MaxOffsetLag"
        namespace           = "AWS/Kafka"
        metric_name         = "MaxOffsetLag"
        dimensions          = { "Cluster Name" = "orders", "Consumer Group" = "billing", "Topic" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 5000000
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
      resource "aws_cloudwatch_metric_alarm" "offlinepartitionscount" {
        alarm_name          = "OfflinePartitionsCount"
        namespace           = "AWS/Kafka"
        metric_name         = "OfflinePartitionsCount"
        dimensions          = { "Cluster Name" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
      }
      resource "aws_cloudwatch_metric_alarm" "underreplicatedpartitions" {
        count               = 3
        alarm_name          = "UnderReplicatedPartitions"
        namespace           = "AWS/Kafka"
        metric_name         = "UnderReplicatedPartitions"
        dimensions          = { "Cluster Name" = "orders", "Broker ID" = count.index + 1 }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
      }
  - bad: alerts.yml
    name: alerting rules that stay silent or never stop
    text: |
      groups:
        - name: kafka
          rules:
            - alert: SeveralPartitionsOffline
              # finding: offline-threshold-high
              expr: sum(kafka_controller_kafkacontroller_offlinepartitionscount) > 1
            - alert: NoBrokers
              # finding: count-never-zero
              expr: count(kafka_server_kafkaserver_brokerstate) == 0
            - alert: NoController
              # finding: controllers-not-summed
              expr: kafka_controller_kafkacontroller_activecontrollercount == 0
            - alert: TooFewReplicas
              # finding: replicas-summed
              expr: sum by (topic) (kafka_topic_partition_in_sync_replica) < 3
            - alert: NotReplicated
              # finding: threshold-unreachable
              expr: kafka_topic_partition_under_replicated_partition > 1
            - alert: PartitionsOffline
              expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
              # finding: fires-late
              for: 1h
            - alert: LagShrinks
              # finding: never-negative
              expr: rate(kafka_consumergroup_lag[5m]) < 0
            - alert: ConsumerLag
              # finding: comparison-inverted
              expr: kafka_consumergroup_lag < 1000
  - good: alerts.yml
    text: |
      groups:
        - name: kafka
          rules:
            - alert: PartitionsOffline
              expr: sum(kafka_controller_kafkacontroller_offlinepartitionscount) > 0
              for: 1m
            - alert: NoController
              expr: sum(kafka_controller_kafkacontroller_activecontrollercount) != 1
              for: 5m
            - alert: LagGrows
              expr: sum by (consumergroup) (delta(kafka_consumergroup_lag[15m])) > 0
              for: 1h
            - alert: PartitionsUnderReplicated
              expr: kafka_server_replicamanager_underreplicatedpartitions > 0
  - undecided: alerts.yml
    text: |
      groups:
        - name: kafka
          rules:
            - alert: PartitionsOffline
              expr: kafka_controller_kafkacontroller_offlinepartitionscount > ${LIMIT}
  - undecided: main.tf
    text: |
      variable "threshold" {}
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "kafka.m7g.large"
          client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
          security_groups = ["sg-1"]
        }
      }
      resource "aws_cloudwatch_metric_alarm" "offlinepartitionscount" {
        alarm_name          = "OfflinePartitionsCount"
        namespace           = "AWS/Kafka"
        metric_name         = "OfflinePartitionsCount"
        dimensions          = { "Cluster Name" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = var.threshold
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
  - bad: main.tf
    name: alarms that miss a full disk or a stopped cluster
    text: |
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      resource "aws_cloudwatch_metric_alarm" "kafkadatalogsdiskused" {
        alarm_name          = "KafkaDataLogsDiskUsed"
        namespace           = "AWS/Kafka"
        metric_name         = "KafkaDataLogsDiskUsed"
        dimensions          = { "Cluster Name" = "orders", "Broker ID" = "1" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        # finding: disk-threshold-high
        threshold           = 99
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
      }
      resource "aws_cloudwatch_metric_alarm" "activecontrollercount" {
        alarm_name          = "ActiveControllerCount"
        namespace           = "AWS/Kafka"
        metric_name         = "ActiveControllerCount"
        dimensions          = { "Cluster Name" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "LessThanThreshold"
        threshold           = 1
        period              = 60
        evaluation_periods  = 5
        # finding: datapoints-exceed-periods
        datapoints_to_alarm = 6
        # finding: missing-data-ignored
        treat_missing_data  = "notBreaching"
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
      }
  - bad: alerts.yml
    name: a Grafana condition that contradicts its query
    text: |
      apiVersion: 1
      groups:
        - name: kafka
          rules:
            - title: NoController
              condition: B
              data:
                - refId: A
                  datasourceUid: prometheus
                  # finding: condition-unreachable
                  model: {expr: "sum(kafka_controller_kafkacontroller_activecontrollercount) == 0"}
                - refId: B
                  datasourceUid: __expr__
                  model: {type: threshold, conditions: [{evaluator: {type: gt, params: [0]}}]}
