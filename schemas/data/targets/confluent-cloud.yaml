# What `fix --new` asks for in Confluent Cloud. The alert is in ../alerts.yaml.
#
# Sources: docs/resources/confluent_kafka_cluster.md of confluentinc/terraform-provider-confluent
# (CKUs and eCKUs); issue 19 of Mongey/terraform-provider-confluentcloud (Basic has one zone);
# api.telemetry.confluent.cloud/docs; docs.confluent.io/cloud/current/monitoring/monitor-lag.html.

fragments: {}

supply:
  type: >-
    A cluster type with several zones for @{cluster}, which costs more than Basic. Use
    `standard {}` instead of `basic {}`, and set availability = "@{availability}".
  capacity: >-
    The capacity for several zones in @{cluster}, which costs more. Set @{argument} = 2 and
    availability = "@{availability}".
  shared: >-
    Set availability = "@{availability}" manually, for this cluster only. Changing the shared value
    would replace or invalidate the cluster of @{other}.
  scrape: |
    A Prometheus that loads @{paths} and has this job in scrape_configs. It needs the cluster's ID, and a Cloud API key of an account with the MetricsViewer role:

        - job_name: confluent-cloud
          scrape_interval: 1m
          scrape_timeout: 1m
          scheme: https
          metrics_path: /v2/metrics/cloud/export
          params:
            resource.kafka.id: [CLUSTER_ID]
          basic_auth:
            username: CLOUD_API_KEY
            password_file: /etc/prometheus/confluent-cloud
          static_configs:
            - targets: [api.telemetry.confluent.cloud]
  stopped-consumers: >-
    An alert on applications that are down. confluent_kafka_server_consumer_lag_offsets omits
    groups without active consumers.

ko:
  type: >-
    @{cluster}에 쓸 다중 영역 클러스터 유형. Basic보다 비용이 높습니다. `basic {}` 대신 `standard {}` 블록을
    사용하고 availability = "@{availability}" 값을 설정합니다.
  capacity: >-
    @{cluster}의 다중 영역에 필요한 용량. 비용이 늘어납니다. @{argument} = 2와
    availability = "@{availability}" 값을 설정합니다.
  shared: >-
    이 클러스터에만 availability = "@{availability}" 값을 직접 설정하십시오. 공유된 값을 바꾸면 @{other}의
    클러스터가 교체되거나 설정이 유효하지 않게 됩니다.
  scrape: >-
    @{paths} 파일을 읽고 scrape_configs에 다음 작업이 있는 Prometheus. 클러스터 ID와 MetricsViewer 역할이 있는
    계정의 Cloud API 키가 필요합니다:
  stopped-consumers: >-
    중단된 애플리케이션에 대한 알람. confluent_kafka_server_consumer_lag_offsets에는 활성 컨슈머가 없는 그룹이
    포함되지 않습니다.
