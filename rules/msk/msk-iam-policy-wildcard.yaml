id: msk-iam-policy-wildcard
title: Policy uses wildcard actions, resources or principals
impact: exposure
severity: {production: high, test: medium, development: off}
for: grant
when: grant.kind != "role-binding"
check: msk.wildcards
guide: "6"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/iam-access-control.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/aws-access-mult-vpc.html
why: >-
  A compromised client with this policy may be able to read or write other services' records, delete
  topics or change settings.
problems:
  broad-access:
    title: IAM policy grants broad access to MSK
    message: '{grant.name:Policy|Policies} {grant.name} {allows|allow} {actions} on "{resources}".'
    fix: &narrow
      summary: List only the actions, topics and groups that the client needs
      note: >-
        A consumer needs kafka-cluster:Connect, DescribeTopic, ReadData, DescribeGroup and AlterGroup.
        A producer needs Connect, DescribeTopic, WriteData and, if it is idempotent, WriteDataIdempotently.
  broad-in-cluster:
    title: IAM policy grants broad access within a cluster
    severity: {production: medium, test: low, development: off}
    pedantic: true
    message: '{grant.name:Policy|Policies} {grant.name} {allows|allow} {actions} on "{resources}".'
    fix: *narrow
  any-principal:
    title: Cluster policy admits any AWS account
    message: >-
      {grant.name:Policy|Policies} {grant.name} {allows|allow} the principal "*" without a condition
      on the caller.
    why: Any AWS account that knows the cluster's ARN gets the actions of this statement.
    fix: List the accounts or roles that need access, or add a condition on `aws:PrincipalOrgID`.
ko:
  title: 정책이 작업, 리소스 또는 주체에 와일드카드를 사용합니다
  why: 이 정책을 가진 클라이언트가 침해되면 다른 서비스의 레코드를 읽고 쓰거나 토픽을 삭제하고 설정을 바꿀 수 있습니다.
  problems:
    broad-access:
      title: IAM 정책이 MSK에 광범위한 접근을 허용합니다
      message: 정책({grant.name})이 "{resources}"에 {actions} 작업을 허용합니다.
      fix: &ko-narrow
        summary: 클라이언트에 필요한 작업, 토픽, 그룹만 지정합니다
        note: >-
          컨슈머에는 kafka-cluster:Connect, DescribeTopic, ReadData, DescribeGroup, AlterGroup이 필요합니다.
          프로듀서에는 Connect, DescribeTopic, WriteData가 필요하며 멱등 프로듀서에는 WriteDataIdempotently도 필요합니다.
    broad-in-cluster:
      title: IAM 정책이 클러스터 안에서 광범위한 접근을 허용합니다
      message: 정책({grant.name})이 "{resources}"에 {actions} 작업을 허용합니다.
      fix: *ko-narrow
    any-principal:
      title: 클러스터 정책이 모든 AWS 계정을 허용합니다
      message: 정책({grant.name})이 호출자 조건 없이 주체 "*"를 허용합니다.
      why: 클러스터 ARN을 아는 모든 AWS 계정이 이 정책 문의 작업을 수행할 수 있습니다.
      fix: 접근이 필요한 계정이나 역할을 지정하거나 `aws:PrincipalOrgID` 조건을 추가합니다.
examples:
  - bad: main.tf
    text: |
      resource "aws_iam_policy" "app" {
        name = "app"
        policy = jsonencode({
          Version = "2012-10-17"
          Statement = [{
            Effect   = "Allow"
            # finding: broad-access
            Action   = "kafka-cluster:*"
            Resource = "*"
          }]
        })
      }
  - bad: main.tf
    name: in a separate policy document
    text: |
      data "aws_iam_policy_document" "app" {
        statement {
          # finding: broad-access
          actions   = ["kafka-cluster:WriteData", "kafka-cluster:Connect"]
          resources = ["*"]
        }
      }
      resource "aws_iam_policy" "app" {
        name   = "app"
        policy = data.aws_iam_policy_document.app.json
      }
  - bad: main.tf
    name: a cluster policy for every account
    text: |
      resource "aws_msk_cluster_policy" "orders" {
        cluster_arn = "arn:aws:kafka:eu-central-1:123456789012:cluster/orders/a-1"
        policy = jsonencode({
          Statement = [{
            Effect    = "Allow"
            # finding: any-principal
            Principal = "*"
            Action    = "kafka:CreateVpcConnection"
          }]
        })
      }
  - good: main.tf
    name: actions of the MSK control plane need the resource *
    text: |
      resource "aws_iam_policy" "app" {
        name = "app"
        policy = jsonencode({
          Version = "2012-10-17"
          Statement = [
            {
              Effect   = "Allow"
              Action   = ["kafka:ListClusters", "kafka:DescribeCluster"]
              Resource = "*"
            },
            {
              Effect   = "Allow"
              Action   = ["kafka-cluster:Connect"]
              Resource = "arn:aws:kafka:eu-central-1:123456789012:cluster/orders/*"
            },
            {
              Effect   = "Allow"
              Action   = ["kafka-cluster:WriteData"]
              Resource = "arn:aws:kafka:eu-central-1:123456789012:topic/orders/*/orders-*"
            },
          ]
        })
      }
  - bad: main.tf
    name: all topics of one cluster, in any AWS partition
    text: |
      resource "aws_iam_policy" "app" {
        policy = jsonencode({
          Statement = [{
            Effect   = "Allow"
            # finding: broad-in-cluster
            Action   = "kafka-cluster:WriteData"
            Resource = "arn:*:kafka:eu-central-1:123456789012:topic/orders/*/*"
          }]
        })
      }
