# Kafka, KafkaNodePool, KafkaTopic and KafkaUser, from Strimzi's CRDs. The paths omit `spec`,
# `spec.kafka` and `spec.zookeeper`. Of `metadata`, only Strimzi's own annotations are looked up.
#
# Avoid wildcards where a new field could break a requirement: a test compares this table with
# operators/strimzi_schemas.json.

repeated-below: [spec, kafka, zookeeper]
read: [
  metadata.annotations.strimzi.io/kraft, metadata.annotations.strimzi.io/internal-cluster-security,
  config.*, partitions, replicas, roles, topicName, version, rack.topologyKey,
  storage.type, storage.volumes.type,
  listeners.name, listeners.port, listeners.type, listeners.tls, listeners.authentication.type,
  listeners.authentication.sasl, listeners.authentication.listenerConfig.*,
  authentication.type, authorization.authorizerClass, authorization.superUsers,
  authorization.acls.host, authorization.acls.operation, authorization.acls.operations,
  authorization.acls.type, authorization.acls.resource.name, authorization.acls.resource.type,
  authorization.acls.resource.patternType,
  metricsConfig.type, metricsConfig.valueFrom.configMapKeyRef.*, metricsConfig.values.allowList,
  kafkaExporter.groupRegex, kafkaExporter.groupExcludeRegex, kafkaExporter.topicRegex,
  kafkaExporter.topicExcludeRegex, extraMetrics.groupRegex, extraMetrics.groupExcludeRegex,
  extraMetrics.topicRegex, extraMetrics.topicExcludeRegex,
  entityOperator.topicOperator.watchedNamespace, entityOperator.userOperator.watchedNamespace,
  template.pod.metadata.*, template.pod.affinity.nodeAffinity.*,
  template.pod.affinity.podAntiAffinity.*, template.pod.topologySpreadConstraints.topologyKey,
  template.pod.topologySpreadConstraints.labelSelector.*,
  template.pod.topologySpreadConstraints.matchLabelKeys,
  template.pod.topologySpreadConstraints.maxSkew,
  template.pod.topologySpreadConstraints.whenUnsatisfiable,
  # Only in v1beta1.
  listeners.plain.*, listeners.tls.*, listeners.external.*, metrics.*,
]
irrelevant: [
  apiVersion, kind, status,
  metadata.annotations.strimzi.io/*-node-ids, metadata.annotations.strimzi.io/force-*,
  metadata.annotations.strimzi.io/in-place-*, metadata.annotations.strimzi.io/manual-rolling-update,
  metadata.annotations.strimzi.io/skip-broker-scaledown-check,
  metadata.annotations.strimzi.io/use-connector-resources,
  brokerRackInitImage, clientsCa, clusterCa, cruiseControl, image, jmxOptions, jmxTrans, jvmOptions,
  livenessProbe, logging, maintenanceTimeWindows, metadataVersion, quotas, readinessProbe,
  resources, tieredStorage, tlsSidecar, tolerations,
  storage.class, storage.deleteClaim, storage.id, storage.kraftMetadata, storage.size,
  storage.sizeLimit, storage.volumeAttributesClass,
  storage.volumes.class, storage.volumes.deleteClaim, storage.volumes.id,
  storage.volumes.kraftMetadata, storage.volumes.size, storage.volumes.sizeLimit,
  storage.volumes.volumeAttributesClass,
  # Kubernetes' names, which are reported and have no effect.
  "*nodeSelector", "*storageClass", "*storageClassName",
  listeners.configuration, listeners.networkPolicyPeers,
  # With any of these, an OAuth listener still validates each token.
  listeners.authentication.*EndpointUri, listeners.authentication.*Seconds*,
  listeners.authentication.*Claim*, listeners.authentication.*NamePrefix,
  listeners.authentication.accessTokenIsJwt, listeners.authentication.check*,
  listeners.authentication.client*, listeners.authentication.disableTlsHostnameVerification,
  listeners.authentication.enableECDSA, listeners.authentication.enableMetrics,
  listeners.authentication.enableOauthBearer, listeners.authentication.enablePlain,
  listeners.authentication.failFast, listeners.authentication.httpRetr*,
  listeners.authentication.includeAcceptHeader, listeners.authentication.jwksIgnoreKeyUse,
  listeners.authentication.secrets, listeners.authentication.serverBearerTokenLocation,
  listeners.authentication.tlsTrustedCertificates, listeners.authentication.valid*,
  authentication.password, authentication.renewalDays, authentication.validityDays,
  authorization.*Cache*, authorization.*Seconds, authorization.clientId,
  authorization.delegateToKafkaAcls, authorization.disableTlsHostnameVerification,
  authorization.enableMetrics, authorization.expireAfterMs, authorization.grants*,
  authorization.httpRetries, authorization.includeAcceptHeader, authorization.supportsAdminApi,
  authorization.tlsTrustedCertificates, authorization.tokenEndpointUri, authorization.url,
  entityOperator.template, entityOperator.tlsSidecar, entityOperator.*Operator.*Probe,
  entityOperator.*Operator.image, entityOperator.*Operator.jvmOptions,
  entityOperator.*Operator.logging, entityOperator.*Operator.reconciliationInterval*,
  entityOperator.*Operator.resources, entityOperator.*Operator.zookeeperSessionTimeoutSeconds,
  entityOperator.topicOperator.topicMetadataMaxAttempts, entityOperator.userOperator.secretPrefix,
  kafkaExporter.*Probe, kafkaExporter.enableSaramaLogging, kafkaExporter.image,
  kafkaExporter.logging, kafkaExporter.resources, kafkaExporter.template,
  extraMetrics.*Probe, extraMetrics.collectionIntervalMs, extraMetrics.config, extraMetrics.image,
  extraMetrics.jvmOptions, extraMetrics.logging, extraMetrics.prometheusEndpoint,
  extraMetrics.resources, extraMetrics.template,
  template.*Container, template.*Ingress, template.*Route, template.*Service,
  template.clusterCaCert, template.clusterRoleBinding, template.jmxSecret,
  template.persistentVolumeClaim, template.podDisruptionBudget, template.podSet, template.secret,
  template.serviceAccount, template.statefulset,
  template.pod.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution,
  template.pod.dnsConfig, template.pod.dnsPolicy, template.pod.enableServiceLinks,
  template.pod.hostAliases, template.pod.hostUsers, template.pod.imagePullSecrets,
  template.pod.priorityClassName, template.pod.securityContext, template.pod.templatedVolumes,
  template.pod.terminationGracePeriodSeconds, template.pod.tmpDirSizeLimit,
  template.pod.tolerations, template.pod.volumes,
  template.pod.topologySpreadConstraints.minDomains,
  template.pod.topologySpreadConstraints.nodeAffinityPolicy,
  template.pod.topologySpreadConstraints.nodeTaintsPolicy,
]
open:
  metadata.annotations.strimzi.io/pause-reconciliation: all
  metadata.annotations.strimzi.io/node-pools: all
  metadata.annotations.strimzi.io/managed: [replication, min-isr]
  authorization.type: [acls]
  authorization.allowOnError: [acls]
  kafkaExporter.showAllOffsets: [monitoring]  # Without it, a group that has stopped has no lag.
  affinity: &zones [zones]
  rack.envVarName: *zones
  rack.type: *zones
  storage.overrides: *zones
  storage.selector: *zones
  storage.volumes.overrides: *zones
  storage.volumes.selector: *zones
  template.pod.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution: *zones
  template.pod.schedulerName: *zones
harmless:
  metadata.annotations.strimzi.io/pause-reconciliation: ["false"]
  metadata.annotations.strimzi.io/node-pools: [enabled]
  metadata.annotations.strimzi.io/managed: ["true"]
  authorization.type: [simple, keycloak, custom]  # The proof of acls checks the class.
  authorization.allowOnError: ["false"]
  kafkaExporter.showAllOffsets: ["true"]
  rack.type: [topology-label]
  template.pod.schedulerName: [default-scheduler]
