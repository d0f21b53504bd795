id: system-limit-low
title: An operating system limit stops the broker
impact: outage
severity: {production: medium, test: low, development: off}
escalate:
  - when: system_limit.value * 8 < system_limit.needed
    severity: {production: high}
  - when: system_limit.value * 2 >= system_limit.needed
    severity: {production: low}
for: system-limit
require: system_limit.value < 0 || system_limit.value >= system_limit.needed
message: "{system_limit.owner.name}: the limit of {system_limit.value} is below the recommended {system_limit.needed} {system_limit.resource}"
references:
  - https://kafka.apache.org/documentation/#os
why: |
  A broker keeps every log segment and every connection open, and maps two index files of each
  segment into memory. When it reaches the limit, it can open no new segment or connection: the log
  directory goes offline, or the process exits. Where systemd ends it within seconds, it has not moved
  its leaders, and the next start has to recover the logs.
fix:
  summary: Allow a broker 100,000 open files, 262,144 memory maps and two minutes to stop, or more
  set:
    "{system_limit.name}": '{system_limit.name == "ulimits" ? "" : system_limit.name == "TimeoutStopSec" ? 120 : system_limit.needed}'
  service:
    ulimits: '{system_limit.name == "ulimits" ? system_limit.needed : ""}'
  effect: rolling-restart
examples:
  - bad: server.properties
    name: limits.conf of the same machine
    files:
      srv/kafka/server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      etc/security/limits.d/kafka.conf: |
        kafka soft nofile 1024
        # finding:
        kafka hard nofile 4096
  - bad: server.properties
    name: sysctl that leaves the memory maps at the default
    files:
      srv/kafka/server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      etc/sysctl.d/90-kafka.conf: |
        # finding:
        vm.swappiness=1
  - bad: server.properties
    name: in the systemd unit
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
        # finding:
        LimitNOFILE=1024
  - bad: server.properties
    name: too little time to stop
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      systemd/kafka.service: |
        [Service]
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
        LimitNOFILE=100000
        # finding:
        TimeoutStopSec=10
  - bad: server.properties
    name: in the kernel's settings
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      sysctl.conf: |
        vm.swappiness=1
        # finding:
        vm.max_map_count=65530
  - bad: server.properties
    name: in tasks of Ansible
    files:
      roles/kafka/templates/server.properties.j2: |
        broker.id={{ broker_id }}
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      roles/kafka/tasks/main.yml: |
        - name: Limit open files
          community.general.pam_limits:
            domain: kafka
            limit_type: hard
            limit_item: nofile
            # finding:
            value: 4096
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          ulimits:
            nofile:
              soft: 1024
              # finding:
              hard: 4096
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          ulimits: {nofile: 100000}
  - good: server.properties
    name: systemd waits 90 seconds by default
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
        LimitNOFILE=100000
  - good: server.properties
    name: Java raises its own limit to the hard one
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
        LimitNOFILE=1024:524288
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          ulimits: {nofile: "${OPEN_FILES}"}
  - bad: server.properties
    name: tasks that tune the kernel, but not its memory maps
    by-hand: the setting needs an element of its own in the task's loop
    files:
      roles/kafka/templates/server.properties.j2: |
        broker.id={{ broker_id }}
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      roles/kafka/tasks/main.yml: |
        - name: Tune the kernel
          ansible.posix.sysctl: {name: "{{ item.name }}", value: "{{ item.value }}"}
          loop:
            # finding:
            - {name: vm.swappiness, value: 1}
  - bad: server.properties
    name: open files of the whole machine
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      sysctl.conf: |
        # finding:
        fs.file-max=8192
