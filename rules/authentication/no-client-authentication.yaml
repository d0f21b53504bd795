id: no-client-authentication
title: Listener does not authenticate clients
impact: exposure
severity: {production: critical, test: high, development: low}
escalate:
  - when: listener.is_exempt_loopback
    severity: {production: low, test: low, development: off}
  - when: listener.node.denies_anonymous
    severity: {production: high, test: medium}
  - when: listener.exposure == "public"
    severity: {development: medium}
for: listener
when: listener.is_client
require: listener.can_authenticate && !listener.is_unauthenticated
message:
  - when: cluster.is_msk
    text: Clients can connect without credentials.
  - >-
    {listener.shown_name:Listener|Listeners} {listener.shown_name} {accepts|accept} clients without
    credentials.
anonymous-access: if-external
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_sasl
  - https://kafka.apache.org/documentation/#security_overview
peers:
  - conduktor/AUTH-001
  - conduktor/AUTH-005
  - prowler/kafka_cluster_unrestricted_access_disabled
  - cloudsploit/mskClusterUnauthAccess
  - securityhub/MSK.6
why: >-
  Every client is User:ANONYMOUS, so ACLs cannot distinguish an application from an attacker. Unless
  an authorizer denies it, anyone who reaches the port can read, write and delete topics.
fix:
  summary: Move clients and brokers to SASL_SSL or mutual TLS
  new: Use `SASL_SSL` or mutual TLS for the new listener, or do not add it
  short:
    - when: >-
        environment == "development" && cluster.platform == "compose"
        && is_known(listener.exposure) && listener.exposure == "public"
      text: >-
        Publish the port on `127.0.0.1` if only this machine connects; otherwise use TLS and
        credentials
    - when: "!cluster.can_use_scram && !listener.node.encrypts_replication"
      text: >-
        Add a mutual TLS listener, move clients and brokers to it, then remove
        {listener.shown_name:listener|listeners} {listener.shown_name}
    - when: "!cluster.can_use_scram"
      text: >-
        Add a mutual TLS listener, move clients to it, then remove
        {listener.shown_name:listener|listeners} {listener.shown_name}
    - when: "!listener.node.encrypts_replication"
      text: >-
        Add a `SASL_SSL` listener, move clients and brokers to it, then remove
        {listener.shown_name:listener|listeners} {listener.shown_name}
    - >-
      Add a `SASL_SSL` listener, move clients to it, then remove
      {listener.shown_name:listener|listeners} {listener.shown_name}
  settings: "{listener.node.secured_settings}"
  code: "{listener.node.certificate_mount}"
  stages:
    - >-
      Add the secure listeners with new names and ports. Changing a listener in place disconnects
      its clients and can stop replication.
    - Move the nodes and the clients to them, then remove the old listeners.
  note:
    - when: "!cluster.can_use_scram"
      text: >-
        Clients without SASL get mutual TLS instead of SCRAM, because the brokers need their SCRAM
        user before they first start, and most images and old Kafka versions cannot create it then.
    - >-
      `kafkalint explain no-client-authentication PATH` prints every step, with the certificates,
      users and ACLs, for the configuration files at PATH.
    - when: cluster.platform == "vm" && !cluster.is_running
      text: For a new cluster, `kafkalint fix --new PATH` writes this and lists what you must supply.
    - when: cluster.platform == "compose" && !cluster.is_running && !cluster.has_template
      text: >-
        For a new cluster, `kafkalint fix --new --select tls,authentication,acls PATH` writes this
        and lists what you must supply.
  platforms:
    development local-clients:
      summary: "Publish the port only on this machine: `{listener.loopback_ports}`"
      settings: ""
      stages: []
      note: >-
        Its clients use localhost or a container's name, so they keep working. Recreating the
        container deletes any data that is not on a volume.
    # These platforms always create their standard listeners.
    bitnami-kafka with-secure-listener, cfk with-secure-listener:
      summary: >-
        Move the clients to {listener.secure_alternative.shown_name:listener|listeners}
        {listener.secure_alternative.shown_name}, then give
        {listener.shown_name:listener|listeners} {listener.shown_name} the same TLS and
        authentication settings
      settings: ""
      stages: []
      note: []
    with-secure-listener:
      summary:
        - when: listener.is_inter_broker
          text: >-
            Move the clients and the brokers to {listener.secure_alternative.shown_name:listener|listeners}
            {listener.secure_alternative.shown_name},
            then remove {listener.shown_name:listener|listeners} {listener.shown_name}
        - >-
          Move the clients to {listener.secure_alternative.shown_name:listener|listeners}
          {listener.secure_alternative.shown_name}, then remove
          {listener.shown_name:listener|listeners} {listener.shown_name}
      new: >-
        Let the clients use listener {listener.secure_alternative.shown_name} instead of a new
        listener
      settings: ""
      stages:
        - >-
          Give each client credentials for {listener.secure_alternative.shown_name}, the certificate
          of the brokers' CA and, if there is an authorizer, ACLs. Then switch it to port
          {listener.secure_alternative.client_port}.
        - when: listener.is_inter_broker
          text: >-
            The brokers replicate through {listener.shown_name}, so move them too. `kafkalint
            explain no-client-authentication PATH` prints the steps.
        - Remove {listener.shown_name} once it has no connections.
      note: []
    msk terraform:
      summary: &msk-summary Turn off unauthenticated access and accept only TLS
      new: &msk-new Accept only TLS, and give the clients IAM or SCRAM
      short: &msk-short
        - when: cluster.disables_unauthenticated
          text: Move clients off the plaintext port, then set {assignment}
          argument: {encryption_info.encryption_in_transit.client_broker: TLS}
        - when: cluster.disables_unauthenticated
          text: Move clients off the plaintext port, then accept only TLS
        - when: size(cluster.authentication_methods) > 0
          text: Move clients to {cluster.authentication_methods}, then set {assignment}
          argument: {client_authentication.unauthenticated: false}
        - when: size(cluster.authentication_methods) > 0
          text: >-
            Move the clients to {cluster.authentication_methods}, then turn off unauthenticated
            access
        - text: Move clients to IAM or SCRAM, then set {assignment}
          argument: {client_authentication.unauthenticated: false}
        - Move the clients to IAM or SCRAM, then turn off unauthenticated access
      code: "{cluster.msk_target.client_access}"
      stages: &msk-stages
        - when: "!cluster.has_authentication"
          text: >-
            Enable IAM beside unauthenticated access, and open port 9098 in the security group. IAM
            needs TLS, so change PLAINTEXT to TLS_PLAINTEXT if it is set.
        - >-
          Give every client credentials and permissions, and move it to the bootstrap brokers of its
          authentication method.
        - >-
          Turn off unauthenticated and plaintext access. Keep every authentication method that
          clients use.
      note: []
    msk cloudformation:
      summary: *msk-summary
      new: *msk-new
      short: *msk-short
      code: |
        ClientAuthentication:
          Unauthenticated:
            Enabled: false
          Sasl:
            Iam:
              Enabled: true
        EncryptionInfo:
          EncryptionInTransit:
            ClientBroker: TLS
      stages: *msk-stages
      note: []
    msk pulumi:
      summary: *msk-summary
      new: *msk-new
      short: *msk-short
      code: |
        clientAuthentication:
          unauthenticated: false
          sasl:
            iam: true
        encryptionInfo:
          encryptionInTransit:
            clientBroker: TLS
      stages: *msk-stages
      note: []
    msk:
      summary: *msk-summary
      new: *msk-new
      short: *msk-short
      stages: *msk-stages
      note: []
    strimzi:
      summary: Replace the listener with one that uses TLS and SCRAM in the Kafka resource
      short: >-
        Move clients to a TLS listener with `authentication.type: scram-sha-512`, then remove
        {listener.shown_name:listener|listeners} {listener.shown_name}
      code: "{cluster.strimzi_target.listener}"
      stages:
        - >-
          Add this listener beside the current one, with the same type, an unused name and a free
          port.
        - text: >-
            Create a KafkaUser for each application. This needs spec.entityOperator.userOperator,
            and ACLs if authorization is enabled.
          code: "{cluster.strimzi_target.user_authentication}"
        - >-
          Move the clients to the new port with SASL_SSL, their KafkaUser's Secret and the cluster
          CA certificate, then remove the old listener.
        - when: "!cluster.is_authorizing"
          text: Then enable ACLs, as `kafkalint explain authorizer-missing PATH` shows.
      note: []
    cp-helm-charts:
      note: []
    bitnami-kafka <15.1:
      summary: >-
        Upgrade the chart to 15.1, then set `auth.{listener.chart_protocol}` to `sasl_tls`, with
        each broker's certificate Secret in `auth.tls.existingSecrets`
      short: >-
        Upgrade the chart to 15.1, then set `auth.{listener.chart_protocol}` to `sasl_tls`. That
        disconnects the listener's clients
      code: |
        auth:
          {listener.chart_protocol}: sasl_tls
      stages: []
      note: &interruption >-
        Clients of this listener are disconnected until they have credentials and the CA
        certificate. To avoid that, add a second listener and move them to it first.
    bitnami-kafka <24:
      summary: >-
        Set `auth.{listener.chart_protocol}` to `sasl_tls`, with a Secret of certificates for each
        broker in `auth.tls.existingSecrets`
      short: >-
        Set `auth.{listener.chart_protocol}` to `sasl_tls`, with `auth.tls.existingSecrets`. That
        disconnects the listener's clients
      code: |
        auth:
          {listener.chart_protocol}: sasl_tls
      stages: []
      note:
        - *interruption
        - when: "!cluster.is_authorizing"
          text: Then enable ACLs, as `kafkalint explain authorizer-missing PATH` shows.
    bitnami-kafka:
      summary: >-
        Use `SASL_SSL` for the listener in the chart's values, with certificates in
        `tls.existingSecret`
      short: >-
        Move clients to a second listener, then switch {listener.shown_name:listener|listeners}
        {listener.shown_name} to `SASL_SSL`, with certificates in `tls.existingSecret`
      code: |
        listeners:
          {listener.name == "EXTERNAL" ? "external" : "client"}:
            protocol: SASL_SSL
      stages: []
      note:
        - *interruption
        - when: "!cluster.is_authorizing"
          text: Then enable ACLs, as `kafkalint explain authorizer-missing PATH` shows.
    cfk:
      summary: Require TLS and authentication on the listener in the Kafka resource
      short: >-
        Move clients to a second listener, then set `tls` and `authentication` on
        {listener.shown_name:listener|listeners} {listener.shown_name}
      code: |
        spec:
          listeners:
            {lower(listener.name)}:  # for a custom listener, its entry under custom
              tls:
                enabled: true
              authentication:
                type: plain
                jaasConfig:
                  secretRef: kafka-credentials
      stages: []
      note: *interruption
    koperator:
      summary: "Set `type: ssl` on the listener under `spec.listenersConfig`"
      short:
        - when: listener.is_inter_broker
          text: >-
            Move clients and brokers to a second listener, then set `type: ssl` on
            {listener.shown_name:listener|listeners} {listener.shown_name}
        - >-
          Move clients to a second listener, then set `type: ssl` on
          {listener.shown_name:listener|listeners} {listener.shown_name}
      stages: []
      note: *interruption
