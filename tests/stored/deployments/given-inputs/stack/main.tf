provider "kafka" {
  bootstrap_servers = ["ledger.example.org:9093"]
}

variable "copies" {
  default = 3
}

resource "kafka_topic" "postings" {
  name               = "postings"
  partitions         = 3
  replication_factor = var.copies
}
