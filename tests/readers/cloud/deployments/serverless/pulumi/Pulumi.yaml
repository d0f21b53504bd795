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
  cluster:
    type: aws:msk:ServerlessCluster
    properties:
      clusterName: orders
      vpcConfigs:
        - subnetIds: ["${subnetA.id}", "${subnetB.id}", "${subnetC.id}"]
          securityGroupIds: ["${securityGroup.id}"]
      clientAuthentication:
        sasl:
          iam:
            enabled: true
