"""Container logic shared by the Docker Compose, Swarm and Kubernetes readers.

A reader builds a `DescribedContainer` for each container. These modules determine its role, the
settings that its image derives from the environment, and the cluster that it belongs to.
"""
