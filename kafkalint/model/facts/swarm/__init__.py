"""Services of Docker Swarm."""
