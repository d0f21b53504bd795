id: resource-replaced
title: Change replaces a resource that holds data
impact: data-loss
severity: {production: critical, test: medium, development: "off"}
for: transition
check: changes.resources.replacement
effect: deletes-data
references:
  - https://developer.hashicorp.com/terraform/language/modules/develop/refactoring
  - https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/2340
why: The provisioning tool deletes the resource with all its records and creates an empty one.
subject: "{kind} {item}"
outcome: deletes and recreates {kind + ' ' + item}
fix:
  summary: >-
    Revert the change. To migrate, add a second resource with another name, copy the data and move
    the clients first.
  short: Revert the change, or first move the data and clients to a second resource
problems:
  address:
    title: New resource address deletes the data
    message: The resource of {kind + ' ' + item} changes from {before} to {after}.
    fix:
      summary: Keep the address `{before}`
      platforms:
        terraform:
          summary: Add a `moved` block from `{before}` to `{after}`
          code: |
            moved {
              from = {before}
              to   = {after}
            }
        pulumi:
          summary: Add the former name of the resource to its `aliases` option
        cloudformation:
          summary: Keep the logical ID `{before}`, or rename it with a stack refactoring first
  recreated:
    title: Another resource recreates the topic
    message: Topic {item} is deleted with its resource {before}, although another resource declares it.
    fix: &keep-resource Keep the resource `{before}`, or move it in the state before applying the change.
  dependency-address:
    title: New address of a dependency replaces the cluster
    possible: is_possible
    message: Changing the address {before} to {after} replaces cluster {item}.
    fix: &move
      summary: Keep the address `{before}`
      platforms:
        terraform:
          summary:
            - when: size(moves) > 1
              text: Add `moved` blocks from `{before}` to `{after}`
            - Add a `moved` block from `{before}` to `{after}`
          code: |
            {join(moves.map(move, 'moved {\n  from = ' + move[0] + '\n  to   = ' + move[1] + '\n}'), '\n')}
        pulumi:
          summary: Add the former name `{before}` to the `aliases` option of `{after}`
        cloudformation:
          summary: Keep the logical ID `{before}`, or rename it with a stack refactoring first
  dependency-address-refused:
    title: New address of a dependency fails the deployment
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: refused
    message: Changing the address {before} to {after} requires replacing cluster {item}, which the provisioning tool rejects.
    why: The deployment fails, which also blocks later changes to the stack.
    outcome: fails to replace {kind + ' ' + item}
    fix: *move
  argument:
    title: Changed argument replaces a cluster or topic
    message: The change to {arguments} replaces {kind + ' ' + item}.
  may-replace:
    title: Changed argument can replace a cluster or topic
    possible: "true"
    message: The change to {located_arguments} can replace {kind + ' ' + item}, depending on the resulting value.
    outcome: can replace {kind + ' ' + item} by changing {located_arguments}
    fix: &check-plan Run `{command}`, and check that it replaces nothing.
  may-be-refused:
    title: Changed argument can replace a protected resource
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: refused
    possible: "true"
    message: The change to {located_arguments} can require replacing {address}, which is protected from deletion.
    why: The deployment fails, which also blocks later changes to the stack.
    outcome: fails to replace {kind + ' ' + item} if the value of {located_arguments} changes
    fix: *check-plan
  argument-unchecked:
    title: Changed argument is not checked
    severity: {production: low, test: low, development: low}
    effect: unchecked
    message: "Review this: kafkalint cannot tell what changing {arguments} does (run {command})."
    why: The provisioning tool may replace or stop a resource that the cluster needs.
    outcome: "review this: kafkalint cannot tell what changing {arguments} does (run {command})"
    fix: *check-plan
  branch-unchecked:
    title: Edit applies only with other variables
    severity: {production: low, test: low, development: low}
    effect: unchecked
    message: The change edits a value of {arguments} that the checked variables do not select.
    why: A deployment whose variables are set elsewhere, such as production, may select it.
    outcome: "review this: it changes {arguments} only for variables that were not checked"
    fix: Run `{command}` for each environment, or pass its variables with `--var-file`.
  planned:
    message: The plan replaces {address}.
  retained:
    title: Empty resource replaces a retained one
    possible: "true"
    message: The stack retains {address}, but replaces it with an empty {kind}.
    why: Clients that follow the stack's outputs no longer see the existing records.
    outcome: leaves the data in the former {kind + ' ' + item}
  protected:
    title: Change would replace a protected resource
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: refused
    message: The change requires replacing {address}, which is protected from deletion.
    why: The deployment fails, which also blocks later changes to the stack.
    outcome: fails to replace {kind + ' ' + item}
  name-taken:
    title: Replacement has the name of the existing resource
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: refused
    message: The replacement of {address} is created while {kind + ' ' + item} still exists.
    why: The deployment fails because the name is in use. With another name, it would replace the resource with an empty one.
    outcome: fails to replace {kind + ' ' + item}
  acl-address:
    title: New resource address recreates an ACL
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: stops-clients
    possible: "true"
    message: The resource of an ACL changes from {before} to {after}.
    why: Both resources are the same ACL in Kafka. If the deletion runs last, the ACL is gone.
    subject: ACL {item}
    outcome: recreates ACL {item}
    fix:
      summary: Keep the address `{before}`
      platforms:
        terraform:
          summary: Add a `moved` block from `{before}` to `{after}`
          code: |
            moved {
              from = {before}
              to   = {after}
            }
        pulumi:
          summary: Add the former name of the resource to its `aliases` option
        cloudformation:
          summary: Keep the logical ID `{before}`, or rename it with a stack refactoring first
  acl-recreated:
    title: Another resource recreates an ACL
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: stops-clients
    possible: "true"
    message: An ACL is deleted with its resource {before}, although another resource declares it.
    why: Both resources are the same ACL in Kafka. If the deletion runs last, the ACL is gone.
    subject: ACL {item}
    outcome: recreates ACL {item}
    fix: *keep-resource
  state-shared:
    title: Another environment gets the state of production
    possible: "true"
    message: "{path} is not for production, but now uses the Terraform state of {transition.title}."
    why: Applying it changes or deletes the resources of production to match its own files.
    subject: "{transition.title}"
    outcome: gives {path} the state of production
    fix: Give {path} its own state in the backend configuration.
  namespace-shared:
    title: Another environment gets the namespace of production
    possible: "true"
    message: "{path} is not for production, but now uses the namespace and name of {transition.title}."
    why: In the same Kubernetes cluster, applying it overwrites the resources of production.
    subject: "{transition.title}"
    outcome: gives {path} the namespace and name of production
    fix: Give {path} its own namespace, unless it is applied to another Kubernetes cluster.
  address-shared:
    title: Another environment gets the address of production
    possible: "true"
    message: "{path} is not for production, but now manages topics or ACLs in {transition.title}."
    why: Applying it changes or deletes the topics and ACLs of production that have the same names.
    subject: "{transition.title}"
    outcome: gives {path} the address of production
    fix: Use the address or ID of its own cluster in {path}.
  host-shared:
    title: Another environment gets a host of production
    possible: "true"
    message: "{path} is not for production, but now lists a host of {transition.title}."
    why: Running the playbook with this inventory overwrites the configuration of a production node.
    subject: "{transition.title}"
    outcome: gives {path} a host of production
    fix: Remove the production host from {path}.
