# Self-managed nodes, configured by property files or by the variables of a container.
# The settings depend on each node's listeners: see kafkalint/advice.

fragments:
  script-header: |
    #!/bin/sh
    # Creates the certificates and passwords of the Kafka cluster in ./tls, which Git ignores.
    # Needs OpenSSL 3 and keytool. Keep tls/ca.key off the nodes: its owner can act as a node.
    # The stores need Java 8u301, 11.0.12 or later on the nodes and the clients.
    # Certificates expire after a year. Another run renews them, and keeps the CA and the passwords.
    set -eu
  script-directory: |
    cd "$(dirname "$0")"
  script-application: |

    # With the name of an application as its argument, the script issues only that certificate.
    if [ $# -gt 0 ]; then
      issue_certificate "tls/$1" "$1"
      exit
    fi

  directory: |
    mkdir -p tls && chmod 700 tls && echo '*' > tls/.gitignore
  password: |
    test -s tls/@{name}.secret || openssl rand -hex 16 > tls/@{name}.secret
  # NAME=%s would be masked as a secret, and a check would take `cat` in that line to edit .env.
  password-variable: |
    value=$(cat tls/store.secret)
    grep -qsFf tls/store.secret .env ||
      printf '\n%s=%s\n' @{variable} "$value" >> .env
  password-export: |
    read -r @{variable} < @{path} && export @{variable}
  password-file: |
    mkdir -p @{directory} && cp tls/secrets.properties @{directory}
  password-entry: |
    grep -qsFf tls/@{name}.secret tls/secrets.properties ||
      echo "@{name}=$(cat tls/@{name}.secret)" >> tls/secrets.properties
  # A line with a password option has no placeholder, so that a diff can show it unmasked.
  # Containers run as other users, so the files are readable. The mode of tls protects them.
  authority: |
    test -s tls/ca.key || openssl req -x509 -newkey rsa:3072 -nodes \
      -days 3650 -subj /CN=kafka-ca -keyout tls/ca.key -out tls/ca.crt
    test -s tls/@{truststore} || keytool -importcert -noprompt \
      -file tls/ca.crt -keystore tls/@{truststore} \
      -storetype PKCS12 -storepass:file tls/store.secret
    issue_certificate() {
      case "$*" in *'<'*) echo "Replace the placeholder in: $*" >&2; return 1 ;; esac
      mkdir -p "$1" && cp tls/ca.crt tls/@{truststore} "$1"
      openssl req -x509 -CA tls/ca.crt -CAkey tls/ca.key -days 365 \
        -newkey rsa:2048 -nodes -keyout "$1/tls.key" -out "$1/tls.crt" \
        -subj "/CN=$2" -addext basicConstraints=CA:FALSE \
        -addext "subjectAltName=${3:-DNS:$2}"
      openssl pkcs12 -export -in "$1/tls.crt" -inkey "$1/tls.key" \
        -out "$1/@{keystore}" \
        -passout file:tls/store.secret
    @{client_file}  chmod -R a+rX "$1"
    }
  client-file: |
    client_settings() {
      printf '%s=%s\n' \
        @{pairs}
    }
    client_settings @{directory} > "$1/client.properties"
    client_settings "$PWD/$1" > "$1/@{host_file}"
  certificate: |
    issue_certificate @{arguments}
  admin-file: |
    printf '%s\n' > tls/admin.properties \
      security.protocol=SASL_SSL sasl.mechanism=SCRAM-SHA-512 \
      ssl.truststore.type=PEM ssl.truststore.location=tls/ca.crt
    printf '%s=%s required username="kafka-admin" %s="%s";\n' \
      sasl.jaas.config org.apache.kafka.common.security.scram.ScramLoginModule \
      password "$(cat tls/admin.secret)" >> tls/admin.properties
  scram-user: |
    read -r secret < tls/@{name}.secret
    kafka-configs.sh @{connection} \
      --alter --entity-type users --entity-name kafka-@{name} \
      --add-config "SCRAM-SHA-512=[password=${secret}]"
  application-user: |
    kafka-configs.sh @{connection} \
      --alter --entity-type users --entity-name '<user>' \
      --add-config 'SCRAM-SHA-512=[password=<user-password>]'
  application-acls: |
    @{command} \
      --add --allow-principal 'User:@{user}' \
      --producer --consumer --topic '<topic>' --group '<group>'
  grant-function: |
    grant() { @{command} \
      --add --allow-principal "$@@"; }
  service-acls: |
    grant @{principal} --cluster --operation Describe --operation DescribeConfigs
    grant @{principal} --group '*' --operation @{group_operation}
    grant @{principal} --topic '*' @{topic_operations}
  compose-mount: |
    volumes:
      - @{mount}
  kubernetes-mount: |
    volumeMounts:
      - {name: tls, mountPath: @{directory}, readOnly: true}  # a Secret volume

