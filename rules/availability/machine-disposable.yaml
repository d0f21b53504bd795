id: machine-disposable
title: Brokers can lose their machines or disks
impact: outage
severity: {production: medium, test: off, development: off}
for: related-service
when: related_service.role == "host"
check: availability.machines.disposable
references:
  - https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/preserving-volumes-on-termination.html
  - https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/spot-interruptions.html
why: >-
  When several brokers lose their machines at once, partitions go offline. If their disks are deleted
  too, the records are lost.
problems:
  spot-capacity:
    title: Brokers run on spot machines
    severity: {production: high, test: off, development: off}
    message: Spot capacity is requested for {related_service.name}.
    why: >-
      The cloud reclaims spot machines at short notice, often several together, so a partition can
      lose all replicas at once.
    fix:
      summary: Run the brokers on on-demand or reserved machines
      note: Replace one machine at a time, and wait each time until no partition is under-replicated.
  refresh-too-fast:
    title: Instance refresh replaces several brokers at once
    message: An instance refresh of {related_service.name} keeps only {value}% of the machines running.
    fix: Set min_healthy_percentage to 90, and attach each data volume to the replacement machine.
  replaced-on-user-data:
    title: Changing user data replaces all brokers at once
    message: user_data_replace_on_change is true for {related_service.name}.
    fix:
      summary: Remove user_data_replace_on_change
      note: Replace one machine at a time, and wait each time until no partition is under-replicated.
  disk-deleted:
    title: Data disk is deleted with its machine
    message: The data disk of {related_service.name} is deleted on termination.
    why: >-
      A replacement broker starts empty, and its partitions have one replica less until it has copied
      them all.
    fix:
      summary: Keep the volume on termination, and attach it to the replacement machine
      note: "Preview the change first: it can replace existing machines and delete their disks."
      platforms:
        terraform:
          summary: Set delete_on_termination to false, and attach the volume to the replacement machine
        cloudformation:
          summary: Set DeleteOnTermination to false, and attach the volume to the replacement machine
  autoscaled:
    title: Autoscaling terminates brokers
    message: "{related_service.name} scales the brokers in {value}."
    why: Scaling in terminates brokers that still hold replicas, and new brokers start without data.
    fix: Remove the scaling policy or schedule, and reassign a broker's partitions before removing it.
  replaced-on-new-image:
    title: New machine image replaces all brokers at once
    message: Terraform replaces {related_service.name} whenever the aws_ami lookup returns a new image.
    fix:
      summary: Ignore changes to ami
      code: |
        lifecycle {
          ignore_changes = [ami]
        }
      note: Replace one machine at a time, and wait each time until no partition is under-replicated.
  single-zone:
    title: All broker machines are in one zone
    message: The zone or subnet of {related_service.name} is {value}, the same for all brokers.
    why: An outage of that zone stops all brokers.
    fix:
      summary: Spread the machines over three zones, and set broker.rack to each machine's zone
      note: Replace one machine at a time, and wait each time until no partition is under-replicated.
ko:
  title: 브로커가 머신이나 디스크를 잃을 수 있습니다
  why: 여러 브로커가 동시에 머신을 잃으면 파티션이 오프라인이 됩니다. 디스크까지 삭제되면 레코드가 유실됩니다.
  problems:
    spot-capacity:
      title: 브로커가 스팟 머신에서 실행됩니다
      message: "{related_service.name}에서 스팟 용량을 요청합니다."
      why: 클라우드는 스팟 머신을 짧은 예고 후 여러 대씩 회수하므로 파티션의 모든 복제본이 한꺼번에 사라질 수 있습니다.
      fix:
        summary: 브로커를 온디맨드나 예약 머신에서 실행합니다
        note: 머신을 한 대씩 교체하고 매번 복제 부족 파티션이 없어질 때까지 기다립니다.
    refresh-too-fast:
      title: 인스턴스 새로 고침이 여러 브로커를 동시에 교체합니다
      message: "{related_service.name}의 인스턴스 새로 고침 중에는 머신의 {value}%만 유지됩니다."
      fix: min_healthy_percentage를 90으로 설정하고 교체된 머신에 데이터 볼륨을 연결합니다.
    replaced-on-user-data:
      title: 사용자 데이터를 바꾸면 모든 브로커가 동시에 교체됩니다
      message: "{related_service.name}의 user_data_replace_on_change가 true입니다."
      fix:
        summary: user_data_replace_on_change를 삭제합니다
        note: 머신을 한 대씩 교체하고 매번 복제 부족 파티션이 없어질 때까지 기다립니다.
    disk-deleted:
      title: 데이터 디스크가 머신과 함께 삭제됩니다
      message: "{related_service.name}의 데이터 디스크가 종료 시 삭제됩니다."
      why: 교체된 브로커는 빈 상태로 시작하며 모두 복사할 때까지 파티션의 복제본이 하나 부족합니다.
      fix:
        summary: 종료 시 볼륨을 유지하고 교체된 머신에 연결합니다
        note: 먼저 변경 내용을 미리 확인하십시오. 기존 머신이 교체되고 디스크가 삭제될 수 있습니다.
        platforms:
          terraform: delete_on_termination을 false로 설정하고 교체된 머신에 볼륨을 연결합니다
          cloudformation: DeleteOnTermination을 false로 설정하고 교체된 머신에 볼륨을 연결합니다
    autoscaled:
      title: 자동 조정이 브로커를 종료합니다
      message: "{related_service.name} 리소스가 {value}의 브로커 수를 조정합니다."
      why: 축소할 때 복제본을 가진 브로커가 종료되며 새 브로커는 데이터 없이 시작합니다.
      fix: 조정 정책이나 일정을 삭제하고 브로커를 제거하기 전에 파티션을 재할당합니다.
    replaced-on-new-image:
      title: 새 머신 이미지가 나오면 모든 브로커가 동시에 교체됩니다
      message: aws_ami 조회 결과가 새 이미지로 바뀔 때마다 Terraform이 {related_service.name} 머신을 교체합니다.
      fix:
        summary: ami 변경을 무시합니다
        note: 머신을 한 대씩 교체하고 매번 복제 부족 파티션이 없어질 때까지 기다립니다.
    single-zone:
      title: 모든 브로커 머신이 한 영역에 있습니다
      message: "{related_service.name}의 영역 또는 서브넷({value})이 모든 브로커에서 같습니다."
      why: 그 영역에 장애가 나면 모든 브로커가 멈춥니다.
      fix:
        summary: 머신을 세 영역에 분산하고 broker.rack을 각 머신의 영역으로 설정합니다
        note: 머신을 한 대씩 교체하고 매번 복제 부족 파티션이 없어질 때까지 기다립니다.
