services:
  zookeeper:
    image: confluentinc/cp-zookeeper:7.6.1
    network_mode: host
    environment:
      ZOOKEEPER_SERVER_ID: 2
      ZOOKEEPER_CLIENT_PORT: 2181
      ZOOKEEPER_SERVERS: 192.0.2.1:2888:3888;192.0.2.2:2888:3888;192.0.2.3:2888:3888
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    network_mode: host
    environment:
      KAFKA_BROKER_ID: 2
      KAFKA_ZOOKEEPER_CONNECT: 192.0.2.2:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://192.0.2.2:9092
      KAFKA_LOG_DIRS: /tmp/ledger
