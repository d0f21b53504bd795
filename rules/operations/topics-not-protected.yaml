id: topics-not-protected
title: Terraform can delete topics with their records
impact: data-loss
severity: {production: medium, test: off, development: off}
for: cluster
require: size(cluster.unprotected_topics) == 0
message: '{cluster.unprotected_topics[0]}{size(cluster.unprotected_topics) > 1 ? " and other topics have" : " has"} no prevent_destroy: a change that makes Terraform recreate a topic deletes its records'
references:
  - https://developer.hashicorp.com/terraform/language/meta-arguments/lifecycle
  - https://registry.terraform.io/providers/confluentinc/confluent/latest/docs/resources/confluent_kafka_topic
why: |
  Terraform replaces a topic when its name or address changes, when it gets fewer partitions, or when
  an element is taken out of the list that `count` numbers. The new topic is empty.
fix:
  summary: Add a lifecycle block with prevent_destroy = true to each topic
  note: Use for_each instead of count, so that topics keep their addresses when one is removed.
  by-hand: the block is to be added to every topic
examples:
  - bad: main.tf
    text: |
      # finding:
      resource "kafka_topic" "orders" {
        name               = "orders"
        partitions         = 6
        replication_factor = 3
      }
  - bad: main.tf
    text: |
      # finding:
      resource "confluent_kafka_topic" "orders" {
        topic_name       = "orders"
        partitions_count = 6
      }
  - good: main.tf
    text: |
      resource "kafka_topic" "orders" {
        name               = "orders"
        partitions         = 6
        replication_factor = 3
        lifecycle {
          prevent_destroy = true
        }
      }
