"""What a cluster survives: the loss of a broker, a machine, a zone."""
