"""Containers that run Kafka, whatever starts them: what Docker Compose, Swarm and Kubernetes share.

A source describes each container (`DescribedContainer`) and the files in it; these modules tell
what it runs, what its image makes of its variables, and which containers form one cluster.
"""
