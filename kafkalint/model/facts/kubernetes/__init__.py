"""What Kubernetes does with the pods of brokers and controllers."""