ko:
  title: 데이터가 있는 리소스가 교체됩니다
  why: 프로비저닝 도구가 리소스와 모든 레코드를 삭제하고 빈 리소스를 만듭니다.
  outcome: "{kind + ' ' + item} 삭제 후 재생성"
  fix:
    summary: 변경을 되돌립니다. 이전하려면 먼저 다른 이름의 리소스를 추가하고 데이터를 복사한 뒤 클라이언트를 옮깁니다.
    short: 변경을 되돌리거나, 먼저 데이터와 클라이언트를 두 번째 리소스로 옮깁니다
  problems:
    address:
      title: 리소스 주소 변경으로 데이터가 삭제됩니다
      message: "{kind + ' ' + item}의 리소스가 기존 주소({before})에서 새 주소({after})로 바뀝니다."
      fix:
        summary: 기존 주소(`{before}`)를 유지합니다
        platforms:
          terraform:
            summary: 기존 주소(`{before}`)에서 새 주소(`{after}`)로의 `moved` 블록을 추가합니다
          pulumi:
            summary: 리소스의 이전 이름을 `aliases` 옵션에 추가합니다
          cloudformation:
            summary: 논리적 ID(`{before}`)를 유지하거나 먼저 스택 리팩터링으로 이름을 바꿉니다
    recreated:
      title: 다른 리소스가 토픽을 다시 만듭니다
      message: 다른 리소스가 선언하더라도 {item} 토픽은 {before} 리소스와 함께 삭제됩니다.
      fix: &keep-resource-ko "`{before}` 리소스를 유지하거나, 변경을 적용하기 전에 상태에서 옮깁니다."
    dependency-address:
      title: 참조하는 리소스의 주소 변경으로 클러스터가 교체됩니다
      message: 기존 주소({before})가 새 주소({after})로 바뀌어 {item} 클러스터가 교체됩니다.
      fix: &move-ko
        summary: 기존 주소(`{before}`)를 유지합니다
        platforms:
          terraform:
            summary:
              - 기존 주소(`{before}`)에서 새 주소(`{after}`)로의 `moved` 블록을 각각 추가합니다
              - 기존 주소(`{before}`)에서 새 주소(`{after}`)로의 `moved` 블록을 추가합니다
          pulumi:
            summary: 이전 이름(`{before}`)을 `{after}` 리소스의 `aliases` 옵션에 추가합니다
          cloudformation:
            summary: 논리적 ID(`{before}`)를 유지하거나 먼저 스택 리팩터링으로 이름을 바꿉니다
    dependency-address-refused:
      title: 참조하는 리소스의 주소 변경으로 배포가 실패합니다
      message: 기존 주소({before})가 새 주소({after})로 바뀌어 {item} 클러스터를 교체해야 하지만 프로비저닝 도구가 이를 거부합니다.
      why: 배포가 실패하고 스택의 이후 변경도 막힙니다.
      outcome: "{kind + ' ' + item} 교체 실패"
      fix: *move-ko
    argument:
      title: 인수 변경으로 클러스터나 토픽이 교체됩니다
      message: "{arguments} 변경으로 {kind + ' ' + item} 리소스가 교체됩니다."
    may-replace:
      title: 인수 변경으로 클러스터나 토픽이 교체될 수 있습니다
      message: "{located_arguments} 변경의 결과 값에 따라 {kind + ' ' + item} 리소스가 교체될 수 있습니다."
      outcome: "{located_arguments} 변경으로 {kind + ' ' + item} 교체 가능"
      fix: &check-plan-ko "`{command}` 명령을 실행하여 교체되는 리소스가 없는지 확인합니다."
    may-be-refused:
      title: 인수 변경으로 보호된 리소스의 교체가 필요할 수 있습니다
      message: "{located_arguments} 변경으로 삭제가 방지된 {address} 리소스를 교체해야 할 수 있습니다."
      why: 배포가 실패하고 스택의 이후 변경도 막힙니다.
      outcome: "{located_arguments} 값이 바뀌면 {kind + ' ' + item} 교체 실패"
      fix: *check-plan-ko
    argument-unchecked:
      title: 변경된 인수를 검사하지 못했습니다
      message: "검토가 필요합니다. kafkalint는 {arguments} 변경의 영향을 알 수 없습니다({command} 실행 필요)."
      why: 프로비저닝 도구가 클러스터에 필요한 리소스를 교체하거나 중지할 수 있습니다.
      outcome: "검토 필요: {arguments} 변경의 영향을 알 수 없음({command} 실행 필요)"
      fix: *check-plan-ko
    branch-unchecked:
      title: 다른 변수에서만 적용되는 수정입니다
      message: 검사한 변수로는 선택되지 않는 {arguments} 값을 수정합니다.
      why: 프로덕션처럼 변수를 다른 곳에서 설정하는 배포가 이 값을 선택할 수 있습니다.
      outcome: "검토 필요: 검사하지 않은 변수에서만 {arguments} 변경"
      fix: 환경마다 `{command}` 명령을 실행하거나 `--var-file`로 해당 변수를 전달합니다.
    planned:
      message: 플랜이 {address} 리소스를 교체합니다.
    retained:
      title: 빈 리소스가 보존된 리소스를 대체합니다
      message: 스택이 {address} 리소스를 보존하지만 빈 {kind} 리소스로 대체합니다.
      why: 스택 출력을 사용하는 클라이언트는 기존 레코드를 볼 수 없습니다.
      outcome: 이전 {kind + ' ' + item}에 데이터가 남음
    protected:
      title: 보호된 리소스의 교체가 필요합니다
      message: 삭제가 방지된 {address} 리소스를 교체해야 하는 변경입니다.
      why: 배포가 실패하고 스택의 이후 변경도 막힙니다.
      outcome: "{kind + ' ' + item} 교체 실패"
    name-taken:
      title: 대체 리소스의 이름이 기존 리소스와 같습니다
      message: "{kind + ' ' + item} 리소스가 있는 상태에서 {address}의 대체 리소스를 만듭니다."
      why: 이름이 이미 사용 중이어서 배포가 실패합니다. 이름을 바꾸면 빈 리소스로 교체됩니다.
      outcome: "{kind + ' ' + item} 교체 실패"
    acl-address:
      title: 리소스 주소 변경으로 ACL이 다시 만들어집니다
      message: ACL 리소스가 기존 주소({before})에서 새 주소({after})로 바뀝니다.
      why: Kafka에서 두 리소스는 같은 ACL입니다. 삭제가 나중에 실행되면 ACL이 사라집니다.
      outcome: ACL {item} 재생성
      fix:
        summary: 기존 주소(`{before}`)를 유지합니다
        platforms:
          terraform:
            summary: 기존 주소(`{before}`)에서 새 주소(`{after}`)로의 `moved` 블록을 추가합니다
          pulumi:
            summary: 리소스의 이전 이름을 `aliases` 옵션에 추가합니다
          cloudformation:
            summary: 논리적 ID(`{before}`)를 유지하거나 먼저 스택 리팩터링으로 이름을 바꿉니다
    acl-recreated:
      title: 다른 리소스가 ACL을 다시 만듭니다
      message: 다른 리소스가 선언하더라도 ACL은 {before} 리소스와 함께 삭제됩니다.
      why: Kafka에서 두 리소스는 같은 ACL입니다. 삭제가 나중에 실행되면 ACL이 사라집니다.
      outcome: ACL {item} 재생성
      fix: *keep-resource-ko
    state-shared:
      title: 다른 환경이 프로덕션의 상태를 사용합니다
      message: "프로덕션용이 아닌 {path}에서 {transition.title}의 Terraform 상태를 사용하게 됩니다."
      why: 적용하면 프로덕션의 리소스가 이 배포의 파일에 맞게 변경되거나 삭제됩니다.
      outcome: "{path}에서 프로덕션의 상태 사용"
      fix: 백엔드 설정에서 {path}에 별도의 상태를 지정합니다.
    namespace-shared:
      title: 다른 환경이 프로덕션의 네임스페이스를 사용합니다
      message: "프로덕션용이 아닌 {path}에서 {transition.title}의 네임스페이스와 이름을 사용하게 됩니다."
      why: 같은 Kubernetes 클러스터에 적용하면 프로덕션의 리소스를 덮어씁니다.
      outcome: "{path}에서 프로덕션의 네임스페이스와 이름 사용"
      fix: 다른 Kubernetes 클러스터에 적용하는 경우가 아니라면 {path}에 별도의 네임스페이스를 지정합니다.
    address-shared:
      title: 다른 환경이 프로덕션의 주소를 사용합니다
      message: "프로덕션용이 아닌 {path}에서 {transition.title}의 토픽이나 ACL을 관리하게 됩니다."
      why: 적용하면 이름이 같은 프로덕션의 토픽과 ACL이 변경되거나 삭제됩니다.
      outcome: "{path}에서 프로덕션의 주소 사용"
      fix: "{path}에 해당 환경 클러스터의 주소나 ID를 지정합니다."
    host-shared:
      title: 다른 환경이 프로덕션의 호스트를 사용합니다
      message: "프로덕션용이 아닌 {path}에 {transition.title}의 호스트가 추가됩니다."
      why: 이 인벤토리로 플레이북을 실행하면 프로덕션 노드의 설정을 덮어씁니다.
      outcome: "{path}에서 프로덕션의 호스트 사용"
      fix: "{path}에서 프로덕션 호스트를 제거합니다."
