id: hazardous-value
title: Value can stop or slow the cluster
impact: outage
severity: {production: medium, test: low, development: off}
escalate:
  - when: hazardous_setting.is_minor
    severity: {production: low, test: off}
for: hazardous-setting
check: settings.hazards.hazardous_value
references:
  - https://kafka.apache.org/documentation/#brokerconfigs
why: >-
  Kafka accepts this value, and its effect often goes unnoticed until traffic grows or a host is
  briefly slow.
fix:
  summary: Set `{item}` to its default, or to a value close to it
  set:
    "{hazardous_setting.name}": "{hazardous_setting.advised}"
  unset:
    - "{hazardous_setting.removable}"
  effect: rolling-restart
  note:
    - when: has(default)
      text: The default is {default}.
problems:
  connection-limit-low:
    title: Connection limit is too low
    pedantic: true
    message: "{item}={value} on {hazardous_setting.node.name} allows too few connections."
    why: >-
      Further connections are rejected. Clients on one host or Kubernetes node share a limit per
      address.
    fix:
      summary: Raise `{item}` above the peak number of connections
      set:
        "{hazardous_setting.name}": "{hazardous_setting.advised}"
      unset:
        - "{hazardous_setting.removable}"
      effect: rolling-restart
  timeout-short:
    title: Timeout is too short
    pedantic: true
    message: >-
      {item}={value} on {hazardous_setting.node.name} makes a short delay count as a failure.
    why: >-
      A garbage collection pause or a slow disk then ends sessions, triggers elections or takes
      replicas out of sync, which interrupts writes.
    fix:
      summary: Raise `{item}` to tolerate pauses of several seconds
      set:
        "{hazardous_setting.name}": "{hazardous_setting.advised}"
      unset:
        - "{hazardous_setting.removable}"
      effect: rolling-restart
      note:
        - when: has(default)
          text: The default is {default}.
  failover-slow:
    title: Failed brokers are detected late
    pedantic: true
    message: >-
      {item}={value} on {hazardous_setting.node.name} delays the failover from a crashed or stalled
      broker.
    why: >-
      Until the timeout expires, partitions have no leader or acks=all writes wait for the stalled
      follower.
  heartbeat-late:
    title: Heartbeat interval exceeds the session timeout
    message: "{item}={value} on {hazardous_setting.node.name} exceeds broker.session.timeout.ms."
    why: >-
      The controller fences the broker between two heartbeats, and its partitions lose their leader.
  idle-producer-expires:
    title: Transactional IDs expire too early
    pedantic: true
    message: >-
      {item}={value} on {hazardous_setting.node.name} expires idle transactional producers in less
      than a day.
    why: A transactional producer that is idle for longer fails at its next record.
  idle-timeout-short:
    title: Idle connections are closed too early
    pedantic: true
    message: >-
      {item}={value} on {hazardous_setting.node.name} closes idle connections within seconds.
    why: Clients reconnect constantly, which adds latency and load.
  offsets-load-slow:
    title: Segments of the offsets topic are too large
    pedantic: true
    message: >-
      {item}={value} on {hazardous_setting.node.name} slows the failover of consumer groups.
    why: >-
      A new coordinator must load the uncompacted segment of each partition before its groups can
      continue.
  threads-few:
    title: Requests are handled by a single thread
    pedantic: true
    message: "{item}={value} on {hazardous_setting.node.name} leaves one thread for all requests."
    why: One slow request delays those of all other clients and brokers.
  fetch-small:
    title: Fetch size is too small
    pedantic: true
    message: "{item}={value} on {hazardous_setting.node.name} limits each fetch to less than 1 MiB."
    why: Consumers and followers need more requests and fall behind under load.
  request-below-record:
    title: Request size limit is below the record size limit
    message: >-
      {item}={value} on {hazardous_setting.node.name} leaves socket.request.max.bytes below
      message.max.bytes.
    why: The broker closes the connection of a producer that sends a record of the allowed size.
    fix:
      summary: Set `socket.request.max.bytes` higher than `message.max.bytes`
      set:
        "{hazardous_setting.name}": "{hazardous_setting.advised}"
      unset:
        - "{hazardous_setting.removable}"
      effect: rolling-restart
  consumer-session-rejected:
    title: Default consumer session timeout is not allowed
    message: >-
      {item}={value} on {hazardous_setting.node.name} excludes the default session.timeout.ms of 45
      seconds.
    why: Consumers with default settings cannot join their group.
  heap-growth:
    title: Value can exhaust the broker's heap
    pedantic: true
    message: >-
      {item}={value} on {hazardous_setting.node.name} lets broker memory use grow until the heap is
      full.
    why: >-
      Queued requests, producer IDs and transactional IDs are kept on the heap. A load peak or many
      short-lived producers can exhaust it.
  quota-low:
    title: Default quota is smaller than one batch
    pedantic: true
    message: >-
      {item}={value} on {hazardous_setting.node.name} allows less than one batch of records per
      second.
    why: >-
      Quotas are in bytes per second. Brokers delay the responses to a client that exceeds its
      quota, until the client falls behind or times out.
  tombstones-expire:
    title: Tombstones are deleted too early
    pedantic: true
    message: >-
      {item}={value} on {hazardous_setting.node.name} keeps tombstones for less than 10 minutes.
    why: Consumers that need longer to read a compacted topic miss deletions.
  segment-below-batch:
    title: Segment is smaller than the largest batch
    severity: {production: medium, test: medium, development: low}
    message: >-
      {item}={value} on {hazardous_setting.node.name} is lower than the maximum message size.
    why: Brokers reject batches that are larger than one segment.
  record-limit-low:
    title: Record size limit is too low
    severity: {production: medium, test: medium, development: low}
    pedantic: true
    message: "{item}={value} on {hazardous_setting.node.name} rejects batches of ordinary size."
    why: The limit is in bytes. Producers that exceed it fail with RecordTooLargeException.
  segments-small:
    title: Segments roll too often
    pedantic: true
    message: "{item}={value} on {hazardous_setting.node.name} creates many small segments."
    why: >-
      Each segment needs open files and memory maps. Brokers start slowly, and crash when they run
      out of either.
  flush-frequent:
    title: Logs are flushed too often
    pedantic: true
    message: "{item}={value} on {hazardous_setting.node.name} forces frequent flushes to disk."
    why: Writes become many times slower. Kafka relies on replication for durability.
  deletion-late:
    title: Expired segments are deleted late
    pedantic: true
    message: >-
      {item}={value} on {hazardous_setting.node.name} delays the deletion of expired segments.
    why: The disk can fill up before retention frees any space.
  compaction-slow:
    title: Compaction cannot keep up
    pedantic: true
    message: "{item}={value} on {hazardous_setting.node.name} delays compaction by the log cleaner."
    why: Compacted topics grow, use more disk space and take longer to load.