supply:
  zones: |
    Zones: run the brokers in three availability zones, and set broker.rack on each to its zone.
  platform: |
    Zones: Compose runs on one machine, so racks do not help, and more nodes survive only the failure of a container. For production, use VMs, Strimzi or Amazon MSK.
  brokers: |
    Brokers: add @{count} more like the first, each with its own ID, addresses and storage, then run `kafkalint fix --new` again.
  controllers: |
    Controllers: add @{count} more, list all of them in the quorum of every node, then run `kafkalint fix --new` again.
  zookeeper-servers: |
    ZooKeeper servers: add @{count} more, then run `kafkalint fix --new` again.
  inter-broker-listener: |
    Network access between the brokers on listener @{name}. The inter-broker listener was invalid, so they now replicate through this one.
  disk: |
    A persistent disk for @{paths}, writable by the user that runs the node. Mount it at a parent directory, because Kafka rejects lost+found.
  zookeeper-volume: |
    A volume for ZooKeeper's data in @{names}, unless it has one. The files do not show where its image keeps that data. If a new container loses it, brokers that kept theirs fail to start, because the cluster ID no longer matches.
  host-names: |
    The host name of each node, in place of <host> in @{script}.
  certificates: |
    Certificates, keystores and passwords. The script needs OpenSSL 3 and keytool, and the keystores need Java 8u301, 11.0.12 or later:
        @{command}
  passwords: |
    Passwords. The nodes keep their keystores, so also copy the certificate of the CA that signed those to tls/ca.crt, after this command:
        @{command}
  copy: |
    Each node's files from tls/, copied to its @{directory} and readable only by Kafka.
  environment-file: |
    An entry for .env in .gitignore, because the script adds the keystore password to it. If you start Compose with --env-file, pass this .env too: that option replaces it.
  exported-password: |
    The keystore password, in every shell that runs Docker Compose. The script does not add it to .env, which Git may track:
    @{commands}
  copy-to-project: |
    Beside @{file}, a copy of @{directory} from @{source}, in a tls directory with mode 700, and its @{variable} in the shell or an untracked .env. Keep both out of Git.
  reporter-settings: |
    Client settings for the metrics reporter @{name}, which connects from inside each broker and now needs TLS and credentials: @{prefix}security.protocol, and the ssl and sasl settings with that prefix.
  principals: |
    Super users: the files do not show all principals of the nodes and the administrator. Add the missing ones to super.users on every node, or the nodes reject each other. A principal is `User:` with a SASL user name or the subject of a certificate.
  format: |
    Formatted storage with the first SCRAM users. Generate one cluster ID with `kafka-storage.sh random-uuid`, and run this on every node before its first start, with both password files at hand.@{quorum}
        node=$(cat tls/node.secret) admin=$(cat tls/admin.secret)
        kafka-storage.sh format --cluster-id '<cluster-id>' --config '<file>' \
          --add-scram "SCRAM-SHA-512=[name=kafka-node,password=${node}]" \
          --add-scram "SCRAM-SHA-512=[name=kafka-admin,password=${admin}]"
  dynamic-quorum: " The quorum is dynamic, so add --initial-controllers on the controllers."
  zookeeper-users: |
    The first SCRAM users. Create them in ZooKeeper before the brokers start.
    @{commands}
  scram-applications: |
    A user and ACLs for each application (client settings: see tls/admin.properties):
    @{commands}
  certificate-applications: |
    A certificate and ACLs for each application. Clients use mutual TLS instead of SCRAM, because most images and old Kafka versions cannot create SCRAM users before the first start. Mount tls/<user> at @{directory}@{on_host}:
    @{commands}
  on-host: ", or use its host.properties on this machine"
  sasl-users: |
    ACLs for each SASL user that you have defined:
    @{commands}
  earlier-monitoring: |
    The monitoring steps of the first run, which are not repeated here. Install the JMX exporter on each added node too, and add the node to the scrape targets.
  applications: |
    ACLs for each application (<admin-properties> is your file with a super user's client settings):
    @{commands}
  first-write: |
    A first topic and a test write, as the administrator:
        @{topics} \
          @{connection} \
          --create --topic first-topic
        echo test | @{producer} \
          @{producer_connection} \
          --sync --topic first-topic
  start: |
    Then start the cluster, and wait until all brokers run:
    @{commands}
  audit: |
    An audit of the running cluster from this machine, with the administrator's client settings:
        kafkalint live @{arguments}
  service-acls: |
    ACLs for @{services} (narrow them as needed), and a restart of each:
    @{commands}
  health-check-settings: |
    Client settings for the health check of @{node}, which now needs TLS and credentials.
  service-settings: |
    Client settings for @{service}, which now needs TLS and credentials to connect.@{files}
  service-files: " Its certificate and client.properties are in @{directory}."

ko:
  zones: "가용 영역: 브로커를 가용 영역 3개에 배치하고, 각각 broker.rack에 자신의 영역을 지정합니다."
  platform: "가용 영역: Compose는 머신 1대에서 실행되므로 랙은 소용이 없고, 노드를 늘려도 컨테이너 장애만 견딥니다. 프로덕션에는 VM, Strimzi, Amazon MSK를 쓰십시오."
  brokers: "브로커: 첫 브로커와 같게, ID와 주소, 스토리지만 달리하여 @{count}대를 추가하고 `kafkalint fix --new`를 다시 실행합니다."
  controllers: "컨트롤러: @{count}대를 추가하고 모든 노드의 쿼럼에 나열한 뒤 `kafkalint fix --new`를 다시 실행합니다."
  zookeeper-servers: "ZooKeeper 서버: @{count}대를 추가하고 `kafkalint fix --new`를 다시 실행합니다."
  inter-broker-listener: >-
    @{name} 리스너를 통한 브로커 간 네트워크 접근. 브로커 간 리스너가 잘못되어 있어 이제 이 리스너로 복제합니다.
  disk: 노드를 실행하는 사용자가 쓸 수 있는 @{paths} 경로의 영구 디스크. Kafka는 lost+found를 거부하므로 상위 디렉터리에 마운트합니다.
  zookeeper-volume: >-
    @{names}의 ZooKeeper 데이터를 보관할 볼륨(아직 없는 경우). 이미지가 데이터를 어디에 두는지는 파일에서 알 수 없습니다. 새
    컨테이너에서 이 데이터가 사라지면, 데이터가 남아 있는 브로커는 클러스터 ID가 맞지 않아 시작되지 않습니다.
  passwords: >-
    비밀번호. 노드는 기존 키스토어를 그대로 사용하므로, 다음 명령을 실행한 뒤 그 인증서에 서명한 CA의 인증서를 tls/ca.crt로 복사합니다:
  host-names: "@{script}의 <host> 자리에 넣을 각 노드의 호스트 이름."
  certificates: "인증서, 키스토어, 비밀번호 (스크립트에는 OpenSSL 3과 keytool이, 키스토어에는 Java 8u301, 11.0.12 이상이 필요):"
  copy: tls/ 아래의 노드별 파일을 해당 노드의 @{directory}에 복사하고 Kafka만 읽을 수 있게 합니다.
  environment-file: >-
    스크립트가 .env에 키스토어 비밀번호를 기록하므로 .gitignore에 .env를 추가합니다. --env-file은 .env를 대체하므로,
    이 옵션으로 Compose를 시작한다면 이 .env도 함께 지정합니다.
  exported-password: >-
    Docker Compose를 실행하는 모든 셸에 설정할 키스토어 비밀번호. .env는 Git이 추적할 수 있으므로 스크립트가 비밀번호를
    기록하지 않습니다:
  copy-to-project: >-
    @{source}의 @{directory} 디렉터리를 @{file} 옆의 tls 디렉터리(모드 700)에, @{variable} 값을 셸이나 추적되지 않는
    .env에 복사합니다. 둘 다 Git에 넣지 마십시오.
  reporter-settings: >-
    브로커 안에서 접속하는 메트릭 리포터 @{name}의 클라이언트 설정. 이제 TLS와 인증 정보가 필요합니다:
    @{prefix}security.protocol 및 같은 접두사의 ssl, sasl 설정.
  principals: >-
    슈퍼 사용자: 노드와 관리자의 principal 중 파일에서 알 수 없는 것이 있습니다. 모든 노드의 super.users에
    추가하지 않으면 노드가 서로를 거부합니다. principal은 `User:` 뒤에 SASL 사용자 이름이나 인증서의 subject를
    붙인 것입니다.
  format: >-
    첫 SCRAM 사용자를 포함해 포맷한 스토리지. `kafka-storage.sh random-uuid`로 클러스터 ID를 하나 만들고,
    각 노드를 처음 시작하기 전에 두 비밀번호 파일이 있는 곳에서 다음을 실행합니다.@{quorum}
  dynamic-quorum: " 동적 쿼럼이므로 컨트롤러에서는 --initial-controllers를 추가합니다."
  zookeeper-users: 첫 SCRAM 사용자. 브로커를 시작하기 전에 ZooKeeper에 만듭니다.
  scram-applications: "애플리케이션별 사용자와 ACL (클라이언트 설정은 tls/admin.properties 참고):"
  certificate-applications: >-
    애플리케이션별 인증서와 ACL. 대부분의 이미지와 오래된 Kafka 버전은 첫 시작 전에 SCRAM 사용자를 만들 수 없어
    인증서를 씁니다. tls/<user>를 @{directory}에 마운트합니다@{on_host}:
  on-host: " (이 머신에서는 그 안의 host.properties 사용)"
  sasl-users: "직접 정의한 SASL 사용자별 ACL:"
  earlier-monitoring: >-
    첫 실행에서 안내한 모니터링 단계 (여기서는 반복하지 않습니다). 추가한 노드에도 JMX exporter를 설치하고 수집
    대상에 넣습니다.
  applications: "애플리케이션별 ACL (<admin-properties>는 슈퍼 사용자의 클라이언트 설정 파일):"
  first-write: "관리자 권한으로 첫 토픽 생성과 쓰기 테스트:"
  start: "그다음 클러스터를 시작하고 모든 브로커가 실행될 때까지 기다립니다:"
  audit: "관리자의 클라이언트 설정으로 이 머신에서 실행 중인 클러스터 검사:"
  service-acls: "@{services}의 ACL (필요한 범위로 좁히고 서비스 재시작):"
  health-check-settings: "@{node} 헬스 체크의 클라이언트 설정. 이제 TLS와 인증 정보가 필요합니다."
  service-settings: "@{service}의 클라이언트 설정. 이제 접속에 TLS와 인증 정보가 필요합니다.@{files}"
  service-files: " 인증서와 client.properties는 @{directory}에 있습니다."
