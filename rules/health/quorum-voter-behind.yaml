id: quorum-voter-behind
title: A voter does not keep up with the quorum
impact: broken
severity: {production: high, test: medium, development: low}
for: voter
check: health.voter_state
guide: "4"
references:
  - https://kafka.apache.org/documentation/#kraft
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-836%3A+Expose+replication+information+of+the+cluster+metadata
peers: [conduktor/KRAFT-004]
why: |
  A voter that is down or far behind does not protect the quorum. If a quorum of three then loses
  another voter, it has no majority: it cannot elect leaders or change topics and ACLs.
fix:
  summary: Start the controller, or check its log for connection errors if it is running
  command: kafka-metadata-quorum.sh describe --replication
  note: >-
    Replace a controller that is permanently lost. In a dynamic quorum, remove its voter with
    `kafka-metadata-quorum.sh remove-controller` before you add one with the same node ID.
problems:
  disk-replaced:
    title: Controller with a new disk is no longer a voter
    message: >-
      {voter.name:Controller|Controllers} {voter.name} {has|have} a new disk, but the quorum still
      counts the old one as {its|their} voter.
    why: >-
      In a dynamic quorum, a voter is a node ID and a directory ID. With a new directory, the node
      is only an observer. If a quorum of three then loses another voter, it has no majority.
    fix:
      summary: Remove the voter with the old directory ID, then add the controller again
      stages:
        - text: "Remove the old voter. Until then, Kafka rejects another voter with this node ID:"
          code: >-
            kafka-metadata-quorum.sh {cluster.admin_options} remove-controller
            --controller-id {voter.name} --controller-directory-id={voter.directory_id}
        - text: "Run this on the controller's host, where server.properties is its configuration:"
          code: "{cluster.add_controller_command}"
      note: Stop no other controller until both steps are done.
  disconnected:
    title: Voter has lost contact with the quorum leader
    severity: {production: high, test: medium, development: medium}
    message: >-
      Quorum {voter.name:voter|voters} {voter.name} {has|have} not contacted the leader for
      {seconds} {second|seconds}.
  never-connected:
    title: Voter has never contacted the quorum leader
    severity: {production: high, test: medium, development: medium}
    message: >-
      Quorum {voter.name:voter|voters} {voter.name} {has|have} never contacted the current leader.
  lagging:
    title: Voter lags behind the quorum leader
    message: >-
      Quorum {voter.name:voter|voters} {voter.name} {is|are} {records} {record|records} behind the
      leader.
    fix:
      summary: >-
        Check that the controller is running, and that its disk and network are not overloaded
      command: kafka-metadata-quorum.sh describe --replication
ko:
  title: 투표자 하나가 쿼럼을 따라가지 못합니다
  why: >-
    내려갔거나 크게 뒤처진 투표자는 장애 대비에 도움이 되지 않습니다. 투표자가 세 대인 쿼럼에서 1대에 더 장애가 나면 과반수가 깨져 리더를 선출하거나
    토픽과 ACL을 변경할 수 없습니다.
  fix:
    summary: 컨트롤러를 시작하고, 이미 실행 중이면 로그에서 연결 오류를 확인합니다
    note: >-
      영구히 잃은 컨트롤러는 교체하십시오. 동적 쿼럼에서 같은 노드 ID로 추가하려면 먼저 `kafka-metadata-quorum.sh remove-controller`로
      이전 투표자를 제거합니다.
  problems:
    disk-replaced:
      title: 디스크를 교체한 컨트롤러가 투표자에서 빠졌습니다
      message: "{voter.name}번 컨트롤러의 디스크가 교체되었지만 쿼럼에는 이전 디스크가 투표자로 남아 있습니다."
      why: >-
        동적 쿼럼의 투표자는 노드 ID와 디렉터리 ID로 식별합니다. 디렉터리가 바뀐 노드는 observer일 뿐이므로, 투표자가 세 대인 쿼럼에서 1대에 더
        장애가 나면 과반수가 깨집니다.
      fix:
        summary: 이전 디렉터리 ID의 투표자를 제거한 뒤 컨트롤러를 다시 추가합니다
        stages:
          - "이전 투표자를 제거합니다. 그 전에는 Kafka가 같은 노드 ID의 투표자를 거부합니다:"
          - "그 컨트롤러의 호스트에서 실행합니다. server.properties는 그 설정 파일입니다:"
        note: 두 단계를 마칠 때까지 다른 컨트롤러를 중지하지 마십시오.
    disconnected:
      title: 투표자와 쿼럼 리더의 연결이 끊겼습니다
      message: "{voter.name} 투표자가 {seconds}초 동안 리더에 접속하지 않았습니다."
    never-connected:
      title: 투표자가 쿼럼 리더에 접속한 적이 없습니다
      message: "{voter.name} 투표자가 현재 리더에 접속한 적이 없습니다."
    lagging:
      title: 투표자가 쿼럼 리더보다 뒤처져 있습니다
      message: "{voter.name} 투표자가 리더보다 레코드 {records}개만큼 뒤처져 있습니다."
      fix: 컨트롤러가 실행 중인지, 디스크와 네트워크에 과부하가 없는지 확인합니다
