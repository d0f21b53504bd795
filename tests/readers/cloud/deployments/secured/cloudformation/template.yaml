AWSTemplateFormatVersion: "2010-09-09"
Resources:
  Vpc:
    Type: AWS::EC2::VPC
    Properties:
      CidrBlock: 10.0.0.0/16
  SubnetA:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId: !Ref Vpc
      CidrBlock: 10.0.1.0/24
      AvailabilityZone: eu-west-1a
  SubnetB:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId: !Ref Vpc
      CidrBlock: 10.0.2.0/24
      AvailabilityZone: eu-west-1b
  SubnetC:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId: !Ref Vpc
      CidrBlock: 10.0.3.0/24
      AvailabilityZone: eu-west-1c
  SecurityGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupName: kafka
      GroupDescription: brokers
      VpcId: !Ref Vpc
      SecurityGroupIngress:
        - IpProtocol: tcp
          FromPort: 9098
          ToPort: 9098
          CidrIp: 10.0.0.0/16
  Key:
    Type: AWS::KMS::Key
    Properties:
      Description: Kafka at rest
      EnableKeyRotation: true
  Logs:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: /msk/orders
      RetentionInDays: 30
  Configuration:
    Type: AWS::MSK::Configuration
    Properties:
      Name: orders
      KafkaVersionsList: [3.8.x]
      ServerProperties: |
        auto.create.topics.enable=false
        default.replication.factor=3
        min.insync.replicas=2
        unclean.leader.election.enable=false
  Cluster:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: orders
      KafkaVersion: 3.8.x
      NumberOfBrokerNodes: 3
      EnhancedMonitoring: PER_TOPIC_PER_BROKER
      BrokerNodeGroupInfo:
        InstanceType: kafka.m7g.large
        ClientSubnets: [!Ref SubnetA, !Ref SubnetB, !Ref SubnetC]
        SecurityGroups: [!GetAtt SecurityGroup.GroupId]
        StorageInfo:
          EBSStorageInfo:
            VolumeSize: 500
      ClientAuthentication:
        Sasl:
          Iam:
            Enabled: true
      ConfigurationInfo:
        Arn: !GetAtt Configuration.Arn
        Revision: !GetAtt Configuration.LatestRevision.Revision
      EncryptionInfo:
        EncryptionAtRest:
          DataVolumeKMSKeyId: !GetAtt Key.Arn
        EncryptionInTransit:
          ClientBroker: TLS
          InCluster: true
      LoggingInfo:
        BrokerLogs:
          CloudWatchLogs:
            Enabled: true
            LogGroup: !Ref Logs
      OpenMonitoring:
        Prometheus:
          JmxExporter:
            EnabledInBroker: true
          NodeExporter:
            EnabledInBroker: true
  Storage:
    Type: AWS::ApplicationAutoScaling::ScalableTarget
    Properties:
      MaxCapacity: 2000
      MinCapacity: 1
      ResourceId: !GetAtt Cluster.Arn
      ScalableDimension: kafka:broker-storage:VolumeSize
      ServiceNamespace: kafka
