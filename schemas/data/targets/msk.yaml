# The target configuration of Amazon MSK in Terraform.
defaults:
  default: ""
fragments:
  client_access: |
    client_authentication {
      unauthenticated = false
      sasl { iam = true }
    }
    encryption_info {
      encryption_in_transit { client_broker = "TLS" }
    }
  client_access_with_current_methods: |
    client_authentication {
      unauthenticated = false
      # Keep the current sasl and tls blocks.
    }
    encryption_info {
      encryption_in_transit { client_broker = "TLS" }
    }
  broker_encryption: |
    encryption_info {
      encryption_in_transit { in_cluster = true }
    }
  replication: |
    default.replication.factor=3
    min.insync.replicas=2
  leader_election: unclean.leader.election.enable=false
  authorization: allow.everyone.if.no.acl.found=false
  configuration: |
    resource "aws_msk_configuration" "@{label}" {
      name = @{name}

      server_properties = <<-PROPERTIES
    @{settings}
      PROPERTIES
    }
  configuration_info: |
    configuration_info {
      arn      = aws_msk_configuration.@{label}.arn
      revision = aws_msk_configuration.@{label}.latest_revision
    }
  client_network: |
    variable "@{variable}" {
      description = "The network of the Kafka clients"
      type        = string
    }
  alarm_topic: |
    variable "msk_alarm_topic_arn" {
      description = "The SNS topic that notifies the people on call"
      type        = string
    @{default}}
  consumer: |
    variable "@{prefix}_consumer_group" {
      description = "The consumer group whose lag raises an alarm"
      type        = string
    @{default}}

    variable "@{prefix}_consumer_topic" {
      description = "The Kafka topic that this group reads"
      type        = string
    @{default}}
  optional: "  default     = null\n"
  alarm_switch: |
    variable "@{prefix}_alarms_enabled" {
      description = "Whether to create the alarms, which need the other variables in this file"
      type        = bool
      default     = false
    }
  alarm_actions: "[var.msk_alarm_topic_arn]"
  alarm: |
    resource "aws_cloudwatch_metric_alarm" "@{label}" {
    @{count}  alarm_name          = "@{title}"
      alarm_actions       = @{actions}
      evaluation_periods  = @{minutes}
      threshold           = @{threshold}
    @{condition}}
  # The conditions of `alarm`. MSK numbers its brokers from 1.
  cluster_alarm: |2
      comparison_operator = "GreaterThanThreshold"
      namespace           = "AWS/Kafka"
      metric_name         = "@{metric}"
      statistic           = "Maximum"
      period              = 60

      dimensions = {
        "Cluster Name" = @{name}
      }
  broker_alarm: |2
      comparison_operator = "GreaterThanThreshold"
      namespace           = "AWS/Kafka"
      metric_name         = "@{metric}"
      statistic           = "Maximum"
      period              = 60

      dimensions = {
        "Cluster Name" = @{name}
        "Broker ID"    = count.index + 1
      }
  lag_alarm: |2
      comparison_operator = "GreaterThanThreshold"
      namespace           = "AWS/Kafka"
      metric_name         = "@{metric}"
      statistic           = "Maximum"
      period              = 60

      dimensions = {
        "Cluster Name"   = @{name}
        "Consumer Group" = var.@{prefix}_consumer_group
        "Topic"          = var.@{prefix}_consumer_topic
      }
supply:
  client_network: >-
    The variable @{variable}: the network of the Kafka clients. Remove the older rule that lets
    any address reach the brokers.
  zones: >-
    Subnets in three availability zones for @{cluster}. List them as its client subnets, set
    number_of_broker_nodes to a multiple of 3, and run `kafkalint fix --new` again.
  replication: |
    These settings in the configuration of @{cluster}, if it has brokers in three zones. The files do not show that, and with two they can stop writes.
    @{settings}
  port: |
    An inbound rule for TCP port @{port} in the security group of @{cluster}, unless it has one:

        aws ec2 authorize-security-group-ingress --group-id BROKER_GROUP \
          --protocol tcp --port @{port} --source-group CLIENT_GROUP
  iam: |
    An IAM policy for each IAM client of @{cluster}. Allow kafka-cluster:Connect on the cluster; DescribeTopic, ReadData or WriteData on its topics; and DescribeGroup and AlterGroup on its groups. Clients connect to bootstrap_brokers_sasl_iam (port 9098).

        aws iam put-role-policy --role-name CLIENT_ROLE --policy-name kafka \
          --policy-document file://policy.json
  scram: >-
    A Secrets Manager secret for each SCRAM user of @{cluster}, with a name that starts with
    AmazonMSK_ and a customer managed KMS key. List them in an aws_msk_scram_secret_association.
  bootstrap_output: >-
    An output with @{attribute} for the clients of @{cluster}. The present one in @{path} is empty for
    it, and stays because other clusters use that module.
  enable_iam: >-
    IAM authentication for @{cluster}, because Kafka denies by default and so only an IAM client can
    create the first ACLs. Set iam = true in client_authentication.sasl, and open port 9098 in the
    security group to the administrator's machine.
  acls: |
    ACLs for each client of @{cluster} that uses SCRAM or a certificate. Create them as an IAM client with kafka-cluster:AlterCluster:

        kafka-acls.sh --bootstrap-server BROKER:9098 \
          --command-config iam.properties --add \
          --allow-principal User:NAME --producer --topic TOPIC
  alarm_topic: |
    The variable msk_alarm_topic_arn: an SNS topic to which the people on call subscribe.

        aws sns create-topic --name kafka-alarms
  alarm_switch: >-
    The input @{prefix}_alarms_enabled = true for @{cluster}, together with the other variables of
    the alarms. They are off by default, because other deployments may use the same files.
  alarm_actions: An SNS topic in alarm_actions of each alarm of @{cluster}.
  consumer: >-
    The variables @{prefix}_consumer_group and @{prefix}_consumer_topic for the lag alarm. Adjust
    its threshold, and copy it for each further consumer group and topic.
  first_write: |
    A first topic and a test write on @{cluster}, from a machine that its security group admits. The machine's role needs kafka-cluster:Connect, CreateTopic, DescribeTopic, WriteData and WriteDataIdempotently, and Kafka's tools need aws-msk-iam-auth on their CLASSPATH.

        iam=software.amazon.msk.auth.iam
        printf '%s=%s\n' > iam.properties \
          security.protocol SASL_SSL sasl.mechanism AWS_MSK_IAM \
          sasl.jaas.config "$iam.IAMLoginModule required;" \
          sasl.client.callback.handler.class "$iam.IAMClientCallbackHandler"
        brokers=$(aws kafka get-bootstrap-brokers --cluster-arn CLUSTER_ARN \
          --query BootstrapBrokerStringSaslIam --output text)
        kafka-topics.sh --bootstrap-server "$brokers" \
          --command-config iam.properties --create --topic first-topic
        echo test | kafka-console-producer.sh --bootstrap-server "$brokers" \
          --producer.config iam.properties --sync --topic first-topic

