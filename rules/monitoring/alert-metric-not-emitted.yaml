id: alert-metric-not-emitted
title: Alert uses a metric that is never reported
impact: upkeep
ineffective: true
severity: {production: medium, test: medium, development: low}
escalate:
  - when: alert.leaves_signal_unwatched
    severity: {production: high}
for: alert
check: monitoring.alerts.alert_metric
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/metrics-details.html
  - https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/AlarmThatSendsEmail.html
why: >-
  Monitoring systems accept alerts on metrics that do not exist. Such an alert gets no data and
  stays silent during an outage.
problems:
  namespace-wrong:
    title: Alarm uses the wrong namespace
    message: >-
      {alert.name:Alarm|Alarms} {alert.name} {uses|use} the namespace {actual}, but MSK reports to
      {expected}.
    fix: Set the namespace to `{expected}`.
  metric-unavailable:
    title: Metric is not available for this type of cluster
    message: >-
      {alert.name:Alarm|Alarms} {alert.name} {uses|use} {alert.metric}, which {platform} does not
      report.
    fix: Remove the alarm, or use a metric that {platform} reports.
  metric-unknown:
    title: Alarm uses a metric that does not exist
    message: >-
      {alert.name:Alarm|Alarms} {alert.name} {uses|use} {alert.metric}, which is not an MSK metric.
    fix:
      summary: Correct the name of the metric
      note:
        - when: size(similar) > 0
          text: 'Similar metrics: {join(similar, ", ")}.'
  monitoring-level-low:
    title: Metric needs a higher monitoring level
    message: >-
      {alert.metric} of {alert.name:alarm|alarms} {alert.name} needs the monitoring level {needed},
      but the cluster has {level}.
    fix:
      summary: Set the cluster's enhanced monitoring to `{needed}`
      note: CloudWatch charges for the additional metrics.
  dimensions-wrong:
    title: Alarm dimensions do not match the metric
    about-key: true
    message:
      - when: size(actual) == 0
        text: >-
          {alert.name:Alarm|Alarms} {alert.name} {has|have} no dimensions, but {alert.metric} has
          [{join(expected, ", ")}].
      - >-
        {alert.name:Alarm|Alarms} {alert.name} {has|have} the dimensions [{join(actual, ", ")}], but
        {alert.metric} has [{join(expected, ", ")}].
    fix: >-
      Give each alarm exactly the dimensions of its metric, including the spaces:
      {"`" + alert.metric + "` (`" + join(expected, "`, `") + "`)"}.
  cluster-name-is-arn:
    title: Alarm has the cluster's ARN in place of its name
    message: >-
      {alert.name:Alarm|Alarms} {alert.name} {selects|select} the cluster by its ARN, but MSK
      reports metrics by name.
    fix:
      summary: Select the cluster by its name
      note: CloudFormation's Ref and Terraform's id of an MSK cluster are its ARN.
  label-unknown:
    title: Alert selects a label that the metric lacks
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {selects|select} the label {label}, which
      {alert.metric} does not have.
    fix:
      summary: Replace `{label}` with a label of this exporter
      note:
        - when: size(alert.proposed_query) > 0
          text: "This rule detects the problem:"
          code: |
            expr: {alert.proposed_query}
            for: {alert.proposed_duration}
  metric-renamed:
    title: JMX exporter reports the metric under another name
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {uses|use} {alert.metric}, but the rules of the JMX
      exporter name it {alert.reported_as}.
    fix: Use `{alert.reported_as}` in the alert.
  exporter-not-scraped:
    title: Metric comes from an exporter that is not scraped
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {uses|use} {alert.metric} from {exporter}, which
      Prometheus does not scrape.
    fix: Run `{exporter}` and add it to `scrape_configs`, or use a metric that is already collected.
  jmx-exporter-missing:
    title: Metric needs the JMX exporter
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {uses|use} {alert.metric} from the JMX exporter, which
      does not run in the brokers.
    fix: Enable the JMX exporter in the brokers, or use a metric that is already collected.
  exporter-disconnected:
    title: Metric comes from an exporter that reaches no broker
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {uses|use} {alert.metric} from {exporter}, which cannot
      connect to Kafka.
    fix: >-
      Give `{exporter}` the address of a listener that it can reach, and the TLS and SASL options
      for it.
  targets-without-metrics:
    title: Metric comes from targets that cannot be scraped
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {uses|use} {alert.metric}, but Prometheus gets no
      metrics from {targets}.
    fix: Scrape the exporter's own port, at an address that Prometheus can reach.
  rule-file-not-loaded:
    title: Prometheus does not load the rule file
    message: Prometheus does not load {path}, so {alert.name:alert|alerts} {alert.name} cannot fire.
    why: Prometheus evaluates only the files under `rule_files`, and ignores one that is missing.
    fix: Mount {path} in the container of Prometheus, and list its path there under `rule_files`.
  pods-not-selected:
    title: No monitor scrapes the pods that report the metric
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {uses|use} {alert.metric}, but no monitor in these
      files scrapes the pods of {cluster.name}.
    fix: Select the namespace, the labels and the port `tcp-prometheus` of the pods in a PodMonitor.
  controllers-omitted:
    title: Metric comes from controllers that are not scraped
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {uses|use} {alert.metric}, but Prometheus scrapes only
      the brokers.
    why: In KRaft mode, only the controllers report this metric.
    fix: Export and scrape the metrics of the controllers in the same way as those of the brokers.
  metric-filtered:
    title: Metric is not in the reporter's allow list
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {uses|use} {alert.metric}, which the allowList of
      {cluster.name} omits.
    fix: Add `{alert.metric}` to `metricsConfig.values.allowList`.
  resource-not-selected:
    title: Prometheus does not select a monitor or rule
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {needs|need} a {kind} that no Prometheus in these files
      selects.
    fix: Give the {kind} the labels and the namespace that the selectors of Prometheus require.
  claims-not-selected:
    title: Disk alert matches no claim of a node pool
    message: >-
      {alert.name:Alert|Alerts} {alert.name} {selects|select} none of the brokers' claims {claims}.
    why: Strimzi names each claim after its node pool, so these disks can fill up without an alert.
    fix: Select the claims with `persistentvolumeclaim=~"{pattern}"`.
  brokers-unwatched:
    title: Alerts watch only some of the brokers
    message: The alerts on {alert.metric} watch {watched} of {total} brokers.
    why: Each broker reports only the partitions that it leads.
    fix: Collect this metric from every broker, and alert on each of them.
