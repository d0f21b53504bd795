provider "kafka" {
  bootstrap_servers = ["ledger-2.example.org:9092"]
  tls_enabled       = false
}

resource "kafka_topic" "postings" {
  name               = "postings"
  partitions         = 6
  replication_factor = 1
}

resource "kafka_topic" "balances" {
  name               = "balances"
  partitions         = 6
  replication_factor = 3
  config = {
    "min.insync.replicas"            = "1"
    "unclean.leader.election.enable" = "true"
  }
}

resource "kafka_acl" "everyone" {
  resource_name       = "*"
  resource_type       = "Topic"
  acl_principal       = "User:*"
  acl_host            = "*"
  acl_operation       = "All"
  acl_permission_type = "Allow"
}
