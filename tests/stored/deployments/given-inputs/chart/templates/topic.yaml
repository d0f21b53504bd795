apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: balances
  labels:
    strimzi.io/cluster: ledger
spec:
  replicas: {{ .Values.copies }}
