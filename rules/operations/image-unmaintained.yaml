id: image-unmaintained
title: This image is no longer maintained
impact: upkeep
severity: {production: high, test: medium, development: low}
for: node
when: node.is_containerised
require: node.image_is_maintained
message: "{node.name}: {node.shown_image} is no longer maintained ({node.image_note})"
references:
  - https://hub.docker.com/r/apache/kafka
why: |
  An unmaintained image gets no security fixes for Kafka, Java or the operating system, and no new
  Kafka versions.
fix:
  summary: Move to the image {node.maintained_image}, one node at a time
  stages:
    - Start with the version that you run now, and upgrade step by step after the move.
    - 'Write the settings as the new image reads them. Keep {node.software == "zookeeper" ? "myid" : "the node ID, the cluster ID"} and the data directory.'
    - Give the user of the new image access to the data directory, which has to be on a volume.
    - 'Replace one node, and go on with the next when {node.software == "zookeeper" ? "it has rejoined the quorum" : "no partition is under-replicated"}.'
examples:
  - bad: compose
    text: |
      services:
        kafka:
          # finding:
          image: wurstmeister/kafka:2.13-2.8.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - bad: compose
    name: a mirror of an unmaintained image
    text: |
      services:
        kafka:
          # finding:
          image: mirror.example.com/docker/bitnamilegacy/kafka:3.9
          environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