ko:
  title: 알람이 보고되지 않는 메트릭을 사용합니다
  why: 모니터링 시스템은 없는 메트릭에 대한 알람도 받아들입니다. 이런 알람은 데이터를 받지 못해 장애 중에도 발생하지 않습니다.
  problems:
    namespace-wrong:
      title: 알람의 네임스페이스가 잘못되었습니다
      message: "{alert.name} 알람의 네임스페이스는 {actual}이지만 MSK는 {expected}에 보고합니다."
      fix: "`{expected}` 네임스페이스를 사용합니다."
    metric-unavailable:
      title: 이 유형의 클러스터에는 없는 메트릭입니다
      message: "{alert.name} 알람이 {platform}에서 보고하지 않는 {alert.metric} 메트릭을 사용합니다."
      fix: 알람을 삭제하거나 {platform}에서 보고하는 메트릭을 사용합니다.
    metric-unknown:
      title: 알람이 존재하지 않는 메트릭을 사용합니다
      message: "{alert.name} 알람이 MSK에 없는 {alert.metric} 메트릭을 사용합니다."
      fix:
        summary: 메트릭 이름을 바로잡습니다
        note:
          - '비슷한 메트릭: {join(similar, ", ")}.'
    monitoring-level-low:
      title: 메트릭에 더 높은 모니터링 수준이 필요합니다
      message: >-
        {alert.name} 알람의 {alert.metric} 메트릭에는 {needed} 모니터링 수준이 필요하지만 클러스터는
        {level}입니다.
      fix:
        summary: 클러스터의 향상된 모니터링을 `{needed}` 수준으로 설정합니다
        note: 추가 메트릭에는 CloudWatch 요금이 부과됩니다.
    dimensions-wrong:
      title: 알람의 차원이 메트릭과 다릅니다
      message:
        - '{alert.name} 알람에는 차원이 없지만 {alert.metric} 메트릭의 차원은 [{join(expected, ", ")}]입니다.'
        - >-
          {alert.name} 알람의 차원은 [{join(actual, ", ")}]이지만 {alert.metric} 메트릭의
          차원은 [{join(expected, ", ")}]입니다.
      fix: >-
        각 알람에 해당 메트릭의 차원을 공백까지 정확히 지정합니다. 메트릭별 차원은
        {"`" + alert.metric + "` (`" + join(expected, "`, `") + "`)"}입니다.
    cluster-name-is-arn:
      title: 알람에 클러스터 이름 대신 ARN이 있습니다
      message: "{alert.name} 알람은 ARN으로 클러스터를 선택하지만 MSK는 이름으로 메트릭을 보고합니다."
      fix:
        summary: 이름으로 클러스터를 선택합니다
        note: MSK 클러스터의 CloudFormation Ref와 Terraform id는 ARN입니다.
    label-unknown:
      title: 알람이 메트릭에 없는 레이블을 사용합니다
      message: "{alert.name} 알람이 {alert.metric} 메트릭에 없는 {label} 레이블을 사용합니다."
      fix:
        summary: "`{label}` 레이블을 이 익스포터의 레이블로 바꿉니다"
        note:
          - 다음 규칙으로 문제를 감지할 수 있습니다.
    metric-renamed:
      title: JMX 익스포터가 메트릭을 다른 이름으로 보고합니다
      message: >-
        {alert.name} 알람은 {alert.metric} 메트릭을 사용하지만 JMX 익스포터 규칙에 따른 이름은
        {alert.reported_as}입니다.
      fix: 알람에 `{alert.reported_as}` 메트릭을 사용합니다.
    exporter-not-scraped:
      title: 수집하지 않는 익스포터의 메트릭입니다
      message: >-
        {alert.name} 알람이 Prometheus가 수집하지 않는 {exporter}의 {alert.metric} 메트릭을
        사용합니다.
      fix: "`{exporter}` 익스포터를 실행해 `scrape_configs`에 추가하거나 이미 수집 중인 메트릭을 사용합니다."
    jmx-exporter-missing:
      title: 메트릭에 JMX 익스포터가 필요합니다
      message: "{alert.name} 알람이 JMX 익스포터의 {alert.metric} 메트릭을 사용하지만 브로커에 이 익스포터가 없습니다."
      fix: 브로커에서 JMX 익스포터를 활성화하거나 이미 수집 중인 메트릭을 사용합니다.
    exporter-disconnected:
      title: 브로커에 연결하지 못하는 익스포터의 메트릭입니다
      message: "{alert.name} 알람이 Kafka에 연결할 수 없는 {exporter}의 {alert.metric} 메트릭을 사용합니다."
      fix: "`{exporter}`에 연결할 수 있는 리스너의 주소와 그 리스너에 맞는 TLS 및 SASL 옵션을 지정합니다."
    targets-without-metrics:
      title: 수집할 수 없는 대상의 메트릭입니다
      message: "{alert.name} 알람이 {alert.metric} 메트릭을 사용하지만 Prometheus는 {targets}에서 메트릭을 받지 못합니다."
      fix: Prometheus가 접근할 수 있는 주소로 익스포터의 포트를 수집합니다.
    rule-file-not-loaded:
      title: Prometheus가 규칙 파일을 읽지 않습니다
      message: Prometheus가 {path} 파일을 읽지 않으므로 {alert.name} 알람이 발생하지 않습니다.
      why: Prometheus는 `rule_files`에 있는 파일만 평가하며 없는 파일은 무시합니다.
      fix: "{path} 파일을 Prometheus 컨테이너에 마운트하고 컨테이너 안의 경로를 `rule_files`에 적습니다."
    pods-not-selected:
      title: 메트릭을 보고하는 파드를 수집하는 모니터가 없습니다
      message: >-
        {alert.name} 알람이 {alert.metric} 메트릭을 사용하지만 {cluster.name}의 파드를 수집하는 모니터가
        이 파일들에 없습니다.
      fix: PodMonitor에서 파드의 네임스페이스, 레이블, `tcp-prometheus` 포트를 선택합니다.
    controllers-omitted:
      title: 수집하지 않는 컨트롤러의 메트릭입니다
      message: "{alert.name} 알람이 {alert.metric} 메트릭을 사용하지만 Prometheus는 브로커만 수집합니다."
      why: KRaft 모드에서는 컨트롤러만 이 메트릭을 보고합니다.
      fix: 컨트롤러의 메트릭도 브로커와 같은 방식으로 노출하고 수집합니다.
    metric-filtered:
      title: 리포터의 허용 목록에 없는 메트릭입니다
      message: "{alert.name} 알람이 {cluster.name}의 allowList에 없는 {alert.metric} 메트릭을 사용합니다."
      fix: "`metricsConfig.values.allowList`에 `{alert.metric}` 메트릭을 추가합니다."
    resource-not-selected:
      title: Prometheus가 모니터 또는 규칙을 선택하지 않습니다
      message: "{alert.name} 알람에 필요한 {kind} 리소스를 선택하는 Prometheus가 이 파일들에 없습니다."
      fix: Prometheus의 셀렉터가 요구하는 레이블과 네임스페이스를 {kind} 리소스에 지정합니다.
    claims-not-selected:
      title: 디스크 알람이 노드 풀의 클레임을 선택하지 않습니다
      message: "{alert.name} 알람이 브로커의 클레임({claims})을 하나도 선택하지 않습니다."
      why: Strimzi는 노드 풀의 이름으로 클레임 이름을 정하므로 이 디스크는 알람 없이 가득 찰 수 있습니다.
      fix: '`persistentvolumeclaim=~"{pattern}"` 조건으로 클레임을 선택합니다.'
    brokers-unwatched:
      title: 알람이 일부 브로커만 감시합니다
      message: "{alert.metric} 알람이 브로커 {total}대 중 {watched}대만 감시합니다."
      why: 각 브로커는 자신이 리더인 파티션만 보고합니다.
      fix: 모든 브로커에서 이 메트릭을 수집하고 브로커마다 알람을 설정합니다.
