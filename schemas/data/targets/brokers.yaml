# Self-managed nodes, configured by property files or by the variables of a container.
# The settings depend on each node's listeners: see kafkalint/advice.

fragments:
  directory: |
    mkdir -p tls && chmod 700 tls && echo '*' >> tls/.gitignore
  password: |
    test -s tls/@{name}.secret || openssl rand -hex 16 > tls/@{name}.secret
  password-variable: |
    printf '\n%s=%s\n' @{variable} "$(cat tls/store.secret)" >> .env
  password-file: |
    mkdir -p @{directory} && cp tls/secrets.properties @{directory}
  password-entry: |
    echo "@{name}=$(cat tls/@{name}.secret)" >> tls/secrets.properties
  # Containers run as other users, so the files are readable. The mode of tls protects them.
  authority: |
    test -s tls/ca.key || openssl req -x509 -newkey rsa:3072 -nodes \
      -days 3650 -subj /CN=kafka-ca -keyout tls/ca.key -out tls/ca.crt
    test -s tls/@{truststore} || keytool -importcert -noprompt \
      -file tls/ca.crt -keystore tls/@{truststore} \
      -storetype PKCS12 -storepass:file tls/store.secret
    issue_certificate() {
      mkdir -p "$1" && cp tls/ca.crt tls/@{truststore} "$1"
      openssl req -x509 -CA tls/ca.crt -CAkey tls/ca.key -days 365 \
        -newkey rsa:2048 -nodes -keyout "$1/tls.key" -out "$1/tls.crt" \
        -subj "/CN=$2" -addext basicConstraints=CA:FALSE \
        -addext "subjectAltName=${3:-DNS:$2}"
      openssl pkcs12 -export -in "$1/tls.crt" -inkey "$1/tls.key" \
        -passout file:tls/store.secret -out "$1/@{keystore}"
    @{client_file}  chmod -R a+rX "$1"
    }
  client-file: |
    printf '%s=%s\n' > "$1/client.properties" \
      @{pairs}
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
  service-acls: |
    grant() { @{command} \
      --add --allow-principal @{principal} "$@@"; }
    grant --cluster --operation Describe --operation DescribeConfigs
    grant --group '*' --operation @{group_operation}
    grant --topic '*' @{topic_operations}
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
    Zones: one Compose project runs on one machine, so it cannot meet this requirement. For production, use VMs with systemd, Kubernetes with Strimzi, or Amazon MSK.
  machines: |
    Nodes: add machines until there are three brokers and three controllers or ZooKeeper servers, each with its own configuration. Then run `kafkalint fix --new` again.
  inter-broker-listener: |
    Network access between the brokers on listener @{name}. The inter-broker listener was invalid, so they now replicate through this one.
  disk: |
    A persistent disk at @{paths}, writable by the user that runs the node.
  certificates: |
    Certificates, keystores and passwords. These commands need OpenSSL 3 and keytool; fill in any value in angle brackets. Renew the certificates within a year, and keep tls/ca.key off the nodes.
    @{commands}
  copy: |
    The files of each node: copy the contents of its directory under tls to @{directory} on the node, readable only by the user that runs Kafka.
  environment-file: |
    An entry for .env in .gitignore, because that file now contains the keystore password.
  existing-authority: |
    Trust in your existing certificates, which some listeners keep using: append the certificate of their CA to tls/ca.crt, and add it to the truststores of their clients.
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
    A user and ACLs for each application, once the cluster runs. Its client settings are those of tls/admin.properties, with its own name and password.
    @{commands}
  certificate-applications: |
    A certificate and ACLs for each application, once the cluster runs. Mount its directory at @{directory}; client.properties in it has the client settings.
    @{commands}
  applications: |
    ACLs for each application and service, once the cluster runs. Save the client settings of a super user as tls/admin.properties first.
    @{commands}
  first-write: |
    A first topic and a test write, as the administrator. Create the topics of the applications in the same way.
        @{topics} \
          @{connection} \
          --create --topic first-topic
        echo test | @{producer} \
          @{producer_connection} \
          --sync --topic first-topic
  service-certificate: |
    A certificate for @{service}, before it starts.
    @{commands}
  service-acls: |
    ACLs for @{service}, once the brokers run. Narrow them to what it needs, and then restart it.
    @{commands}
  service-settings: |
    Client settings for @{service}, which now needs TLS and credentials to connect.@{files}
  service-files: " Its certificate and client.properties are in @{directory}."
