"""What every source of Kubernetes resources shares, whichever operator or chart they are for."""
