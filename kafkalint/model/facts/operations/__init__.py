"""Operation of nodes: images, restarts, memory and logs."""
