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
          cidrBlocks: ["0.0.0.0/0"]
  cluster:
    type: aws:msk:Cluster
    properties:
      clusterName: orders
      kafkaVersion: 3.8.x
      numberOfBrokerNodes: 3
      brokerNodeGroupInfo:
        instanceType: kafka.m7g.large
        clientSubnets: ["${subnetA.id}", "${subnetB.id}", "${subnetC.id}"]
        securityGroups: ["${securityGroup.id}"]
        connectivityInfo:
          publicAccess:
            type: SERVICE_PROVIDED_EIPS
      clientAuthentication:
        unauthenticated: true
        sasl:
          iam: true
      loggingInfo:
        brokerLogs:
          s3:
            enabled: false
