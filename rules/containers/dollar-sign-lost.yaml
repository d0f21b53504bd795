id: dollar-sign-lost
title: Compose interpolates part of a password
impact: broken
severity: {production: high, test: high, development: high}
for: variable
require: "!variable.loses_dollar"
message: >-
  {variable.name} on {variable.node.name} contains a $ that Docker Compose treats as the start
  of a variable.
references:
  - https://docs.docker.com/reference/compose-file/interpolation/
why: >-
  Compose replaces an unset $name with an empty string. The truncated password fails to open the
  keystore or to authenticate.
fix:
  summary: Write $$ for each dollar sign in the password
  effect: restart
ko:
  title: Compose가 비밀번호 일부를 변수로 치환합니다
  message: "{variable.node.name}의 {variable.name} 값에 Docker Compose가 변수로 해석하는 $가 있습니다."
  why: Compose는 설정되지 않은 $name을 빈 문자열로 바꿉니다. 잘린 비밀번호로는 키스토어를 열거나 인증할 수 없습니다.
  fix: 비밀번호의 달러 기호를 모두 $$로 적습니다
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_SSL_KEYSTORE_PASSWORD: Blue$ky-71
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_SSL_KEYSTORE_PASSWORD: Blue$$ky-71
            KAFKA_SSL_TRUSTSTORE_PASSWORD: $TRUSTSTORE_PASSWORD