examples:
  - bad: snapshot.yaml
    name: one voter has stopped, another never contacted the leader
    finds: ["voter 102 [disconnected]", "voter 103 [never-connected]"]
    text: |
      brokers: [{id: 1, host: kafka-1}]
      quorum:
        leader: 101
        epoch: 4
        high_watermark: 900
        voters:
          - {id: 101, log_end_offset: 900, lag: 0, last_fetch_ms: 1700000060000, last_caught_up_ms: 1700000060000}
          - {id: 102, log_end_offset: 850, lag: 50, last_fetch_ms: 1700000000000, last_caught_up_ms: 1700000000000}
          - {id: 103}
  - bad: snapshot.yaml
    name: a voter is far behind
    finds: ["voter 102 [lagging]"]
    text: |
      brokers: [{id: 1, host: kafka-1}]
      quorum:
        leader: 101
        epoch: 4
        high_watermark: 90000
        voters:
          - {id: 101, log_end_offset: 90000, lag: 0}
          - {id: 102, log_end_offset: 40000, lag: 50000}
  - bad: snapshot.yaml
    name: a controller has a new disk
    finds: ["voter 103 [disk-replaced]"]
    text: |
      brokers: [{id: 1, host: kafka-1}]
      quorum:
        leader: 101
        epoch: 4
        high_watermark: 900
        voters:
          - {id: 101, log_end_offset: 900, last_fetch_ms: 1700000060000}
          - {id: 102, log_end_offset: 900, last_fetch_ms: 1700000060000}
          - {id: 103, directory_id: d3b4796a-61e6-477d-950c-0ea31e419b4c}
        observers:
          - {id: 103, directory_id: 3cfc302e-aa24-8b37-4521-f2c19a8da0b0, log_end_offset: 900, last_fetch_ms: 1700000060000}
  - good: snapshot.yaml
    name: a short delay behind the leader is normal
    text: |
      brokers: [{id: 1, host: kafka-1}]
      quorum:
        leader: 101
        epoch: 4
        high_watermark: 900
        voters:
          - {id: 101, log_end_offset: 900, lag: 0, last_fetch_ms: 1700000060000, last_caught_up_ms: 1700000060000}
          - {id: 102, log_end_offset: 899, lag: 1, last_fetch_ms: 1700000059900, last_caught_up_ms: 1700000059400}
          - {id: 103, log_end_offset: 900, lag: 0, last_fetch_ms: 1700000059800, last_caught_up_ms: 1700000059800}
  - undecided: snapshot.yaml
    name: before Kafka 3.5, the leader does not report fetch times
    text: |
      brokers: [{id: 1, host: kafka-1}]
      quorum:
        leader: 101
        epoch: 4
        high_watermark: 900
        voters:
          - {id: 101, log_end_offset: 900, lag: 0}
          - {id: 102, log_end_offset: 899, lag: 1}
