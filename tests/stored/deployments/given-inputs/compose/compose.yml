services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: ${UNCLEAN:-false}
