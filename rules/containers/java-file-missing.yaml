id: java-file-missing
title: Java cannot find a file or class in the container
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: node.is_containerised
check: containers.startup.java_files
references:
  - https://docs.oracle.com/en/java/javase/21/docs/api/java.instrument/java/lang/instrument/package-summary.html
  - https://kafka.apache.org/documentation/#brokerconfigs_metric.reporters
why: >-
  The server fails to start if it cannot load an agent, a JAAS or JMX file, or a configured class.
problems:
  file-not-mounted:
    title: File in the JVM options is not mounted
    message: "{variable} on {node.name} refers to {item}, which is not mounted."
    fix:
      summary: Mount the file at `{item}`, or remove the option from `{variable}`
      effect: restart
  class-missing:
    title: Image does not contain the metrics reporter
    message: >-
      metric.reporters on {node.name} lists {item}, which the image does not contain.
    fix:
      summary: Remove `{item}` from `metric.reporters`, or add its JAR to the class path
      effect: restart
ko:
  title: Java가 컨테이너에서 파일이나 클래스를 찾지 못합니다
  why: 에이전트, JAAS나 JMX 파일, 설정된 클래스를 로드하지 못하면 서버가 시작되지 않습니다.
  problems:
    file-not-mounted:
      title: JVM 옵션의 파일이 마운트되지 않았습니다
      message: "{node.name}의 {variable} 변수가 마운트되지 않은 {item} 파일을 가리킵니다."
      fix: 파일을 `{item}`에 마운트하거나 `{variable}`에서 옵션을 제거합니다
    class-missing:
      title: 이미지에 메트릭 리포터가 없습니다
      message: "{node.name}의 metric.reporters에 이미지에 없는 {item} 클래스가 있습니다."
      fix: "`metric.reporters`에서 `{item}` 클래스를 제거하거나 JAR를 클래스 경로에 추가합니다"
examples:
  - bad: compose
    name: a class that only Confluent Server has
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: class-missing
            KAFKA_METRIC_REPORTERS: io.confluent.metrics.reporter.ConfluentMetricsReporter
  - bad: compose
    name: an agent that is not mounted
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          volumes: ["./agent/kafka.yml:/etc/agent/kafka.yml"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: file-not-mounted
            KAFKA_OPTS: -javaagent:/etc/agent/jmx_prometheus_javaagent.jar=7071:/etc/agent/kafka.yml
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          volumes: ["./agent:/etc/agent"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_OPTS: -javaagent:/etc/agent/jmx_prometheus_javaagent.jar=7071:/etc/agent/kafka.yml
