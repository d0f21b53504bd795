{{- $name := include "orders.name" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
data:
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  {{- $voters := list }}
  {{- range $index := until (int .Values.replicas) }}
  {{- $voters = append $voters (printf "%d@%s-%d.%s:9094" $index $name $index $name) }}
  {{- end }}
  KAFKA_CONTROLLER_QUORUM_VOTERS: {{ join "," $voters }}
{{ (.Files.Glob "config/*.env").AsConfig | indent 2 }}
