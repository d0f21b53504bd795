id: zk-ensemble-config-invalid
title: ZooKeeper server cannot join its ensemble
impact: broken
severity: {production: critical, test: critical, development: critical}
for: zookeeper
check: zookeeper.ensemble_config
references:
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_clusterOptions
why: >-
  A server that cannot join the ensemble does not count towards its majority. Without a majority,
  brokers cannot start and partition leaders cannot be elected.
problems:
  client-port-missing:
    title: ZooKeeper has no client port
    message: "{zookeeper.name} {does|do} not set clientPort."
    why: &no-port ZooKeeper has no default client port, so brokers cannot connect to this server.
    fix:
      summary: Set `clientPort` to the port in the brokers' `zookeeper.connect`
      set: {clientPort: 2181}
      effect: restart
  client-port-not-listed:
    title: ZOO_SERVERS has no client port
    message: No entry in ZOO_SERVERS of {zookeeper.name} ends in a client port.
    why: *no-port
    fix:
      summary: Append `;2181` to each entry in `ZOO_SERVERS`
      service: &server-list
        environment: {ZOO_SERVERS: "{zookeeper.repaired_server_list}"}
      effect: restart
  servers-not-separated:
    title: ZooKeeper server list has the wrong separator
    message: "{zookeeper.name} {has|have} a comma or another server.N= inside a server entry."
    fix:
      summary: Give each server its own entry
      service: *server-list
      effect: restart
      note:
        - when: family == "zookeeper"
          text: Separate the entries of ZOO_SERVERS with spaces.
        - when: family == "cp-zookeeper"
          text: ZOOKEEPER_SERVERS has the form zk1:2888:3888;zk2:2888:3888.
  time-limit-missing:
    title: ZooKeeper ensemble has no time limit for followers
    message: "{zookeeper.name} {does|do} not set {item}."
    why: initLimit and syncLimit have no default. A member of an ensemble fails to start without them.
    fix:
      summary: Set `{item}` to {ticks}
      set: {"{item}": "{ticks}"}
      effect: restart
  address-duplicate:
    title: ZooKeeper servers share an address
    message: "{zookeeper.name} {lists|list} {count} servers with the same address {item}."
    fix:
      summary: List each server once, with its own host or ports
      service: *server-list
      effect: restart
  id-missing:
    title: ZooKeeper server has no ID
    message: >-
      {zookeeper.name} {sets|set} no server ID, so all {count} servers get the default ID {id}.
    fix: On each host, set the server ID to the number of that host's `server.N` entry.
  id-not-listed:
    title: ZooKeeper server is not in its own server list
    message: "{zookeeper.name} {has|have} myid {id}, but no server.{id} entry."
    fix: &renumber
      summary: List each server under the number in its `myid`, identically on all servers
      service: *server-list
      effect: restart
  id-mismatch:
    title: ZooKeeper server is listed under the wrong ID
    message: >-
      {zookeeper.name} {lists|list} {item} as server {listed}, but {zookeeper.name:its|their} ID is
      {actual}.
    fix: *renumber
  peer-address-not-local:
    title: ZooKeeper cannot bind its peer address
    message: >-
      {zookeeper.name} {listens|listen} for peers on {host}, which is not an address of
      {zookeeper.name:its|their} container.
    fix:
      summary: Set `quorumListenOnAllIPs=true` (in `ZOO_CFG_EXTRA` of the official image)
      effect: restart
  standalone:
    title: Standalone ZooKeeper servers are used as an ensemble
    message: >-
      {zookeeper.name} {runs|run} standalone, but {broker.name} uses {count} servers as one
      ensemble.
    why: Each server has its own data, so a broker sees different metadata after it reconnects.
    fix:
      summary: Give each server an ID, and list all servers on each of them
      note: Back up the data directories first. The ensemble keeps the data of only one server.
