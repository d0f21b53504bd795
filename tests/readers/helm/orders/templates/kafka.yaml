{{- $name := include "orders.name" . -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "orders.labels" . | nindent 4 }}
spec:
  clusterIP: None
  selector: {{- include "orders.labels" . | nindent 4 }}
  ports:
  {{- range .Values.listeners }}
    - {name: {{ .name | lower }}, port: {{ .port }}}
  {{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: {{- include "orders.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "orders.labels" . | nindent 8 }}
      annotations:
        checksum/config: {{ include (print $.Template.BasePath "/settings.yaml") . | sha256sum }}
    spec:
      enableServiceLinks: false
      containers:
        - name: kafka
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default "8.2.0" }}"
          command:
            - sh
            - -c
            - KAFKA_NODE_ID=${HOSTNAME##*-} exec /etc/confluent/docker/run
          envFrom:
            - configMapRef: {name: {{ $name }}}
          env:
            {{- range $key, $value := .Values.environment }}
            - name: {{ $key }}
              value: {{ $value | int64 | default $value | quote }}
            {{- end }}
            {{- if .Values.quotas.enabled }}
            - {name: KAFKA_CLIENT_QUOTA_CALLBACK_CLASS, value: com.example.Quotas}
            {{- end }}
          {{- with .Values.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/kafka/data}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ .Values.storage.size }}}}
