# terraform-aws-modules/security-group/aws: the ingress rules that the arguments define

variable "create" { default = true }
variable "create_sg" { default = true }
variable "security_group_id" { default = null }
variable "name" { default = null }
variable "description" { default = "Security Group managed by Terraform" }
variable "vpc_id" { default = null }
variable "ingress_cidr_blocks" { default = [] }
variable "ingress_ipv6_cidr_blocks" { default = [] }

variable "ingress_rules" { default = [] }
variable "ingress_with_cidr_blocks" { default = [] }
variable "ingress_with_ipv6_cidr_blocks" { default = [] }
variable "ingress_with_source_security_group_id" { default = [] }
variable "ingress_with_self" { default = [] }
variable "ingress_with_prefix_list_ids" { default = [] }
variable "computed_ingress_rules" { default = [] }
variable "computed_ingress_with_cidr_blocks" { default = [] }
variable "computed_ingress_with_ipv6_cidr_blocks" { default = [] }
variable "computed_ingress_with_source_security_group_id" { default = [] }
variable "computed_ingress_with_self" { default = [] }
variable "computed_ingress_with_prefix_list_ids" { default = [] }
variable "number_of_computed_ingress_rules" { default = 0 }
variable "number_of_computed_ingress_with_cidr_blocks" { default = 0 }
variable "number_of_computed_ingress_with_ipv6_cidr_blocks" { default = 0 }
variable "number_of_computed_ingress_with_source_security_group_id" { default = 0 }
variable "number_of_computed_ingress_with_self" { default = 0 }
variable "number_of_computed_ingress_with_prefix_list_ids" { default = 0 }

locals {
  kafka = {
    kafka-broker-tcp                   = 9092
    kafka-broker-tls-tcp               = 9094
    kafka-broker-tls-public-tcp        = 9194
    kafka-broker-sasl-scram-tcp        = 9096
    kafka-broker-sasl-scram-public-tcp = 9196
    kafka-broker-sasl-iam-tcp          = 9098
    kafka-broker-sasl-iam-public-tcp   = 9198
    kafka-jmx-exporter-tcp             = 11001
    kafka-node-exporter-tcp            = 11002
    zookeeper-2181-tcp                 = 2181
    zookeeper-2182-tls-tcp             = 2182
    ssh-tcp                            = 22
    https-443-tcp                      = 443
    http-80-tcp                        = 80
  }
  from = merge(local.kafka, { all-all = -1, all-tcp = 0 })
  to   = merge(local.kafka, { all-all = -1, all-tcp = 65535 })
  id   = var.create_sg ? one(aws_security_group.this[*].id) : var.security_group_id

  rules                         = concat(var.ingress_rules, slice(var.computed_ingress_rules, 0, var.number_of_computed_ingress_rules))
  with_cidr_blocks              = concat(var.ingress_with_cidr_blocks, slice(var.computed_ingress_with_cidr_blocks, 0, var.number_of_computed_ingress_with_cidr_blocks))
  with_ipv6_cidr_blocks         = concat(var.ingress_with_ipv6_cidr_blocks, slice(var.computed_ingress_with_ipv6_cidr_blocks, 0, var.number_of_computed_ingress_with_ipv6_cidr_blocks))
  with_source_security_group_id = concat(var.ingress_with_source_security_group_id, slice(var.computed_ingress_with_source_security_group_id, 0, var.number_of_computed_ingress_with_source_security_group_id))
  with_self                     = concat(var.ingress_with_self, slice(var.computed_ingress_with_self, 0, var.number_of_computed_ingress_with_self))
  with_prefix_list_ids          = concat(var.ingress_with_prefix_list_ids, slice(var.computed_ingress_with_prefix_list_ids, 0, var.number_of_computed_ingress_with_prefix_list_ids))

  without_ranges = concat(local.with_source_security_group_id, local.with_self, local.with_prefix_list_ids)
}

resource "aws_security_group" "this" {
  count       = var.create && var.create_sg ? 1 : 0
  name        = var.name
  description = var.description
  vpc_id      = var.vpc_id
}

resource "aws_security_group_rule" "ingress_rules" {
  count             = var.create ? length(local.rules) : 0
  security_group_id = local.id
  type              = "ingress"
  cidr_blocks       = var.ingress_cidr_blocks
  ipv6_cidr_blocks  = var.ingress_ipv6_cidr_blocks
  from_port         = local.from[local.rules[count.index]]
  to_port           = local.to[local.rules[count.index]]
  protocol          = local.rules[count.index] == "all-all" ? "-1" : "tcp"
}

resource "aws_security_group_rule" "ingress_with_cidr_blocks" {
  count             = var.create ? length(local.with_cidr_blocks) : 0
  security_group_id = local.id
  type              = "ingress"
  cidr_blocks       = compact(split(",", lookup(local.with_cidr_blocks[count.index], "cidr_blocks", join(",", var.ingress_cidr_blocks))))
  from_port         = try(local.with_cidr_blocks[count.index].from_port, local.from[local.with_cidr_blocks[count.index].rule])
  to_port           = try(local.with_cidr_blocks[count.index].to_port, local.to[local.with_cidr_blocks[count.index].rule])
  protocol          = try(local.with_cidr_blocks[count.index].protocol, local.with_cidr_blocks[count.index].rule == "all-all" ? "-1" : "tcp", "tcp")
}

resource "aws_security_group_rule" "ingress_with_ipv6_cidr_blocks" {
  count             = var.create ? length(local.with_ipv6_cidr_blocks) : 0
  security_group_id = local.id
  type              = "ingress"
  ipv6_cidr_blocks  = compact(split(",", lookup(local.with_ipv6_cidr_blocks[count.index], "ipv6_cidr_blocks", join(",", var.ingress_ipv6_cidr_blocks))))
  from_port         = try(local.with_ipv6_cidr_blocks[count.index].from_port, local.from[local.with_ipv6_cidr_blocks[count.index].rule])
  to_port           = try(local.with_ipv6_cidr_blocks[count.index].to_port, local.to[local.with_ipv6_cidr_blocks[count.index].rule])
  protocol          = try(local.with_ipv6_cidr_blocks[count.index].protocol, local.with_ipv6_cidr_blocks[count.index].rule == "all-all" ? "-1" : "tcp", "tcp")
}

resource "aws_security_group_rule" "ingress_without_ranges" {
  count             = var.create ? length(local.without_ranges) : 0
  security_group_id = local.id
  type              = "ingress"
  from_port         = try(local.without_ranges[count.index].from_port, local.from[local.without_ranges[count.index].rule])
  to_port           = try(local.without_ranges[count.index].to_port, local.to[local.without_ranges[count.index].rule])
  protocol          = try(local.without_ranges[count.index].protocol, local.without_ranges[count.index].rule == "all-all" ? "-1" : "tcp", "tcp")
}

output "security_group_id" { value = local.id }
output "security_group_arn" { value = one(aws_security_group.this[*].arn) }
output "security_group_name" { value = one(aws_security_group.this[*].name) }
output "security_group_vpc_id" { value = var.vpc_id }