ko:
  title: ZooKeeper 서버가 앙상블에 참여할 수 없습니다
  why: >-
    앙상블에 참여하지 못한 서버는 과반수에 포함되지 않습니다. 과반수가 없으면 브로커가 시작되지 않고
    파티션 리더도 선출할 수 없습니다.
  problems:
    client-port-missing:
      title: ZooKeeper에 클라이언트 포트가 없습니다
      message: "{zookeeper.name}에 clientPort가 설정되어 있지 않습니다."
      why: &ko-no-port ZooKeeper에는 기본 클라이언트 포트가 없으므로 브로커가 이 서버에 연결할 수 없습니다.
      fix: "`clientPort`를 브로커의 `zookeeper.connect`에 있는 포트로 설정합니다"
    client-port-not-listed:
      title: ZOO_SERVERS에 클라이언트 포트가 없습니다
      message: "{zookeeper.name}의 ZOO_SERVERS에 클라이언트 포트로 끝나는 항목이 없습니다."
      why: *ko-no-port
      fix: "`ZOO_SERVERS`의 각 항목 끝에 `;2181`을 붙입니다"
    servers-not-separated:
      title: ZooKeeper 서버 목록의 구분자가 잘못되었습니다
      message: "{zookeeper.name}의 서버 항목 안에 쉼표나 다른 server.N= 접두사가 들어 있습니다."
      fix:
        summary: 서버마다 항목을 따로 적습니다
        note:
          - ZOO_SERVERS의 항목은 공백으로 구분합니다.
          - ZOOKEEPER_SERVERS의 형식은 zk1:2888:3888;zk2:2888:3888입니다.
    time-limit-missing:
      title: ZooKeeper 앙상블에 팔로워 제한 시간이 없습니다
      message: "{zookeeper.name}에 {item} 설정이 없습니다."
      why: initLimit과 syncLimit에는 기본값이 없습니다. 이 설정이 없으면 앙상블의 서버가 시작되지 않습니다.
      fix: "`{item}={ticks}` 설정을 추가합니다"
    address-duplicate:
      title: 여러 ZooKeeper 서버의 주소가 같습니다
      message: "{zookeeper.name}의 목록에서 서버 {count}대가 같은 주소({item})를 사용합니다."
      fix: 각 서버를 고유한 호스트나 포트로 한 번씩만 적습니다
    id-missing:
      title: ZooKeeper 서버에 ID가 없습니다
      message: "{zookeeper.name}에 서버 ID가 없어 서버 {count}대가 모두 기본 ID({id})를 사용합니다."
      fix: 호스트마다 서버 ID를 그 호스트의 `server.N` 번호로 설정합니다.
    id-not-listed:
      title: ZooKeeper 서버가 자신의 서버 목록에 없습니다
      message: "{zookeeper.name}의 myid는 {id}이지만 server.{id} 항목이 없습니다."
      fix: &ko-renumber 각 서버를 `myid`와 같은 번호로, 모든 서버에 동일하게 적습니다
    id-mismatch:
      title: ZooKeeper 서버가 잘못된 ID로 적혀 있습니다
      message: "{zookeeper.name}의 목록에는 {item} 서버가 {listed}번이지만 실제 ID는 {actual}입니다."
      fix: *ko-renumber
    peer-address-not-local:
      title: ZooKeeper가 피어 주소에 바인딩할 수 없습니다
      message: "{zookeeper.name} 서버가 컨테이너의 주소가 아닌 {host}에서 피어 연결을 기다립니다."
      fix:
        summary: "`quorumListenOnAllIPs=true` 설정을 추가합니다. 공식 이미지에서는 `ZOO_CFG_EXTRA`에 적습니다"
    standalone:
      title: 단독 실행 ZooKeeper 서버들을 앙상블로 사용합니다
      message: "{zookeeper.name} 서버는 단독으로 실행되지만 {broker.name}에서는 서버 {count}대를 한 앙상블로 사용합니다."
      why: 서버마다 데이터가 따로 있으므로 브로커가 다시 연결하면 다른 메타데이터를 보게 됩니다.
      fix:
        summary: 서버마다 ID를 지정하고 각 서버에 모든 서버를 적습니다
        note: 먼저 데이터 디렉터리를 백업하십시오. 앙상블에는 서버 한 대의 데이터만 남습니다.