examples:
  - bad: main.tf
    name: a volume with the life of its machine
    text: |
      resource "aws_launch_template" "kafka" {
        name          = "kafka"
        instance_type = "m7g.xlarge"
        block_device_mappings {
          device_name = "/dev/sdf"
          ebs {
            volume_size           = 2000
            # finding: disk-deleted
            delete_on_termination = true
          }
        }
      }
  - bad: main.tf
    name: machines that AWS may take back
    text: |
      resource "aws_instance" "kafka_broker" {
        count         = 3
        instance_type = "m7g.xlarge"
        instance_market_options {
          # finding: spot-capacity
          market_type = "spot"
        }
      }
  - bad: main.tf
    name: the machines of a Kubernetes cluster with a chart of Kafka
    text: |
      resource "aws_eks_node_group" "workers" {
        cluster_name  = "main"
        # finding: spot-capacity
        capacity_type = "SPOT"
      }
      resource "helm_release" "kafka" {
        name  = "kafka"
        chart = "kafka"
      }
  - bad: main.tf
    name: a group that grows and shrinks, and loses half of its machines at an update
    text: |
      resource "aws_autoscaling_group" "kafka" {
        min_size = 3
        max_size = 9
        instance_refresh {
          strategy = "Rolling"
          preferences {
            # finding: refresh-too-fast
            min_healthy_percentage = 40
          }
        }
      }
      resource "aws_autoscaling_schedule" "night" {
        scheduled_action_name  = "night"
        # finding: autoscaled
        autoscaling_group_name = aws_autoscaling_group.kafka.name
        desired_capacity       = 3
      }
  - bad: main.tf
    name: the newest image
    text: |
      data "aws_ami" "ubuntu" {
        most_recent = true
        owners      = ["099720109477"]
      }
      resource "aws_instance" "kafka" {
        count         = 3
        # finding: replaced-on-new-image
        ami           = data.aws_ami.ubuntu.id
        instance_type = "m7g.xlarge"
      }
  - bad: main.tf
    name: one zone for all
    text: |
      resource "aws_instance" "kafka" {
        count             = 3
        # finding: single-zone
        availability_zone = "eu-west-1a"
      }
  - bad: template.yaml
    name: a disk of CloudFormation that ends with its machine
    text: |
      AWSTemplateFormatVersion: "2010-09-09"
      Resources:
        KafkaBroker:
          Type: AWS::EC2::Instance
          Properties:
            InstanceType: m7g.xlarge
            BlockDeviceMappings:
              - DeviceName: /dev/sdf
                # finding: disk-deleted
                Ebs: {VolumeSize: 2000, DeleteOnTermination: true}
  - bad: main.tf
    name: a change of the start script replaces all machines
    text: |
      resource "aws_instance" "kafka" {
        count                       = 3
        # finding: replaced-on-user-data
        user_data_replace_on_change = true
      }
  - good: main.tf
    name: a volume that stays
    text: |
      resource "aws_instance" "kafka" {
        instance_type = "m7g.xlarge"
        ami           = data.aws_ami.ubuntu.id
        lifecycle {
          ignore_changes = [ami]
        }
        ebs_block_device {
          device_name           = "/dev/sdf"
          delete_on_termination = false
        }
      }
      resource "aws_autoscaling_group" "kafka" {
        instance_refresh {
          strategy = "Rolling"
          preferences { min_healthy_percentage = 90 }
        }
      }
