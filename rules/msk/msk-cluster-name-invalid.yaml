id: msk-cluster-name-invalid
title: Amazon MSK does not accept the name of the cluster or its configuration
impact: broken
severity: {production: critical, test: critical, development: critical}
for: cluster
when: cluster.platform == "msk" && is_known(cluster.managed.name)
require: cluster.refused_name == ""
message: "MSK refuses the name {cluster.refused_name}: it must be at most 64 letters, digits and hyphens"
references:
  - https://docs.aws.amazon.com/msk/1.0/apireference/clusters.html
  - https://github.com/hashicorp/terraform-provider-aws/issues/8793
why: |
  Terraform accepts any name in its plan. Amazon MSK refuses it when the cluster is created, with "The
  parameter value contains one or more characters that are not valid".
fix:
  summary: 'Write {has(cluster.valid_name) ? cluster.valid_name : "a name of letters, digits and hyphens"}'
  argument:
    cluster_name: '{cluster.refused_name == cluster.managed.name && has(cluster.valid_name) ? cluster.valid_name : ""}'
  unsafe: true
examples:
  - bad: main.tf
    name: the name of the configuration
    by-hand: another cluster may use the configuration
    text: |
      resource "aws_msk_configuration" "this" {
        # finding:
        name              = "orders_bus"
        server_properties = "log.retention.hours=24"
      }
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = aws_msk_configuration.this.latest_revision
        }
      }
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        # finding:
        cluster_name           = "orders_bus"
        number_of_broker_nodes = 3
        broker_node_group_info {
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders-bus"
        number_of_broker_nodes = 3
        broker_node_group_info {
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
      }
