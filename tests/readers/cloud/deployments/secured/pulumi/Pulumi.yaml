name: orders
runtime: yaml
resources:
  vpc:
    type: aws:ec2:Vpc
    properties:
      cidrBlock: 10.0.0.0/16
  subnetA:
    type: aws:ec2:Subnet
    properties:
      vpcId: ${vpc.id}
      cidrBlock: 10.0.1.0/24
      availabilityZone: eu-west-1a
  subnetB:
    type: aws:ec2:Subnet
    properties:
      vpcId: ${vpc.id}
      cidrBlock: 10.0.2.0/24
      availabilityZone: eu-west-1b
  subnetC:
    type: aws:ec2:Subnet
    properties:
      vpcId: ${vpc.id}
      cidrBlock: 10.0.3.0/24
      availabilityZone: eu-west-1c
  securityGroup:
    type: aws:ec2:SecurityGroup
    properties:
      name: kafka
      vpcId: ${vpc.id}
      ingress:
        - protocol: tcp
          fromPort: 9098
          toPort: 9098
          cidrBlocks: ["10.0.0.0/16"]
  key:
    type: aws:kms:Key
    properties:
      description: Kafka at rest
      enableKeyRotation: true
  logs:
    type: aws:cloudwatch:LogGroup
    properties:
      name: /msk/orders
      retentionInDays: 30
  configuration:
    type: aws:msk:Configuration
    properties:
      name: orders
      kafkaVersions: [3.8.x]
      serverProperties: |
        auto.create.topics.enable=false
        default.replication.factor=3
        min.insync.replicas=2
        unclean.leader.election.enable=false
  cluster:
    type: aws:msk:Cluster
    properties:
      clusterName: orders
      kafkaVersion: 3.8.x
      numberOfBrokerNodes: 3
      enhancedMonitoring: PER_TOPIC_PER_BROKER
      brokerNodeGroupInfo:
        instanceType: kafka.m7g.large
        clientSubnets: ["${subnetA.id}", "${subnetB.id}", "${subnetC.id}"]
        securityGroups: ["${securityGroup.id}"]
        storageInfo:
          ebsStorageInfo:
            volumeSize: 500
      clientAuthentication:
        sasl:
          iam: true
      configurationInfo:
        arn: ${configuration.arn}
        revision: ${configuration.latestRevision}
      encryptionInfo:
        encryptionAtRestKmsKeyArn: ${key.arn}
        encryptionInTransit:
          clientBroker: TLS
          inCluster: true
      loggingInfo:
        brokerLogs:
          cloudwatchLogs:
            enabled: true
            logGroup: ${logs.name}
      openMonitoring:
        prometheus:
          jmxExporter:
            enabledInBroker: true
          nodeExporter:
            enabledInBroker: true
  storage:
    type: aws:appautoscaling:Target
    properties:
      maxCapacity: 2000
      minCapacity: 1
      resourceId: ${cluster.arn}
      scalableDimension: kafka:broker-storage:VolumeSize
      serviceNamespace: kafka