examples:
  - bad: main.tf
    name: a name that becomes an unresolved expression
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          # finding: may-replace
          cluster_name = var.name
        }
  - bad: main.tf
    name: an unresolved name of a protected cluster
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          # finding: may-be-refused
          cluster_name = var.name
          lifecycle { prevent_destroy = true }
        }
  - bad: main.tf
    name: a renamed resource
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
        }
      main.tf: |
        # finding: address
        resource "aws_msk_cluster" "main" {
          cluster_name = "orders"
        }
  - bad: main.tf
    name: a renamed block loses its protection
    files:
      before/main.tf: |
        resource "kafka_topic" "a" {
          name = "orders"
          lifecycle { prevent_destroy = true }
        }
      main.tf: |
        # finding: address
        resource "kafka_topic" "b" {
          name = "orders"
          lifecycle { prevent_destroy = true }
        }
  - bad: main.tf
    name: the address of another topic
    files:
      before/main.tf: |
        resource "kafka_topic" "a" { name = "orders" }
        resource "kafka_topic" "b" { name = "audit" }
      main.tf: |
        # finding: recreated
        resource "kafka_topic" "a" { name = "audit" }
  - bad: main.tf
    name: an ACL whose former resource moves elsewhere
    files:
      before/main.tf: |
        resource "kafka_acl" "a" {
          acl_principal       = "User:shop"
          acl_permission_type = "Allow"
        }
      main.tf: |
        # finding: acl-recreated
        resource "kafka_acl" "b" {
          acl_principal       = "User:shop"
          acl_permission_type = "Allow"
        }
        moved {
          from = kafka_acl.a
          to   = kafka_acl.c
        }
  - bad: main.tf
    name: a renamed key
    files:
      before/main.tf: |
        resource "aws_kms_key" "old" {}
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          encryption_info { encryption_at_rest_kms_key_arn = aws_kms_key.old.arn }
        }
      main.tf: |
        resource "aws_kms_key" "orders" {}
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          # finding: dependency-address
          encryption_info { encryption_at_rest_kms_key_arn = aws_kms_key.orders.arn }
        }
  - bad: template.yaml
    name: another logical ID of a key
    files:
      before/template.yaml: |
        Resources:
          Old: {Type: "AWS::KMS::Key"}
          Orders:
            Type: AWS::MSK::Cluster
            Properties:
              ClusterName: orders
              EncryptionInfo: {EncryptionAtRest: {DataVolumeKMSKeyId: !Ref Old}}
      template.yaml: |
        Resources:
          Key: {Type: "AWS::KMS::Key"}
          Orders:
            Type: AWS::MSK::Cluster
            Properties:
              ClusterName: orders
              # finding: dependency-address-refused
              EncryptionInfo: {EncryptionAtRest: {DataVolumeKMSKeyId: !Ref Key}}
  - good: main.tf
    name: a moved cluster
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
        }
      main.tf: |
        resource "aws_msk_cluster" "main" {
          cluster_name = "orders"
        }
        moved {
          from = aws_msk_cluster.orders
          to   = aws_msk_cluster.main
        }
  - good: main.tf
    name: a chain of moves into for_each
    files:
      before/main.tf: |
        resource "kafka_topic" "a" {
          name = "orders"
        }
      main.tf: |
        resource "kafka_topic" "c" {
          name = "orders"
          for_each = toset(["orders"])
        }
        moved {
          from = kafka_topic.b
          to   = kafka_topic.c["orders"]
        }
        moved {
          from = kafka_topic.a
          to   = kafka_topic.b
        }
  - good: main.tf
    name: count is added
    files:
      before/main.tf: |
        resource "kafka_topic" "a" {
          name = "orders"
        }
      main.tf: |
        resource "kafka_topic" "a" {
          name = "orders"
          count = 1
        }
  - good: main.tf
    name: released and imported
    files:
      before/main.tf: |
        resource "kafka_topic" "a" {
          name = "orders"
        }
      main.tf: |
        resource "kafka_topic" "b" {
          name = "orders"
        }
        removed {
          from = kafka_topic.a
          lifecycle { destroy = false }
        }
        import {
          to = kafka_topic.b
          id = "orders"
        }
  - bad: main.tf
    name: a lower version
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          kafka_version = "3.9.x"
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          # finding: argument
          kafka_version = "3.8.x"
        }
  - bad: main.tf
    name: one more security group
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          broker_node_group_info { security_groups = [var.group] }
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          # finding: argument
          broker_node_group_info { security_groups = [var.group, "sg-1"] }
        }
  - good: main.tf
    name: reordered security groups
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          broker_node_group_info { security_groups = ["sg-1", "sg-2"] }
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          broker_node_group_info { security_groups = ["sg-2", "sg-1"] }
        }
  - good: main.tf
    name: an ignored argument
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          broker_node_group_info { security_groups = ["sg-1"] }
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          broker_node_group_info { security_groups = ["sg-2"] }
          lifecycle { ignore_changes = [broker_node_group_info[0].security_groups] }
        }
  - bad: main.tf
    name: prevent_destroy
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          kafka_version = "3.9.x"
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          # finding: protected
          kafka_version = "3.8.x"
          lifecycle { prevent_destroy = true }
        }
  - bad: main.tf
    name: a renamed ACL resource
    files:
      before/main.tf: |
        resource "kafka_acl" "a" {
          resource_name       = "orders"
          resource_type       = "Topic"
          acl_principal       = "User:shop"
          acl_operation       = "Write"
          acl_permission_type = "Allow"
        }
      main.tf: |
        # finding: acl-address
        resource "kafka_acl" "b" {
          resource_name       = "orders"
          resource_type       = "Topic"
          acl_principal       = "User:shop"
          acl_operation       = "Write"
          acl_permission_type = "Allow"
        }
  - bad: template.yaml
    name: another logical ID
    files:
      before/template.yaml: |
        Resources:
          Orders:
            Type: AWS::MSK::Cluster
            UpdateReplacePolicy: Retain
            Properties:
              ClusterName: orders
      template.yaml: |
        Resources:
          # finding: name-taken
          Main:
            Type: AWS::MSK::Cluster
            UpdateReplacePolicy: Retain
            Properties:
              ClusterName: orders
  - bad: template.yaml
    name: another name for a retained cluster
    files:
      before/template.yaml: |
        Resources:
          Orders:
            Type: AWS::MSK::Cluster
            UpdateReplacePolicy: Retain
            Properties:
              ClusterName: orders
      template.yaml: |
        Resources:
          Orders:
            Type: AWS::MSK::Cluster
            UpdateReplacePolicy: Retain
            Properties:
              # finding: retained
              ClusterName: shop
  - good: Pulumi.yaml
    name: a Pulumi alias
    files:
      before/Pulumi.yaml: |
        name: shop
        runtime: yaml
        resources:
          orders:
            type: aws:msk:Cluster
            properties: {clusterName: orders}
      Pulumi.yaml: |
        name: shop
        runtime: yaml
        resources:
          main:
            type: aws:msk:Cluster
            properties: {clusterName: orders}
            options: {aliases: [{name: orders}]}
  - bad: plan.json
    name: a plan that replaces a topic
    files:
      plan.json: |
        {"format_version": "1.2",
         "planned_values": {"root_module": {"resources": [{
           "address": "kafka_topic.orders", "mode": "managed", "type": "kafka_topic", "name": "orders",
           // finding: planned
           "values": {"name": "orders"}}]}},
         "resource_changes": [{
           "address": "kafka_topic.orders", "mode": "managed", "type": "kafka_topic", "name": "orders",
           "change": {"actions": ["delete", "create"], "before": {"name": "orders"}}}]}
  - bad: main.tf
    name: from several zones to one
    files:
      before/main.tf: |
        resource "confluent_kafka_cluster" "orders" {
          availability = "MULTI_ZONE"
        }
      main.tf: |
        resource "confluent_kafka_cluster" "orders" {
          # finding: argument
          availability = "SINGLE_ZONE"
        }
  - bad: main.tf
    name: an argument that the table lacks
    files:
      before/main.tf: |
        resource "aws_instance" "kafka" {
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
      main.tf: |
        resource "aws_instance" "kafka" {
          # finding: argument-unchecked
          tenancy = "dedicated"
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
  - bad: main.tf
    name: the branch of another environment
    files:
      before/main.tf: |
        variable "size" { default = "small" }
        resource "confluent_kafka_cluster" "orders" {
          availability = var.size == "large" ? "MULTI_ZONE" : "LOW"
        }
      main.tf: |
        variable "size" { default = "small" }
        resource "confluent_kafka_cluster" "orders" {
          # finding: branch-unchecked
          availability = var.size == "large" ? "SINGLE_ZONE" : "LOW"
        }
  - bad: main.tf
    name: staging with the state and the address of production
    environment: auto
    files:
      before/prod/main.tf: |
        terraform {
          backend "gcs" {
            bucket = "shop"
            prefix = "prod"
          }
        }
        provider "kafka" { bootstrap_servers = ["kafka.example.com:9093"] }
        resource "kafka_topic" "carts" { name = "carts" }
      staging/main.tf: |
        terraform {
          backend "gcs" {
            bucket = "shop"
            # finding: state-shared
            prefix = "prod"
          }
        }
        # finding: address-shared
        provider "kafka" { bootstrap_servers = ["kafka.example.com:9093"] }
        resource "kafka_topic" "carts" { name = "carts" }
  - bad: kafka.yaml
    name: staging in the namespace of production
    environment: auto
    files:
      before/prod/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: orders, namespace: shop}
        spec: {kafka: {listeners: [{name: tls, port: 9093, type: internal, tls: true}]}}
      staging/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        # finding: namespace-shared
        metadata: {name: orders, namespace: shop}
        spec: {kafka: {listeners: [{name: tls, port: 9093, type: internal, tls: true}]}}
  - bad: hosts.ini
    name: staging on a host of production
    environment: auto
    files:
      before/prod/hosts.ini: |
        [kafka_broker]
        kafka-1.example.com
      staging/hosts.ini: |
        [kafka_broker]
        # finding: host-shared
        kafka-1.example.com
