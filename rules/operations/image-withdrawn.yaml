id: image-withdrawn
title: This image can no longer be pulled
impact: broken
severity: {production: high, test: high, development: high}
for: node
when: node.is_containerised
require: node.moved_image == ""
message: "{node.name}: {node.shown_image} was removed from Docker Hub, so hosts without a cached copy cannot start it"
yields-to: [latest-without-zookeeper]
references:
  - https://github.com/bitnami/containers/issues/83267
why: |
  Bitnami moved all tags to bitnamilegacy in September 2025, and Debezium's ZooKeeper has no tag "latest"
  there any more. Pulling the old name fails with "manifest
  unknown" or "not found". A machine that has the image keeps running it until the image is removed,
  or the container starts on another machine.
fix:
  summary: Take the same image from its new place
  service:
    image: "{node.moved_image}"
  effect: restart
  note: Images there get no updates. Plan a move to apache/kafka or confluentinc/cp-kafka.
examples:
  - bad: compose
    environment: development
    text: |
      services:
        kafka:
          # finding:
          image: bitnami/kafka:3.7
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            ALLOW_PLAINTEXT_LISTENER: "yes"
  - bad: compose
    name: no tag
    text: |
      services:
        zookeeper:
          # finding:
          image: debezium/zookeeper
  - good: compose
    name: a mirror may still have it
    text: |
      services:
        kafka:
          image: mirror.example.com/bitnami/kafka:3.7
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            ALLOW_PLAINTEXT_LISTENER: "yes"