examples:
  - bad: compose
    name: one file for all servers
    by-hand: each server needs an ID of its own
    text: |
      services:
        # finding: id-missing
        zk:
          image: zookeeper:3.9
          network_mode: host
          environment:
            ZOO_SERVERS: server.1=192.0.2.1:2888:3888;2181 server.2=192.0.2.2:2888:3888;2181 server.3=192.0.2.3:2888:3888;2181
  - bad: zoo.cfg
    name: no port for clients
    text: |
      dataDir=/var/lib/zookeeper
      initLimit=10
      syncLimit=5
      # finding: client-port-missing
      server.1=zk1.example.com:2888:3888
      server.2=zk2.example.com:2888:3888
      server.3=zk3.example.com:2888:3888
  - bad: swarm
    name: the service's name leads to Swarm's load balancer
    by-hand: the image has no variable for quorumListenOnAllIPs
    text: |
      services:
        zk1:
          image: zookeeper:3.9
          environment:
            ZOO_MY_ID: 1
            # finding: peer-address-not-local
            ZOO_SERVERS: server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181
          deploy: {placement: {constraints: [node.hostname == one]}}
        zk2:
          image: zookeeper:3.9
          hostname: zk2
          environment:
            ZOO_MY_ID: 2
            ZOO_SERVERS: server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181
          deploy: {placement: {constraints: [node.hostname == two]}}
        zk3:
          image: zookeeper:3.9
          environment:
            ZOO_MY_ID: 3
            ZOO_SERVERS: server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181
          deploy: {endpoint_mode: dnsrr, placement: {constraints: [node.hostname == three]}}
  - bad: compose
    name: the official image without a client port
    text: |
      services:
        zk1:
          image: zookeeper:3.9
          environment:
            # finding: client-port-not-listed
            ZOO_SERVERS: server.1=0.0.0.0:2888:3888
  - bad: compose
    name: IDs with gaps, which the image does not guess
    text: |
      services:
        zk1:
          image: bitnamilegacy/zookeeper:3.8.4
          environment:
            ALLOW_ANONYMOUS_LOGIN: "yes"
            ZOO_SERVER_ID: 1
            # finding: id-mismatch
            ZOO_SERVERS: zk1:2888:3888,zk2:2888:3888,zk5:2888:3888
        zk2:
          image: bitnamilegacy/zookeeper:3.8.4
          environment:
            ALLOW_ANONYMOUS_LOGIN: "yes"
            ZOO_SERVER_ID: 2
            # finding: id-mismatch
            ZOO_SERVERS: zk1:2888:3888,zk2:2888:3888,zk5:2888:3888
        zk5:
          image: bitnamilegacy/zookeeper:3.8.4
          environment:
            ALLOW_ANONYMOUS_LOGIN: "yes"
            # finding: id-not-listed
            ZOO_SERVER_ID: 5
            ZOO_SERVERS: zk1:2888:3888,zk2:2888:3888,zk5:2888:3888
  - bad: compose
    name: the machine's address for the server itself
    by-hand: the servers are parts of one variable
    text: |
      services:
        zk1:
          image: zookeeper:3.9
          ports: ["2181:2181", "2888:2888", "3888:3888"]
          environment:
            ZOO_MY_ID: 1
            # finding: peer-address-not-local
            ZOO_SERVERS: server.1=192.0.2.1:2888:3888;2181 server.2=192.0.2.2:2888:3888;2181 server.3=192.0.2.3:2888:3888;2181
  - bad: compose
    name: servers that know nothing of each other
    by-hand: the servers have to be listed on each of them
    text: |
      services:
        # finding: standalone
        zk1:
          image: wurstmeister/zookeeper:3.4.6
        # finding: standalone
        zk2:
          image: wurstmeister/zookeeper:3.4.6
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk1:2181,zk2:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: servers between commas
    by-hand: the other servers are described elsewhere
    text: |
      services:
        zk1:
          image: zookeeper:3.9
          environment:
            # finding: servers-not-separated
            ZOO_SERVERS: server.1=zk1:2888:3888;2181,server.2=zk2:2888:3888;2181
  - good: compose
    name: a standalone server ignores its only entry
    text: |
      services:
        zk1:
          image: confluentinc/cp-zookeeper:7.9.0
          environment:
            ZOOKEEPER_SERVER_ID: 1
            ZOOKEEPER_CLIENT_PORT: 2181
            ZOOKEEPER_SERVERS: server.1=127.0.0.1:2888:3888
  - good: compose
    name: the official image with a client port
    text: |
      services:
        zk1:
          image: zookeeper:3.9
          environment:
            ZOO_SERVERS: server.1=0.0.0.0:2888:3888;2181
            ZOO_CFG_EXTRA: authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
  - bad: zoo.cfg
    name: initLimit and syncLimit have no default
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      # finding: time-limit-missing
      # finding: time-limit-missing
      server.1=zk1:2888:3888
      server.2=zk2:2888:3888
      server.3=zk3:2888:3888
  - bad: compose
    name: myid is not in the list
    by-hand: which server this is meant to be is not in the file
    text: |
      services:
        zk1:
          image: zookeeper:3.9
          environment:
            # finding: id-not-listed
            ZOO_MY_ID: 4
            ZOO_SERVERS: server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181
  - bad: zoo.cfg
    name: one server is listed twice
    by-hand: the file does not show the third server
    text: |
      dataDir=/var/lib/zookeeper
      clientPort=2181
      initLimit=10
      syncLimit=5
      # finding: address-duplicate
      server.1=zk1:2888:3888
      server.2=zk1:2888:3888
      server.3=zk3:2888:3888
  - good: zoo.cfg
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
      initLimit=10
      syncLimit=5
      server.1=zk1:2888:3888
      server.2=zk2:2888:3888
      server.3=zk3:2888:3888:participant;2181
  - undecided: compose
    text: |
      services:
        zk1:
          image: zookeeper:3.9
          environment:
            ZOO_MY_ID: ${MY_ID}
            ZOO_SERVERS: server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181
