# The resources that resource_updates.py plans.
#
#   arguments  a valid resource
#   blocks     further arguments for the trials of one block or argument
#   computed   attributes that AWS would have supplied
#   values     the values between which each argument changes
aws_msk_cluster:
  arguments:
    cluster_name: orders
    kafka_version: 3.8.x
    number_of_broker_nodes: 6
    broker_node_group_info:
      - {instance_type: kafka.m5.large, client_subnets: [subnet-1, subnet-2], security_groups: [sg-1]}
    configuration_info:
      - {arn: &configuration "arn:aws:kafka:eu-west-1:111122223333:configuration/a/1", revision: 1}
  values:
    cluster_name: &names [orders, billing]
    region: [eu-west-1, eu-central-1]
    storage_mode: [LOCAL, TIERED]
    kafka_version: [3.8.x, 3.9.x]
    number_of_broker_nodes: [6, 4]
    broker_node_group_info.client_subnets: &subnet_lists [[subnet-1, subnet-2], [subnet-1, subnet-3]]
    broker_node_group_info.security_groups: &group_lists [[sg-1], [sg-2]]
    broker_node_group_info.instance_type: [kafka.m5.large, kafka.t3.small, express.m7g.large]
    broker_node_group_info.storage_info.ebs_storage_info.volume_size: &sizes [100, 200]
    broker_node_group_info.connectivity_info.public_access.type: [DISABLED, SERVICE_PROVIDED_EIPS]
    broker_node_group_info.connectivity_info.vpc_connectivity.client_authentication.sasl.iam: &switch [true, false]
    broker_node_group_info.connectivity_info.vpc_connectivity.client_authentication.sasl.scram: *switch
    broker_node_group_info.connectivity_info.vpc_connectivity.client_authentication.tls: *switch
    encryption_info.encryption_at_rest_kms_key_arn: &keys
      - arn:aws:kms:eu-west-1:111122223333:key/1
      - arn:aws:kms:eu-west-1:111122223333:key/2
    encryption_info.encryption_in_transit.in_cluster: *switch
    encryption_info.encryption_in_transit.client_broker: [TLS, TLS_PLAINTEXT]
    client_authentication.sasl.iam: *switch
    client_authentication.sasl.scram: *switch
    client_authentication.tls:
      - [{certificate_authority_arns: ["arn:aws:acm-pca:eu-west-1:111122223333:certificate-authority/1"]}]
      - []
    client_authentication.unauthenticated: *switch
    configuration_info.arn: [*configuration, "arn:aws:kafka:eu-west-1:111122223333:configuration/b/2"]
    configuration_info.revision: [1, 2]
aws_msk_serverless_cluster:
  arguments:
    cluster_name: orders
    vpc_config: [{subnet_ids: [subnet-1, subnet-2], security_group_ids: [sg-1]}]
    client_authentication: [{sasl: [{iam: [{enabled: true}]}]}]
  values:
    cluster_name: *names
    vpc_config.subnet_ids: *subnet_lists
    vpc_config.security_group_ids: *group_lists
aws_msk_configuration:
  arguments: {name: orders, server_properties: num.partitions=6}
  values: {name: *names, kafka_versions: [[3.8.x], [3.9.x]]}
aws_instance:
  arguments: {ami: ami-1, instance_type: m7i.large}
  blocks:
    ebs_block_device: {ebs_block_device: [{device_name: /dev/sdf}]}
    network_interface: {network_interface: [{device_index: 0}]}
  computed:
    security_groups: []
    ipv6_addresses: []
  values:
    ami: [ami-1, ami-2]
    availability_zone: &zones [eu-west-1a, eu-west-1b]
    subnet_id: &subnets [subnet-1, subnet-2]
    private_ip: [10.0.0.10, 10.0.0.11]
    security_groups: *group_lists
    key_name: *names
    placement_group: *names
    associate_public_ip_address: *switch
    ebs_optimized: *switch
    root_block_device.encrypted: *switch
    root_block_device.kms_key_id: *keys
    ebs_block_device.device_name: [/dev/sdf, /dev/sdg]
    ebs_block_device.snapshot_id: &snapshots [snap-1, snap-2]
    network_interface.network_interface_id: &interfaces [eni-1, eni-2]
    primary_network_interface.network_interface_id: *interfaces
    instance_type: [m7i.large, m7i.xlarge]
    user_data: [echo 1, echo 2]
    user_data_base64: [ZWNobyAx, ZWNobyAy]
    user_data_replace_on_change: *switch
aws_ebs_volume:
  arguments: {availability_zone: eu-west-1a, size: 100}
  values: {availability_zone: *zones, encrypted: *switch, kms_key_id: *keys, snapshot_id: *snapshots}
aws_volume_attachment:
  arguments: {device_name: /dev/sdf, instance_id: i-1}
  values: {volume_id: [vol-1, vol-2]}
aws_network_interface:
  arguments: {}
  values: {subnet_id: *subnets}
aws_kms_key:
  arguments: {}
  values: {multi_region: *switch}
aws_security_group:
  arguments: {}
  values: {description: *names, name: *names, name_prefix: *names, vpc_id: &networks [vpc-1, vpc-2]}
aws_subnet:
  arguments: {vpc_id: vpc-1, cidr_block: 10.0.0.0/24}
  values:
    availability_zone: *zones
    availability_zone_id: [euw1-az1, euw1-az2]
    cidr_block: &ranges [10.0.0.0/24, 10.0.1.0/24]
    vpc_id: *networks
aws_vpc:
  arguments: {}
  values: {cidr_block: *ranges}
