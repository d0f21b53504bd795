id: msk-express-conflict
title: MSK Express does not support this configuration
impact: broken
severity: {production: high, test: high, development: high}
about-files: true
for: cluster
when: cluster.platform == "msk-express"
check: msk.express_arguments
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-broker-types-express.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-configuration-express-read-only.html
why: >-
  Creating the cluster fails, or the value is ignored. Express brokers require a recent Kafka version
  and three zones, and AWS manages their replication and storage.
problems:
  subnet-count:
    title: MSK Express requires three subnets
    message: Express cluster {cluster.name} has subnets in {count} instead of 3 Availability Zones.
    fix:
      summary: List one subnet in each of three Availability Zones
      note: Changing the subnets of an existing cluster replaces it and deletes its data.
  version-too-old:
    title: Kafka version is too old for MSK Express
    message: Express cluster {cluster.name} uses Kafka {version}, but the minimum is {minimum}.
    fix: Use a version that MSK Express supports ({cluster.offered_versions}).
  storage-configured:
    title: Storage of MSK Express cannot be configured
    message: Express cluster {cluster.name} sets {item}, although AWS manages its storage.
    fix:
      summary:
        - when: is_forced
          text: >-
            Set `broker_instance_type` to a Standard type such as `kafka.m7g.large`, or use another
            module, because this one always sets storage
        - Remove the storage settings from the cluster
  setting-fixed:
    title: Setting is read-only on MSK Express
    message: Cluster {cluster.name} sets {item}={value}, but Express brokers always use {fixed}.
    fix: Remove `{item}` from the configuration.
ko:
  title: MSK Express가 지원하지 않는 구성입니다
  why: 클러스터 생성이 실패하거나 값이 무시됩니다. Express 브로커에는 최근 Kafka 버전과 가용 영역 세 곳이 필요하며 복제와 스토리지는 AWS가 관리합니다.
  problems:
    subnet-count:
      title: MSK Express에는 서브넷 세 개가 필요합니다
      message: Express 클러스터 {cluster.name}의 서브넷이 가용 영역 3곳이 아닌 {count}곳에 있습니다.
      fix:
        summary: 가용 영역 세 곳의 서브넷을 하나씩 지정합니다
        note: 기존 클러스터의 서브넷을 바꾸면 클러스터가 교체되고 데이터가 삭제됩니다.
    version-too-old:
      title: MSK Express에서 쓸 수 없는 오래된 Kafka 버전입니다
      message: Express 클러스터 {cluster.name}의 Kafka 버전({version})이 최소 버전({minimum})보다 낮습니다.
      fix: MSK Express가 지원하는 버전({cluster.offered_versions})을 사용합니다.
    storage-configured:
      title: MSK Express의 스토리지는 설정할 수 없습니다
      message: 스토리지를 AWS가 관리하는 Express 클러스터 {cluster.name}에 {item} 설정이 있습니다.
      fix:
        summary:
          - >-
            이 모듈은 항상 스토리지를 설정하므로 `broker_instance_type`을 `kafka.m7g.large` 같은
            Standard 유형으로 바꾸거나 다른 모듈을 사용합니다
          - 클러스터에서 스토리지 설정을 삭제합니다
    setting-fixed:
      title: MSK Express에서 읽기 전용인 설정입니다
      message: 클러스터 {cluster.name}에 {item}={value} 설정이 있지만 Express 브로커의 값은 항상 {fixed}입니다.
      fix: 구성에서 `{item}` 설정을 삭제합니다.
examples:
  - bad: main.tf
    name: a disk, and a fixed setting
    by-hand: the block with the disk goes as a whole
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = 1
        }
        broker_node_group_info {
          instance_type  = "express.m7g.large"
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
          # finding: storage-configured
          storage_info {
            ebs_storage_info { volume_size = 100 }
          }
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        server_properties = <<-EOT
          # finding: setting-fixed
          min.insync.replicas=1
        EOT
      }
  - bad: main.tf
    name: a version without Express brokers
    by-hand: the version has to be chosen
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        # finding: version-too-old
        kafka_version          = "3.5.1"
        broker_node_group_info { instance_type = "express.m7g.large" }
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 6
        broker_node_group_info {
          instance_type  = "express.m7g.large"
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
      }
  - good: main.tf
    name: Standard brokers support all of it
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 4
        storage_mode           = "TIERED"
        broker_node_group_info {
          instance_type  = "kafka.m7g.large"
          client_subnets = ["subnet-1", "subnet-2"]
          storage_info {
            ebs_storage_info { volume_size = 100 }
          }
        }
      }
      resource "aws_appautoscaling_target" "msk" {
        scalable_dimension = "kafka:broker-storage:VolumeSize"
        resource_id        = aws_msk_cluster.this.arn
        max_capacity       = 4000
      }
      resource "aws_appautoscaling_policy" "msk" {
        policy_type = "TargetTrackingScaling"
        resource_id = aws_appautoscaling_target.msk.resource_id
      }
  - bad: template.yaml
    by-hand: which subnets there are is not in the file, and others replace the cluster
    text: |
      Resources:
        Cluster:
          Type: AWS::MSK::Cluster
          Properties:
            ClusterName: orders
            KafkaVersion: 3.8.x
            NumberOfBrokerNodes: 3
            BrokerNodeGroupInfo:
              InstanceType: express.m7g.large
              # finding: subnet-count
              ClientSubnets: [subnet-1, subnet-2]
