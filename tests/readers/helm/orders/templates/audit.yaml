apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: {{ tpl .Values.strimzi.name . }}
spec:
  kafka:
    version: {{ .Values.strimzi.version }}
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
    config: {{- toYaml .Values.strimzi.config | nindent 6 }}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: all
  labels:
    strimzi.io/cluster: {{ tpl .Values.strimzi.name . }}
spec:
  replicas: {{ min 2 .Values.replicas }}
  roles: [broker, controller]
  storage: {type: ephemeral}
{{- range .Values.strimzi.topics }}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: {{ .name }}
  labels: {strimzi.io/cluster: {{ tpl $.Values.strimzi.name $ }}}
spec:
  partitions: {{ .partitions | default 3 }}
  replicas: 1
{{- end }}
