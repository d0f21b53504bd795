# The Kafka clusters of this repository. Correct what is marked as a guess.
# To drop a cluster, delete its entry and set `discover: false` below.
# Without that, the cluster is discovered again.

clusters:
  apache-compose:
    path: apache/compose.yml
    environment: development  # guess: Compose beside a production cluster
  bitnami-compose:
    path: bitnami/compose.yml
    environment: development  # guess: Compose beside a production cluster
  confluent-compose:
    path: confluent/compose.yml
    environment: production  # guess: it advertises kafka.example.com
  kraft:
    path: kraft
    environment: production  # guess: no sign of development
  kubernetes-kafka:
    path: kubernetes/kafka.yaml
    environment: production  # guess: no sign of development
  strimzi-kafka:
    path: strimzi/kafka.yaml
    environment: production  # guess: no sign of development
  pulumi:
    path: pulumi/Pulumi.yaml
    environment: production  # guess: no sign of development
  template:
    path: cloudformation/template.yaml
    environment: production  # guess: no sign of development
  terraform:
    path: terraform
    environment: production  # guess: no sign of development
  zookeeper:
    path: zookeeper
    environment: production  # guess: no sign of development

fail-on: high  # lowest severity that fails a check
# discover: false  # audit only the clusters above