ko:
  title: 클러스터를 멈추거나 느리게 할 수 있는 값입니다
  why: Kafka는 이 값을 허용하므로 트래픽이 늘거나 호스트가 잠시 느려질 때까지 영향이 드러나지 않는 경우가 많습니다.
  fix:
    summary: "`{item}` 값을 기본값이나 그에 가까운 값으로 설정합니다"
    note:
      - 기본값은 {default}입니다.
  problems:
    connection-limit-low:
      title: 연결 수 제한이 너무 낮습니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 허용하는 연결 수가 너무 적습니다."
      why: 제한을 넘는 연결은 거부됩니다. 같은 호스트나 Kubernetes 노드의 클라이언트는 주소별 제한을 공유합니다.
      fix: "`{item}` 값을 최대 연결 수보다 높입니다"
    timeout-short:
      title: 제한 시간이 너무 짧습니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정에서는 짧은 지연도 장애로 간주됩니다."
      why: 가비지 컬렉션이나 느린 디스크만으로 세션 만료, 재선출, 복제본 동기화 이탈이 일어나 쓰기가 중단됩니다.
      fix:
        summary: 몇 초의 지연을 견디도록 `{item}` 값을 높입니다
        note:
          - 기본값은 {default}입니다.
    failover-slow:
      title: 브로커 장애를 늦게 감지합니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 멈춘 브로커의 장애 조치를 지연시킵니다."
      why: 제한 시간이 지날 때까지 파티션에 리더가 없거나 acks=all 쓰기가 멈춘 팔로워를 기다립니다.
    heartbeat-late:
      title: 하트비트 간격이 세션 제한 시간보다 깁니다
      message: "{hazardous_setting.node.name}의 {item}={value} 값이 broker.session.timeout.ms보다 큽니다."
      why: 컨트롤러가 하트비트 사이에 브로커를 격리하여 파티션이 리더를 잃습니다.
    idle-producer-expires:
      title: 트랜잭션 ID가 너무 일찍 만료됩니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 유휴 트랜잭션 프로듀서를 하루 안에 만료시킵니다."
      why: 그보다 오래 쉰 트랜잭션 프로듀서는 다음 레코드를 보낼 때 실패합니다.
    idle-timeout-short:
      title: 유휴 연결을 너무 일찍 닫습니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 유휴 연결을 몇 초 만에 닫습니다."
      why: 클라이언트가 계속 다시 연결하여 지연과 부하가 늘어납니다.
    offsets-load-slow:
      title: 오프셋 토픽의 세그먼트가 너무 큽니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 컨슈머 그룹의 장애 조치를 늦춥니다."
      why: 새 코디네이터가 파티션마다 컴팩션되지 않은 세그먼트를 읽어야 그룹이 재개됩니다.
    threads-few:
      title: 스레드 하나가 요청을 처리합니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정에서는 스레드 하나가 모든 요청을 처리합니다."
      why: 느린 요청 하나가 다른 모든 요청을 지연시킵니다.
    fetch-small:
      title: 페치 크기가 너무 작습니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 페치 크기를 1 MiB 미만으로 제한합니다."
      why: 컨슈머와 팔로워의 요청 수가 늘어 부하가 높을 때 뒤처집니다.
    request-below-record:
      title: 요청 크기 제한이 레코드 크기 제한보다 작습니다
      message: >-
        {hazardous_setting.node.name}의 {item}={value} 설정 때문에
        socket.request.max.bytes가 message.max.bytes보다 작습니다.
      why: 허용된 크기의 레코드를 보내도 브로커가 프로듀서의 연결을 끊습니다.
      fix: "`socket.request.max.bytes`를 `message.max.bytes`보다 크게 설정합니다"
    consumer-session-rejected:
      title: 컨슈머의 기본 세션 제한 시간이 허용되지 않습니다
      message: >-
        {hazardous_setting.node.name}의 {item}={value} 설정은
        session.timeout.ms의 기본값 45초를 허용하지 않습니다.
      why: 기본 설정의 컨슈머가 그룹에 참여할 수 없습니다.
    heap-growth:
      title: 브로커의 힙을 고갈시킬 수 있는 값입니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정에서는 힙이 가득 찰 때까지 메모리 사용량이 늘 수 있습니다."
      why: 대기 중인 요청, 프로듀서 ID, 트랜잭션 ID는 힙에 보관됩니다. 부하가 몰리거나 수명이 짧은 프로듀서가 많으면 힙이 고갈됩니다.
    quota-low:
      title: 기본 쿼터가 배치 하나보다 작습니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 초당 배치 하나도 허용하지 않습니다."
      why: 쿼터의 단위는 초당 바이트입니다. 브로커가 쿼터를 넘은 클라이언트의 응답을 지연시켜 클라이언트가 뒤처지거나 시간 초과됩니다.
    tombstones-expire:
      title: 툼스톤이 너무 일찍 삭제됩니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 툼스톤을 10분 미만으로 보관합니다."
      why: 컴팩션 토픽을 읽는 데 더 오래 걸리는 컨슈머는 삭제를 놓칩니다.
    segment-below-batch:
      title: 세그먼트가 최대 배치보다 작습니다
      message: "{hazardous_setting.node.name}의 {item}={value} 값이 최대 메시지 크기보다 작습니다."
      why: 브로커는 세그먼트 하나보다 큰 배치를 거부합니다.
    record-limit-low:
      title: 레코드 크기 제한이 너무 낮습니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 보통 크기의 배치도 거부합니다."
      why: 제한의 단위는 바이트입니다. 이를 넘는 프로듀서는 RecordTooLargeException으로 실패합니다.
    segments-small:
      title: 세그먼트가 너무 자주 교체됩니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 작은 세그먼트를 많이 만듭니다."
      why: 세그먼트마다 열린 파일과 메모리 맵이 필요합니다. 브로커의 시작이 느려지고 둘 중 하나가 고갈되면 중단됩니다.
    flush-frequent:
      title: 로그를 너무 자주 플러시합니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 디스크 플러시를 자주 강제합니다."
      why: 쓰기가 몇 배 느려집니다. Kafka는 복제로 내구성을 확보합니다.
    deletion-late:
      title: 만료된 세그먼트가 늦게 삭제됩니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 만료된 세그먼트의 삭제를 늦춥니다."
      why: 보존 정책이 공간을 확보하기 전에 디스크가 가득 찰 수 있습니다.
    compaction-slow:
      title: 컴팩션이 쓰기를 따라가지 못합니다
      message: "{hazardous_setting.node.name}의 {item}={value} 설정은 로그 클리너의 컴팩션을 늦춥니다."
      why: 컴팩션 토픽이 커져 디스크를 더 쓰고 읽는 데도 오래 걸립니다.