examples:
  - bad: main.tf
    name: a metric that does not exist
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
      resource "aws_cloudwatch_metric_alarm" "consumerlag" {
        alarm_name          = "ConsumerLag"
        namespace           = "AWS/Kafka"
        # finding: metric-unknown
        metric_name         = "ConsumerLag"
        dimensions          = { "Cluster Name" = "orders", "Consumer Group" = "billing", "Topic" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 100
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
  - bad: main.tf
    name: dimension names without the space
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
        # finding: dimensions-wrong
        dimensions          = { ClusterName = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
  - bad: main.tf
    name: a metric that Express brokers do not report
    text: |
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "express.m7g.large"
          client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
          security_groups = ["sg-1"]
        }
      }
      resource "aws_cloudwatch_metric_alarm" "underreplicatedpartitions" {
        alarm_name          = "UnderReplicatedPartitions"
        namespace           = "AWS/Kafka"
        # finding: metric-unavailable
        metric_name         = "UnderReplicatedPartitions"
        dimensions          = { "Cluster Name" = "orders", "Broker ID" = "1" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
  - bad: main.tf
    name: a metric of a higher monitoring level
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
      resource "aws_cloudwatch_metric_alarm" "offsetlag" {
        alarm_name          = "OffsetLag"
        namespace           = "AWS/Kafka"
        # finding: monitoring-level-low
        metric_name         = "OffsetLag"
        dimensions          = { "Cluster Name" = "orders", "Consumer Group" = "billing", "Partition" = "0", "Topic" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 100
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
      resource "aws_cloudwatch_metric_alarm" "underreplicatedpartitions" {
        count               = 3
        alarm_name          = "UnderReplicatedPartitions-${count.index + 1}"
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
  - good: main.tf
    name: an unknown metric is not reported as wrong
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
      resource "aws_cloudwatch_metric_alarm" "somethingnewpersec" {
        alarm_name          = "SomethingNewPerSec"
        namespace           = "AWS/Kafka"
        metric_name         = "SomethingNewPerSec"
        dimensions          = { "Cluster Name" = "orders", "Broker ID" = "1" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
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
        alarm_name          = "UnderReplicatedPartitions-${count.index + 1}"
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
  - bad: alerts.yml
    name: a label that only other exporters have
    text: |
      groups:
        - name: kafka
          rules:
            - alert: BillingIsLate
              # finding: label-unknown
              expr: sum(kafka_consumergroup_lag{group="billing"}) > 1000
  - name: metrics of the JMX exporter without the JMX exporter
    bad: compose
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          kafka-exporter:
            image: danielqsj/kafka-exporter:v1.9.0
            command: --kafka.server=kafka:9092
      alerts.yml: |
        groups:
          - name: kafka
            rules:
              - alert: PartitionsOffline
                # finding: jmx-exporter-missing
                expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
  - bad: main.tf
    name: the wrong namespace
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
        # finding: namespace-wrong
        namespace           = "AWS/MSK"
        metric_name         = "OfflinePartitionsCount"
        dimensions          = { "Cluster Name" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
  - bad: alerts.yml
    name: the JMX exporter keeps upper case
    files:
      alerts.yml: |
        groups:
          - name: kafka
            rules:
              - alert: PartitionsOffline
                # finding: metric-renamed
                expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
      jmx-exporter.yml: |
        lowercaseOutputName: false
        rules:
          - pattern: kafka.(\w+)<type=(.+), name=(.+)><>Value
            name: kafka_$1_$2_$3
  - bad: compose.yml
    name: metrics of kafka-exporter without kafka-exporter
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
              KAFKA_OPTS: -javaagent:/opt/jmx_prometheus_javaagent.jar=7071:/opt/kafka.yml
      prometheus.yml: |
        scrape_configs:
          - job_name: kafka
            static_configs:
              - targets: ["kafka:7071"]
      alerts.yml: |
        groups:
          - name: kafka
            rules:
              - alert: ConsumerLag
                # finding: exporter-not-scraped
                expr: kafka_consumergroup_lag > 10000
  - bad: compose.yml
    name: an exporter with the wrong port
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          lag:
            image: danielqsj/kafka-exporter:v1.8.0
            command: --kafka.server=kafka:9094
      alerts.yml: |
        groups:
          - name: kafka
            rules:
              - alert: ConsumerLag
                # finding: exporter-disconnected
                expr: kafka_consumergroup_lag > 10000
  - bad: kafka.yaml
    name: an alert on one pod, and a monitor that searches its own namespace
    files:
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders, namespace: kafka}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            metricsConfig: {type: jmxPrometheusExporter}
          zookeeper: {replicas: 3}
      monitor.yaml: |
        apiVersion: monitoring.coreos.com/v1
        kind: PodMonitor
        metadata: {name: orders, namespace: prometheus}
        spec:
          selector: {matchLabels: {strimzi.io/cluster: orders}}
          podMetricsEndpoints: [{port: tcp-prometheus}]
      alerts.yml: |
        groups:
          - name: kafka
            rules:
              - alert: UnderReplicated
                # finding: brokers-unwatched
                # finding: pods-not-selected
                expr: kafka_server_replicamanager_underreplicatedpartitions{pod="orders-kafka-0"} > 0
  - bad: kafka.yaml
    name: an allow list without the metric, and a monitor that is not selected
    files:
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            metricsConfig:
              type: strimziMetricsReporter
              values: {allowList: [kafka_server.*]}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaNodePool
        metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
        spec: {replicas: 3, roles: [broker, controller], storage: {type: ephemeral}}
      monitor.yaml: |
        apiVersion: monitoring.coreos.com/v1
        kind: PodMonitor
        metadata: {name: orders}
        spec:
          selector: {matchLabels: {strimzi.io/cluster: orders}}
          podMetricsEndpoints: [{port: tcp-prometheus}]
        ---
        apiVersion: monitoring.coreos.com/v1
        kind: Prometheus
        metadata: {name: shared}
        spec:
          podMonitorSelector: {matchLabels: {release: metrics}}
      alerts.yml: |
        groups:
          - name: kafka
            rules:
              - alert: OfflinePartitions
                # finding: metric-filtered
                # finding: resource-not-selected
                expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
  - bad: main.tf
    name: the ID of the cluster, which is its ARN
    text: |
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      resource "aws_cloudwatch_metric_alarm" "offline" {
        namespace   = "AWS/Kafka"
        metric_name = "OfflinePartitionsCount"
        # finding: cluster-name-is-arn
        dimensions  = { "Cluster Name" = aws_msk_cluster.orders.id }
      }
  - bad: compose.yml
    name: only the broker is scraped
    files:
      compose.yml: |
        services:
          controller:
            image: apache/kafka:4.1.1
            environment: {KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@controller:9093", KAFKA_LISTENERS: "CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER, KAFKA_OPTS: "-javaagent:/opt/jmx_prometheus_javaagent.jar=7071:/opt/kafka.yml"}
          broker:
            image: apache/kafka:4.1.1
            environment: {KAFKA_PROCESS_ROLES: broker, KAFKA_NODE_ID: 2, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@controller:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER, KAFKA_OPTS: "-javaagent:/opt/jmx_prometheus_javaagent.jar=7071:/opt/kafka.yml"}
      prometheus.yml: |
        scrape_configs:
          - job_name: kafka
            static_configs: [{targets: ["broker:7071"]}]
      alerts.yml: |
        groups:
          - name: kafka
            rules:
              - alert: OfflinePartitions
                # finding: controllers-omitted
                expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
  - bad: compose.yml
    name: the rule file is not mounted, and the exporter has another port
    files:
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.1
          lag:
            image: danielqsj/kafka-exporter:v1.9.0
            command: --kafka.server=broker.example.com:9092
          prometheus:
            image: prom/prometheus:v3.8.0
            volumes: ["./prometheus.yml:/etc/prometheus/prometheus.yml"]
      prometheus.yml: |
        # finding: rule-file-not-loaded
        rule_files: [alerts.yml]
        scrape_configs:
          - job_name: lag
            static_configs: [{targets: ["lag:9380"]}]
      alerts.yml: |
        groups:
          - name: kafka
            rules:
              - alert: ConsumerLag
                # finding: targets-without-metrics
                expr: kafka_consumergroup_lag > 10000
  - bad: strimzi
    name: a selector from before node pools
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
      spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 9Gi}}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: PrometheusRule
      metadata: {name: orders}
      spec:
        groups:
          - name: kafka
            rules:
              - alert: DiskFilling
                # finding: claims-not-selected
                expr: kubelet_volume_stats_available_bytes{persistentvolumeclaim=~"data-.+-kafka-.+"} < 1e9