runbook:
  - title: Provide the listener settings
    when: "!plan.is_known"
    stop: true
    note:
      - >-
        The procedure depends on the listeners and protocols of every node, and these files do not
        show all of them. Run this command on the server.properties files that the nodes start with.
  - title: Provide the files of the controllers
    when: plan.lacks_controllers
    stop: true
    note:
      - >-
        The controllers have to change too, but they are not in these files. Run this command on the
        files of all brokers and controllers together.
  - title: Prepare
    when: >-
      size(plan.moves) > 0 || !node.has_authorizer || node.allows_everyone ||
      node.has_anonymous_super_user
    note:
      - >-
        These steps lead to TLS, authentication and ACLs. Steps that the files show as done are
        omitted. Save this output, and finish each step on all nodes, including any that are not in
        these files, before you begin the next.
      - when: plan.uses_client_certificates && !cluster.can_use_scram
        text: >-
          Clients get mutual TLS instead of SCRAM, because the brokers need their SCRAM user before
          they first start, and most images and old Kafka versions cannot create it then.
      - >-
        Replace every value in angle brackets. Use long random passwords of letters and digits, and
        keep them out of version control and the shell history.
      - >-
        For a rolling restart, run `kafkalint check` on the edited files. It fails until the last
        step, but must report nothing that does not work as written. Then restart one node at a time,
        each when `kafkalint can-stop ID --wait 600 --bootstrap HOST:PORT` allows it. Use the address
        that the clients use at that time, and add `--command-config FILE` with an administrator's
        settings if it needs credentials. If a partition or the quorum cannot spare a node, first
        add replicas and voters, or plan downtime.
      - when: has(node.container)
        text: >-
          New settings recreate the container. Make sure first that its data is on a persistent
          volume, or the data is lost.
      - when: change.needs_downtime
        text: One of the steps stops the whole cluster. Plan a maintenance window.
      - when: cluster.platform == "compose"
        text: Restart a node with this command.
        code: "{cluster.compose_command} up -d --no-deps SERVICE"
      - when: cluster.platform == "kubernetes"
        text: >-
          Settings are shown for each pod. Where pods share a template, keep the variables from
          which it builds host names.
      - when: "!plan.adds_scram && !plan.issues_client_certificates"
        text: Save a super user's client settings for the secure listener as <admin-properties>.
  - title: Create the certificates and passwords
    when: size(plan.file_commands) > 0
    note:
      - text: >-
          These commands need OpenSSL 3 and keytool, and the stores need Java 8u301, 11.0.12 or
          later. Add any other name under which a node is reached, and renew the certificates within
          a year. Keep tls/ca.key off the nodes, because its owner can act as a node.
        code: "{plan.file_commands}"
      - when: "!change.needs_keystore"
        text: Append the certificate of the CA of the existing keystores to tls/ca.crt.
      - when: change.files.uses_variable && !cluster.has_tracked_env_file
        text: Keep .env out of version control.
      - when: change.files.uses_variable && cluster.has_tracked_env_file
        text: >-
          Git may track .env, so the password is not added to it. Run this in every shell that runs
          Docker Compose.
        code: "{cluster.password_export}"
      - >-
        Mount the directory of each node at {change.files.directory}, or copy its files there and
        make them readable only by the user that runs Kafka.
      - Verify that the user that runs Kafka can read every file in {change.files.directory}.
  - title: Create the SCRAM users
    when: plan.adds_scram
    note:
      - text: >-
          Create a user for the brokers, one for the administrator, and one for each application.
          The commands replace the password of an existing user with the same name.
        code: "{plan.user_commands}"
      - when: "!node.is_kraft"
        text: ZooKeeper stores the credentials and ACLs, so let only the brokers reach it.
      - text: Verify that this lists every user.
        code: |
          kafka-configs.sh {plan.current_connection_argument} \
            --describe --entity-type users
  - title: Add secure listeners beside the current ones
    restarts: true
    when: size(plan.new_ports) > 0 || change.is_adding
    note:
      - text: >-
          Add the listeners. Make each new port ({plan.new_ports}) reachable in the same way as the
          port that it replaces.
        settings: "{change.addition_settings}"
      - text: Configure TLS and authentication for them.
        settings: "{change.credential_settings}"
      - when: size(change.quorum_moves) > 0 && plan.adds_scram
        text: >-
          The controller listener uses mutual TLS, because SCRAM credentials are stored in the
          metadata log that the controllers themselves serve.
      - when: change.is_adding && !change.needs_keystore
        text: >-
          The new listeners use the existing keystore. Check that its certificate covers their host
          names and allows client authentication, and that every node's truststore contains its CA.
      - when: node.has_authorizer
        text: >-
          Make the new principals super users before the nodes use them. A certificate has its full
          subject as its principal.
        settings: super.users={plan.super_users}
      - &restart Do a rolling restart.
      - &verify
        text: Verify that this connects through the secure listener, and prints no partition.
        code: "{plan.replication_check}"
  - title: Move the traffic between the nodes
    restarts: true
    when: size(change.switch_settings) > 0
    note:
      - text: Make the nodes connect to the new listeners.
        settings: "{change.switch_settings}"
      - when: change.sets_inter_broker_protocol
        text: >-
          Remove security.inter.broker.protocol. Kafka fails to start if inter.broker.listener.name
          is set too.
      - when: change.needs_downtime
        text: >-
          Stop all nodes, then start them with the new settings. This needs downtime, because the
          Bitnami image may reject two controller listeners.
      - when: "!change.needs_downtime"
        text: *restart
      - *verify
  - title: Move the clients
    when: size(plan.client_addresses) > 0
    note:
      - when: node.has_authorizer
        text: >-
          First give each new user the access that its application has today. While
          allow.everyone.if.no.acl.found is true, skip resources without ACLs, because the first ACL
          denies all other clients.
        code: &grant "{plan.grant_command}"
      - text: >-
          Give every client the new addresses, including health checks, exporters and Kafka Connect.
        code: "{plan.client_addresses}"
      - when: plan.uses_client_certificates
        text: >-
          In the same change, give each client security.protocol=SSL, a certificate from the
          brokers' CA, and the certificate of that CA.
      - when: plan.issues_client_certificates
        text: This command creates them, with a client.properties for {change.files.directory}.
        code: "{plan.application_certificate_command}"
      - when: plan.moves.exists(move, move.protocol == "SASL_SSL")
        text: >-
          In the same change, give each client its credentials and the certificate of the brokers'
          CA. For a listener with SCRAM:
        code: |
          security.protocol=SASL_SSL
          sasl.mechanism=SCRAM-SHA-512
          # Java
          sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="<user>" password="<user-password>";
          ssl.truststore.type=PEM
          ssl.truststore.location=tls/ca.crt
          # librdkafka
          sasl.username=<user>
          sasl.password=<user-password>
          ssl.ca.location=tls/ca.crt
      - text: >-
          Verify on each broker that this lists no connection to the old listeners. The last column
          is the client's address. Repeat it while occasional clients, such as nightly jobs, run.
        code: "{plan.old_connections_command}"
      - when: has(node.container)
        text: >-
          Run it in the container's network namespace, or watch connection-count for each listener in
          kafka.server:type=socket-server-metrics.
  - title: Remove the old listeners
    restarts: true
    when: size(change.removal_settings) > 0
    note:
      - text: >-
          When nothing connects to {plan.old_listeners} any more, set the following, delete the
          settings of the old listeners, and close their ports.
        settings: "{change.removal_settings}"
      - when: node.is_kraft && size(plan.client_addresses) > 0 && !plan.uses_client_certificates
        text: >-
          SCRAM users are stored with the data, so a cluster that starts with empty storage has
          none. Make your provisioning format new storage with `kafka-storage.sh format
          --ignore-formatted --add-scram` for kafka-node and kafka-admin.
      - *restart
      - *verify
  - title: Enable the authorizer
    restarts: true
    when: "!node.has_authorizer"
    note:
      - when: "!is_known(node.has_authorizer)"
        text: >-
          The files do not show whether there is an authorizer. If there is one, skip this step.
      - text: Kafka accepts ACLs only with an authorizer, so let it allow everything at first.
        settings: |
          authorizer.class.name={is_known(node.suitable_authorizer) ? node.suitable_authorizer : "<authorizer-class>"}
          super.users={plan.final_super_users}
          allow.everyone.if.no.acl.found=true
      - &principals >-
        super.users must contain the administrator and the principal of every node on the
        inter-broker and controller listeners, or the nodes lock each other out. A principal is the
        SASL user name, or the full subject of the certificate, after any principal mapping rules.
      - *restart
      - text: Verify that this succeeds. It fails without an authorizer.
        code: &list-acls "{plan.list_acls_command}"
  - title: Check the super users
    when: node.has_authorizer && node.allows_everyone && size(plan.new_ports) == 0
    note:
      - *principals
      - text: If one is missing, add it and do a rolling restart.
        settings: super.users={plan.final_super_users}
      - *verify
  - title: Create the ACLs
    when: "!node.has_authorizer || node.allows_everyone"
    note:
      - >-
        Set the logger kafka.authorizer.logger to DEBUG for a while to see which principal uses
        which resource. The first ACL of a resource denies all other clients, so create all of its
        ACLs together.
      - when: is_known(cluster.is_authorizing) && !cluster.is_authorizing
        text: Keep all users allowed until their ACLs are complete.
        code: "{plan.allow_everyone_command}"
      - text: >-
          Allow each application its topics and groups. Omit the role that it does not need. Add
          --transactional-id for a transactional producer, and --idempotent before Kafka 2.8.
        code: *grant
      - when: is_known(cluster.is_authorizing) && !cluster.is_authorizing
        text: >-
          Remove the temporary ACLs. If a client is denied, adding them again restores its access at
          once.
        code: "{plan.revoke_everyone_command}"
      - text: Verify that this lists the topics and groups of every application.
        code: *list-acls
      - when: is_known(cluster.is_authorizing) && !cluster.is_authorizing
        text: >-
          To undo this step, first add the temporary ACLs again, and remove them last. Otherwise a
          client that loses its ACLs is denied while any other ACL matches its topic or group.
      - when: "!is_known(cluster.is_authorizing) || cluster.is_authorizing"
        text: >-
          To undo this step for a resource that had no ACLs, remove all of its ACLs at once, with
          `--remove --force`, the resource and no principal. A client that loses its ACLs is denied
          while any other ACL matches its topic or group.
  - title: Deny everything else
    restarts: true
    when: "!node.has_authorizer || node.allows_everyone || node.has_anonymous_super_user"
    note:
      - text: When every client has its ACLs, deny access without one.
        settings: |
          super.users={plan.final_super_users}
      - >-
        Remove allow.everyone.if.no.acl.found from every node, so that Kafka's default of false
        applies. Brokers hide an explicit value, so `kafkalint live` could not confirm it.
      - when: node.has_authorizer
        text: *principals
      - *restart
      - *verify
      - "`kafkalint check` now shows TLS, authentication and ACLs as met."
