- ansible.builtin.template:
    src: server.properties.j2
    dest: /etc/ledger/server.properties
- community.docker.docker_container:
    name: ledger
    image: apache/kafka:3.8.0
    privileged: true
    ports: ["9092:9092", "9093:9093"]
    env:
      KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "true"
      KAFKA_HEAP_OPTS: -Xmx256m
    volumes:
      - /etc/ledger:/mnt/shared/config
- community.docker.docker_container:
    name: console
    image: provectuslabs/kafka-ui:latest
    ports: ["8080:8080"]
    env:
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: ledger:9092