ko:
  client_network: >-
    @{variable} 변수: Kafka 클라이언트의 네트워크. 모든 주소에서 브로커에 접속할 수 있게 하는 기존 규칙은
    제거합니다.
  zones: >-
    @{cluster}에 쓸 가용 영역 3개의 서브넷. 클라이언트 서브넷으로 지정하고 number_of_broker_nodes를 3의 배수로
    설정한 뒤 `kafkalint fix --new`를 다시 실행합니다.
  replication: "@{cluster}의 브로커가 가용 영역 3개에 있을 때 구성에 넣을 설정. 파일로는 알 수 없으며, 2개이면 쓰기가 멈출 수 있습니다."
  port: "@{cluster}의 보안 그룹에 TCP @{port} 포트의 인바운드 규칙 (없는 경우):"
  iam: >-
    @{cluster}의 IAM 클라이언트별 IAM 정책. 클러스터에 kafka-cluster:Connect, 토픽에 DescribeTopic과 ReadData
    또는 WriteData, 그룹에 DescribeGroup과 AlterGroup을 허용합니다. 클라이언트는
    bootstrap_brokers_sasl_iam(9098 포트)에 접속합니다.
  scram: >-
    @{cluster}의 SCRAM 사용자별 Secrets Manager 시크릿. 이름은 AmazonMSK_로 시작하고 고객 관리형 KMS 키를
    사용해야 합니다. aws_msk_scram_secret_association에 나열합니다.
  bootstrap_output: >-
    @{cluster}의 클라이언트가 사용할 @{attribute} 출력. @{path}의 현재 출력은 이 클러스터에서 비어 있지만, 다른
    클러스터도 그 모듈을 사용하므로 그대로 둡니다.
  enable_iam: >-
    @{cluster}의 IAM 인증. Kafka가 기본적으로 거부하므로 첫 ACL은 IAM 클라이언트만 만들 수 있습니다.
    client_authentication.sasl에 iam = true를 설정하고, 보안 그룹에서 관리자의 머신에 9098 포트를 엽니다.
  acls: >-
    @{cluster}에서 SCRAM이나 인증서를 쓰는 클라이언트별 ACL. kafka-cluster:AlterCluster 권한이 있는 IAM
    클라이언트로 만듭니다:
  alarm_switch: >-
    @{cluster}에 지정할 @{prefix}_alarms_enabled = true 입력. 알람의 다른 변수와 함께 설정합니다. 다른 배포가
    같은 파일을 사용할 수 있으므로 알람은 기본적으로 꺼져 있습니다.
  alarm_actions: "@{cluster}의 각 알람의 alarm_actions에 지정할 SNS 토픽."
  alarm_topic: "msk_alarm_topic_arn 변수: 온콜 담당자가 구독하는 SNS 토픽."
  consumer: >-
    랙 알람에 쓸 @{prefix}_consumer_group, @{prefix}_consumer_topic 변수. 임계값을 조정하고, 다른 컨슈머
    그룹과 토픽마다 알람을 복사합니다.
  first_write: >-
    보안 그룹이 허용하는 머신에서 @{cluster}에 첫 토픽 생성과 쓰기 테스트. 머신의 역할에는
    kafka-cluster:Connect, CreateTopic, DescribeTopic, WriteData, WriteDataIdempotently 권한이, Kafka 도구의
    CLASSPATH에는 aws-msk-iam-auth가 필요합니다.