ko:
  title: 리스너가 클라이언트를 인증하지 않습니다
  message:
    - 클라이언트가 인증 없이 접속할 수 있습니다.
    - "{listener.shown_name} 리스너에 인증 없이 접속할 수 있습니다."
  why: >-
    모든 클라이언트가 User:ANONYMOUS가 되어 ACL로 애플리케이션과 공격자를 구분할 수 없습니다.
    인가자가 막지 않는 한 포트에 접속할 수 있는 누구나 토픽을 읽고 쓰고 삭제할 수 있습니다.
  fix:
    summary: 클라이언트와 브로커를 SASL_SSL 또는 상호 TLS로 옮깁니다
    new: 새 리스너에 `SASL_SSL` 또는 상호 TLS를 사용하거나 리스너를 추가하지 않습니다
    short:
      - 이 머신에서만 접속한다면 포트를 `127.0.0.1`에 공개하고, 아니면 TLS와 인증을 사용합니다
      - >-
        상호 TLS 리스너를 추가하고 클라이언트와 브로커를 옮긴 뒤 {listener.shown_name} 리스너를
        제거합니다
      - 상호 TLS 리스너를 추가하고 클라이언트를 옮긴 뒤 {listener.shown_name} 리스너를 제거합니다
      - >-
        `SASL_SSL` 리스너를 추가하고 클라이언트와 브로커를 옮긴 뒤 {listener.shown_name} 리스너를
        제거합니다
      - >-
        `SASL_SSL` 리스너를 추가하고 클라이언트를 옮긴 뒤 {listener.shown_name} 리스너를 제거합니다
    stages:
      - >-
        보안 리스너를 새 이름과 포트로 추가합니다. 사용 중인 리스너를 직접 바꾸면 클라이언트 연결이 끊기고 복제가 멈출 수
        있습니다.
      - 노드와 클라이언트를 새 리스너로 옮긴 뒤 기존 리스너를 제거합니다.
    note:
      - >-
        SASL을 쓰지 않는 클라이언트에는 SCRAM 대신 상호 TLS를 적용합니다. 브로커의 SCRAM 사용자는 첫 시작 전에 있어야
        하는데, 대부분의 이미지와 오래된 Kafka 버전은 그 시점에 사용자를 만들 수 없기 때문입니다.
      - >-
        `kafkalint explain no-client-authentication PATH` 명령은 PATH의 설정
        파일에 맞춰 인증서, 사용자, ACL을 포함한 모든 단계를 출력합니다.
      - >-
        새 클러스터라면 `kafkalint fix --new PATH`가 이 설정을 작성하고 직접 준비할 항목을
        알려 줍니다.
      - >-
        새 클러스터라면 `kafkalint fix --new --select tls,authentication,acls PATH`가 이 설정을
        작성하고 직접 준비할 항목을 알려 줍니다.
    platforms:
      development local-clients:
        summary: 포트를 `{listener.loopback_ports}` 형식으로 이 머신에만 공개합니다
        note: >-
          클라이언트가 localhost나 컨테이너 이름을 사용하므로 계속 동작합니다. 컨테이너를 다시 만들면 볼륨에 없는 데이터는 삭제됩니다.
      bitnami-kafka with-secure-listener, cfk with-secure-listener:
        summary: >-
          클라이언트를 {listener.secure_alternative.shown_name} 리스너로 옮긴 뒤 {listener.shown_name} 리스너에도 같은
          TLS와 인증 설정을 적용합니다
      with-secure-listener:
        summary:
          - >-
            클라이언트와 브로커를 {listener.secure_alternative.shown_name} 리스너로 옮긴 뒤 {listener.shown_name}
            리스너를 제거합니다
          - >-
            클라이언트를 {listener.secure_alternative.shown_name} 리스너로 옮긴 뒤 {listener.shown_name} 리스너를
            제거합니다
        new: 새 리스너 대신 {listener.secure_alternative.shown_name} 리스너를 사용합니다
        stages:
          - >-
            각 클라이언트에 {listener.secure_alternative.shown_name} 리스너의 인증 정보와 브로커 CA 인증서를 주고,
            인가자가 있다면 ACL도 부여합니다. 그다음 {listener.secure_alternative.client_port} 포트로 전환합니다.
          - >-
            브로커가 {listener.shown_name} 리스너로 복제하므로 브로커도 옮깁니다. 절차는 `kafkalint explain
            no-client-authentication PATH` 명령이 출력합니다.
          - 연결이 없어지면 {listener.shown_name} 리스너를 제거합니다.
      msk terraform:
        summary: &ko-msk-summary 인증 없는 접근을 끄고 TLS만 허용합니다
        new: &ko-msk-new TLS만 허용하고 클라이언트에 IAM 또는 SCRAM을 설정합니다
        short: &ko-msk-short
          - 클라이언트를 평문 포트에서 옮긴 뒤 {assignment} 설정을 적용합니다
          - 클라이언트를 평문 포트에서 옮긴 뒤 TLS만 허용합니다
          - >-
            클라이언트를 {cluster.authentication_methods} 인증으로 옮긴 뒤 {assignment} 설정을
            적용합니다
          - 클라이언트를 {cluster.authentication_methods} 인증으로 옮긴 뒤 인증 없는 접근을 끕니다
          - 클라이언트를 IAM 또는 SCRAM으로 옮긴 뒤 {assignment} 설정을 적용합니다
          - 클라이언트를 IAM 또는 SCRAM으로 옮긴 뒤 인증 없는 접근을 끕니다
        stages: &ko-msk-stages
          - >-
            인증 없는 접근을 둔 채 IAM을 켜고 보안 그룹에서 9098 포트를 엽니다. IAM에는 TLS가 필요하므로
            PLAINTEXT로 설정되어 있다면 TLS_PLAINTEXT로 바꿉니다.
          - 모든 클라이언트에 인증 정보와 권한을 주고, 해당 인증 방식의 부트스트랩 브로커로 옮깁니다.
          - 인증 없는 접근과 평문 접근을 끕니다. 클라이언트가 사용하는 인증 방식은 모두 유지합니다.
      msk cloudformation:
        summary: *ko-msk-summary
        new: *ko-msk-new
        short: *ko-msk-short
        stages: *ko-msk-stages
      msk pulumi:
        summary: *ko-msk-summary
        new: *ko-msk-new
        short: *ko-msk-short
        stages: *ko-msk-stages
      msk:
        summary: *ko-msk-summary
        new: *ko-msk-new
        short: *ko-msk-short
        stages: *ko-msk-stages
      strimzi:
        summary: Kafka 리소스에서 리스너를 TLS와 SCRAM을 사용하는 리스너로 교체합니다
        short: >-
          `authentication.type: scram-sha-512`인 TLS 리스너로 클라이언트를 옮긴 뒤
          {listener.shown_name} 리스너를 제거합니다
        stages:
          - 기존 리스너 옆에 같은 type, 사용하지 않는 이름과 포트로 이 리스너를 추가합니다.
          - >-
            애플리케이션마다 KafkaUser를 만듭니다. spec.entityOperator.userOperator가
            필요하며, 인가가 켜져 있다면 ACL도 필요합니다.
          - >-
            클라이언트에 SASL_SSL, KafkaUser의 Secret, 클러스터 CA 인증서를 설정해 새 포트로
            옮긴 뒤 기존 리스너를 제거합니다.
          - >-
            그다음 `kafkalint explain authorizer-missing PATH`의 안내대로 ACL을
            켭니다.
      bitnami-kafka <15.1:
        summary: >-
          차트를 15.1로 업그레이드한 뒤 `auth.{listener.chart_protocol}` 값을 `sasl_tls`로 설정하고,
          브로커별 인증서 Secret을 `auth.tls.existingSecrets`에 지정합니다
        short: >-
          차트를 15.1로 업그레이드한 뒤 `auth.{listener.chart_protocol}: sasl_tls`와
          `auth.tls.existingSecrets`를 설정합니다. 이 리스너의 클라이언트는 연결이 끊깁니다
        note: &ko-interruption >-
          이 리스너의 클라이언트는 인증 정보와 CA 인증서를 설정할 때까지 연결이 끊깁니다. 이를 피하려면 먼저
          리스너를 하나 더 추가해 클라이언트를 옮기십시오.
      bitnami-kafka <24:
        summary: >-
          `auth.{listener.chart_protocol}` 값을 `sasl_tls`로 설정하고, 브로커별 인증서 Secret을
          `auth.tls.existingSecrets`에 지정합니다
        short: >-
          `auth.{listener.chart_protocol}: sasl_tls`와 `auth.tls.existingSecrets`를 설정합니다. 이
          리스너의 클라이언트는 연결이 끊깁니다
        note:
          - *ko-interruption
          - 그다음 `kafkalint explain authorizer-missing PATH`의 안내대로 ACL을 켭니다.
      bitnami-kafka:
        summary: >-
          차트 values에서 리스너에 `SASL_SSL`을 사용하고 인증서는 `tls.existingSecret`에 지정합니다
        short: >-
          클라이언트를 다른 리스너로 옮긴 뒤 {listener.shown_name} 리스너를 `SASL_SSL`로 전환하고
          인증서는 `tls.existingSecret`에 지정합니다
        note:
          - *ko-interruption
          - >-
            그다음 `kafkalint explain authorizer-missing PATH`의 안내대로 ACL을
            켭니다.
      cfk:
        summary: Kafka 리소스에서 리스너에 TLS와 인증을 요구합니다
        short: >-
          클라이언트를 다른 리스너로 옮긴 뒤 {listener.shown_name} 리스너에 `tls` 및
          `authentication` 설정을 적용합니다
        note: *ko-interruption
      koperator:
        summary: "`spec.listenersConfig`의 리스너에 `type: ssl` 설정을 지정합니다"
        short:
          - >-
            클라이언트와 브로커를 다른 리스너로 옮긴 뒤 {listener.shown_name} 리스너에 `type: ssl`
            설정을 적용합니다
          - >-
            클라이언트를 다른 리스너로 옮긴 뒤 {listener.shown_name} 리스너에 `type: ssl` 설정을
            적용합니다
        note: *ko-interruption
  runbook:
    - title: 리스너 설정 제공
      note:
        - >-
          절차는 모든 노드의 리스너와 프로토콜에 따라 달라지는데, 이 파일들만으로는 전부 알 수 없습니다. 노드가 실제로
          시작할 때 사용하는 server.properties 파일들로 이 명령을 실행하십시오.
    - title: 컨트롤러 파일 제공
      note:
        - >-
          컨트롤러도 변경해야 하지만 이 파일들에는 없습니다. 모든 브로커와 컨트롤러의 파일을 함께 지정해 이 명령을
          실행하십시오.
    - title: 준비
      note:
        - >-
          다음 단계를 따르면 TLS, 인증, ACL이 적용됩니다. 파일에서 완료된 것으로 확인되는 단계는 생략됩니다. 이
          출력을 저장해 두고, 이 파일들에 없는 노드를 포함해 모든 노드에서 한 단계를 마친 뒤 다음 단계로
          넘어가십시오.
        - >-
          클라이언트에는 SCRAM 대신 상호 TLS를 적용합니다. 브로커의 SCRAM 사용자는 첫 시작 전에 있어야 하는데, 대부분의
          이미지와 오래된 Kafka 버전은 그 시점에 사용자를 만들 수 없기 때문입니다.
        - >-
          꺾쇠괄호 안의 값은 모두 바꾸십시오. 비밀번호는 영문자와 숫자로 길고 무작위하게 만들고, 버전 관리와 셸 기록에
          남기지 마십시오.
        - >-
          롤링 재시작 전에는 수정한 파일을 `kafkalint check`로 검사합니다. 마지막 단계까지는 검사에 실패하지만, 작성된
          대로 동작하지 않는 설정은 없어야 합니다. 그런 다음
          `kafkalint can-stop ID --wait 600 --bootstrap HOST:PORT` 명령이 허용할 때마다 노드를 한 대씩
          재시작합니다. 그 시점에 클라이언트가 쓰는 주소를 사용하고, 인증이 필요하면 관리자 설정을
          `--command-config FILE`로 지정합니다. 파티션이나 쿼럼에 여유 노드가 없으면 먼저 복제본과 투표자를
          추가하거나 중단 시간을 계획하십시오.
        - >-
          설정을 바꾸면 컨테이너가 다시 만들어집니다. 먼저 데이터가 영구 볼륨에 있는지 확인하십시오. 그렇지 않으면
          데이터가 사라집니다.
        - 클러스터 전체를 중지하는 단계가 하나 있습니다. 점검 시간을 계획하십시오.
        - 노드는 다음 명령으로 재시작합니다.
        - 설정은 파드별로 표시됩니다. 파드들이 템플릿을 공유한다면 호스트 이름을 만드는 변수를 그대로 유지하십시오.
        - 보안 리스너에 접속할 슈퍼 유저의 클라이언트 설정을 <admin-properties> 파일로 저장합니다.
    - title: 인증서와 비밀번호 생성
      note:
        - >-
          이 명령에는 OpenSSL 3과 keytool이, 스토어에는 Java 8u301, 11.0.12 이상이 필요합니다.
          노드에 접속할 때 쓰는 다른 이름이 있으면
          추가하고, 인증서는 1년 안에 갱신하십시오. tls/ca.key가 있으면 노드를 사칭할 수 있으므로
          노드에 두지 마십시오.
        - 기존 키스토어의 CA 인증서를 tls/ca.crt에 덧붙입니다.
        - .env는 버전 관리에 넣지 마십시오.
        - >-
          .env는 Git이 추적할 수 있으므로 비밀번호를 기록하지 않습니다. Docker Compose를 실행하는 모든 셸에서
          다음을 실행합니다.
        - >-
          각 노드의 디렉터리를 {change.files.directory}에 마운트하거나, 파일을 그곳에 복사하고
          Kafka를 실행하는 사용자만 읽을 수 있게 합니다.
        - Kafka를 실행하는 사용자가 {change.files.directory}의 모든 파일을 읽을 수 있는지 확인합니다.
    - title: SCRAM 사용자 생성
      note:
        - >-
          브로커용, 관리자용, 그리고 애플리케이션별 사용자를 만듭니다. 같은 이름의 사용자가 이미 있으면
          비밀번호가 바뀝니다.
        - 인증 정보와 ACL은 ZooKeeper에 저장되므로 브로커만 ZooKeeper에 접속할 수 있게 하십시오.
        - 이 명령이 모든 사용자를 출력하는지 확인합니다.
    - title: 기존 리스너 옆에 보안 리스너 추가
      note:
        - >-
          리스너를 추가합니다. 새 포트({plan.new_ports})는 각각 대체할 포트와 같은 방식으로 접속할 수
          있게 합니다.
        - 새 리스너의 TLS와 인증을 설정합니다.
        - >-
          SCRAM 인증 정보는 컨트롤러가 제공하는 메타데이터 로그에 저장되므로 컨트롤러 리스너에는 상호 TLS를
          사용합니다.
        - >-
          새 리스너는 기존 키스토어를 사용합니다. 인증서에 새 리스너의 호스트 이름이 있고 클라이언트 인증 용도가
          허용되는지, 모든 노드의 트러스트스토어에 그 CA가 있는지 확인하십시오.
        - >-
          노드가 새 principal을 사용하기 전에 슈퍼 유저로 지정합니다. 인증서의 principal은 전체
          subject입니다.
        - &ko-restart 롤링 재시작을 합니다.
        - &ko-verify 이 명령이 보안 리스너로 접속하고 파티션을 출력하지 않는지 확인합니다.
    - title: 노드 간 통신 전환
      note:
        - 노드가 새 리스너로 접속하도록 설정합니다.
        - >-
          security.inter.broker.protocol을 제거합니다.
          inter.broker.listener.name과 함께 설정하면 Kafka가 시작되지 않습니다.
        - >-
          모든 노드를 중지한 뒤 새 설정으로 시작합니다. Bitnami 이미지는 컨트롤러 리스너 두 개를 거부할 수 있어
          중단 시간이 필요합니다.
        - *ko-restart
        - *ko-verify
    - title: 클라이언트 전환
      note:
        - >-
          먼저 새 사용자마다 해당 애플리케이션이 지금 가진 권한을 부여합니다.
          allow.everyone.if.no.acl.found가 true인 동안에는 ACL이 없는 리소스를
          건너뛰십시오. 첫 ACL이 생기면 다른 클라이언트가 모두 거부됩니다.
        - 헬스 체크, 익스포터, Kafka Connect를 포함한 모든 클라이언트에 새 주소를 설정합니다.
        - >-
          같은 변경에서 클라이언트마다 security.protocol=SSL, 브로커 CA가 발급한 인증서, 그 CA의
          인증서를 설정합니다.
        - 다음 명령은 인증서와 {change.files.directory}용 client.properties를 만듭니다.
        - "같은 변경에서 클라이언트마다 인증 정보와 브로커 CA의 인증서를 설정합니다. SCRAM 리스너의 경우:"
        - >-
          각 브로커에서 이 명령이 기존 리스너의 연결을 출력하지 않는지 확인합니다. 마지막 열이 클라이언트 주소입니다.
          야간 작업처럼 가끔 접속하는 클라이언트가 실행될 때에도 확인하십시오.
        - >-
          컨테이너의 네트워크 네임스페이스에서 실행하거나, kafka.server:type=socket-server-metrics에서 리스너별
          connection-count를 확인합니다.
    - title: 기존 리스너 제거
      note:
        - >-
          기존 리스너({plan.old_listeners})에 연결이 없어지면 아래와 같이 설정하고 기존 리스너의 설정을 지운 뒤
          포트를 닫습니다.
        - >-
          SCRAM 사용자는 데이터와 함께 저장되므로 빈 스토리지로 시작한 클러스터에는 사용자가 없습니다.
          새 스토리지를 `kafka-storage.sh format --ignore-formatted
          --add-scram`으로 포맷해 kafka-node와 kafka-admin을 만들도록 하십시오.
        - *ko-restart
        - *ko-verify
    - title: 인가자 활성화
      note:
        - 파일만으로는 인가자가 있는지 알 수 없습니다. 이미 있다면 이 단계를 건너뛰십시오.
        - Kafka는 인가자가 있어야 ACL을 받으므로 처음에는 모든 접근을 허용합니다.
        - &ko-principals >-
          super.users에는 관리자와, 브로커 간 리스너 및 컨트롤러 리스너에서 각 노드가 사용하는
          principal이 모두 있어야 합니다. 그렇지 않으면 노드가 서로를 차단합니다. principal은 SASL
          사용자 이름 또는 인증서의 전체 subject에 매핑 규칙을 적용한 값입니다.
        - *ko-restart
        - 이 명령이 성공하는지 확인합니다. 인가자가 없으면 실패합니다.
    - title: 슈퍼 유저 확인
      note:
        - *ko-principals
        - 빠진 principal이 있으면 추가하고 롤링 재시작을 합니다.
        - *ko-verify
    - title: ACL 생성
      note:
        - >-
          kafka.authorizer.logger 로거를 한동안 DEBUG로 설정해 어떤 principal이 어떤
          리소스를 쓰는지 확인합니다. 리소스에 첫 ACL이 생기면 다른 클라이언트는 모두 거부되므로 그 리소스의 ACL은
          한꺼번에 만드십시오.
        - ACL이 모두 준비될 때까지 모든 사용자를 임시로 허용합니다.
        - >-
          애플리케이션마다 필요한 토픽과 그룹을 허용합니다. 필요 없는 역할은 뺍니다. 트랜잭션 프로듀서에는
          --transactional-id를, Kafka 2.8 이전에는 --idempotent를 추가합니다.
        - 임시 ACL을 제거합니다. 거부되는 클라이언트가 있으면 임시 ACL을 다시 추가해 즉시 복구할 수 있습니다.
        - 이 명령이 모든 애플리케이션의 토픽과 그룹을 출력하는지 확인합니다.
        - >-
          이 단계를 되돌리려면 임시 ACL을 먼저 다시 추가하고 맨 마지막에 제거하십시오. 그러지 않으면 토픽이나 그룹에 다른 ACL이
          남아 있는 동안 ACL을 잃은 클라이언트가 거부됩니다.
        - >-
          원래 ACL이 없던 리소스에서 이 단계를 되돌리려면 principal 없이 리소스와 `--remove --force`만 지정해 모든 ACL을 한꺼번에
          제거하십시오. 토픽이나 그룹에 다른 ACL이 남아 있는 동안에는 ACL을 잃은 클라이언트가 거부됩니다.
    - title: 그 밖의 접근 거부
      note:
        - 모든 클라이언트에 ACL이 생기면 ACL이 없는 접근을 거부합니다.
        - >-
          모든 노드에서 allow.everyone.if.no.acl.found를 제거해 Kafka 기본값인 false가 적용되게 합니다.
          명시한 값은 브로커가 숨기므로 `kafkalint live`로 확인할 수 없습니다.
        - *ko-principals
        - *ko-restart
        - *ko-verify
        - 이제 `kafkalint check`에서 TLS, 인증, ACL이 충족으로 표시됩니다.