examples:
  - bad: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: timeout-short
      replica.lag.time.max.ms=500
      # finding: segments-small
      log.segment.bytes=1048576
      # finding: flush-frequent
      log.flush.interval.messages=1
  - bad: compose
    name: two sizes that do not fit
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: request-below-record
            KAFKA_SOCKET_REQUEST_MAX_BYTES: 1048576
            KAFKA_MESSAGE_MAX_BYTES: 10485760
  - bad: zoo.cfg
    name: limits of ZooKeeper
    text: |
      dataDir=/var/lib/zookeeper
      clientPort=2181
      # finding: connection-limit-low
      maxClientCnxns=10
      # finding: timeout-short
      maxSessionTimeout=6000
      initLimit=10
      # finding: timeout-short
      syncLimit=1
      server.1=zk1:2888:3888
      server.2=zk2:2888:3888
      server.3=zk3:2888:3888
  - bad: server.properties
    name: records larger than a request may be
    by-hand: the larger setting may be the intended one
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: request-below-record
      message.max.bytes=209715200
  - bad: server.properties
    name: a segment that is smaller than the largest batch
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      message.max.bytes=20971520
      # finding: segment-below-batch
      log.segment.bytes=16777216
  - good: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      replica.lag.time.max.ms=20000
      log.segment.bytes=268435456
      socket.request.max.bytes=104857600
      message.max.bytes=10485760
      replica.fetch.max.bytes=10485760
  - good: server.properties
    name: a setting of ZooKeeper, which a broker ignores
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      maxClientCnxns=10
  - bad: server.properties
    name: values far from their defaults
    kafka-version: "4.1"
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: failover-slow
      replica.lag.time.max.ms=600000
      # finding: heartbeat-late
      broker.heartbeat.interval.ms=20000
      # finding: idle-producer-expires
      transactional.id.expiration.ms=60000
      # finding: idle-timeout-short
      connections.max.idle.ms=5000
      # finding: offsets-load-slow
      offsets.topic.segment.bytes=1073741824
      # finding: threads-few
      num.io.threads=1
      # finding: fetch-small
      fetch.max.bytes=65536
      # finding: consumer-session-rejected
      group.max.session.timeout.ms=30000
      # finding: heap-growth
      queued.max.requests=100000
      # finding: tombstones-expire
      log.cleaner.delete.retention.ms=100
      # finding: deletion-late
      log.retention.check.interval.ms=86400000
      # finding: compaction-slow
      log.cleaner.min.cleanable.ratio=0.99
  - bad: server.properties
    name: limits written in kilobytes
    by-hand: the intended values are not in the file
    kafka-version: "2.8"
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: quota-low
      quota.producer.default=1024
      # finding: record-limit-low
      message.max.bytes=1024
