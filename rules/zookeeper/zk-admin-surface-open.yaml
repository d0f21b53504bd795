id: zk-admin-surface-open
title: ZooKeeper exposes administrative commands
impact: exposure
severity: {production: medium, test: low, development: off}
pedantic: true
escalate:
  - when: zookeeper.admin_port_of_host > 0
    severity: {production: medium, test: low, development: low}
for: zookeeper
check: zookeeper.admin_interfaces
references:
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_4lw
peers: [conduktor/ZK-004]
why: |
  Commands such as dump, conf and cons show sessions, client addresses and configuration to any
  client that reaches the port. The AdminServer shows the same over HTTP.
problems:
  all-commands:
    title: ZooKeeper allows all four-letter commands
    message: "{zookeeper.name} {has|have} 4lw.commands.whitelist=*."
    fix:
      summary: Allow only the commands that health checks need
      set:
        4lw.commands.whitelist: srvr,ruok,mntr
      effect: restart
      unsafe: true
  admin-server:
    title: ZooKeeper AdminServer is exposed
    message: >-
      The AdminServer of {zookeeper.name} (port {port}) accepts unauthenticated HTTP requests
      from other hosts.
    fix:
      summary: Disable the AdminServer with `admin.enableServer=false`
      set:
        admin.enableServer: 'false'
      effect: restart
      unsafe: true
ko:
  title: ZooKeeper의 관리용 명령이 노출되어 있습니다
  why: >-
    dump, conf, cons 같은 명령은 포트에 접속한 모든 클라이언트에 세션, 클라이언트 주소, 설정을 보여 줍니다. AdminServer도 같은 정보를
    HTTP로 제공합니다.
  problems:
    all-commands:
      title: ZooKeeper가 모든 4글자 명령을 허용합니다
      message: "{zookeeper.name}에 4lw.commands.whitelist=* 설정이 있습니다."
      fix: 헬스 체크에 필요한 명령만 허용합니다
    admin-server:
      title: ZooKeeper AdminServer가 노출되어 있습니다
      message: "{zookeeper.name}의 AdminServer({port} 포트)가 다른 호스트의 HTTP 요청을 인증 없이 받습니다."
      fix: "`admin.enableServer=false`로 AdminServer를 끕니다"
examples:
  - bad: compose
    name: on the host's network
    text: |
      services:
        zookeeper:
          image: zookeeper:3.9
          # finding: admin-server
          network_mode: host
  - bad: zoo.cfg
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      admin.enableServer=false
      # finding: all-commands
      4lw.commands.whitelist=*
  - bad: compose
    text: |
      services:
        zookeeper:
          image: zookeeper:3.9
          ports:
            # finding: admin-server
            - "8080:8080"
  - bad: compose
    name: only "false" disables the AdminServer
    text: |
      services:
        zookeeper:
          image: zookeeper:3.9
          environment:
            ZOO_ADMINSERVER_ENABLED: "no"
          ports:
            # finding: admin-server
            - "8080:8080"
  - good: zoo.cfg
    name: health checks need ruok
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
      admin.enableServer=false
      4lw.commands.whitelist=srvr,ruok
  - undecided: zoo.cfg
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      admin.enableServer=false
      4lw.commands.whitelist=${COMMANDS}