examples:
  - bad: compose
    name: only the inter-broker listener requires authentication
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: BROKERS://kafka:9092,CLEAR://kafka:9093
            # finding: no-client-authentication
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: BROKERS:SASL_SSL,CLEAR:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: BROKERS
  - bad: compose
    name: the image is configured to allow it
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            ALLOW_PLAINTEXT_LISTENER: "yes"
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
            # finding: no-client-authentication
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
  - bad: swarm
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          deploy: {mode: global}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            # finding: no-client-authentication
            KAFKA_LISTENERS: PLAINTEXT://:9092
  - bad: server.properties
    name: Kafka listens on PLAINTEXT://:9092 by default
    text: |
      # finding: no-client-authentication
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: server.properties
    name: an old listener without authentication beside a new one with it
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: no-client-authentication
      listeners=PLAINTEXT://:9092,SASL_SSL://:9093
  - bad: compose
    name: in development, only if the port is published
    environment: development
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          ports: ["9092:9092"]
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            # finding: no-client-authentication
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
  - good: server.properties
    name: an inter-broker listener
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=PLAINTEXT://:9091,SASL_SSL://:9092
      security.inter.broker.protocol=PLAINTEXT
  - good: server.properties
    name: mutual TLS
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9092
      security.inter.broker.protocol=SSL
      ssl.client.auth=required
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: CLIENTS
            KAFKA_SSL_CLIENT_AUTH: required
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners={{ kafka_listeners }}
