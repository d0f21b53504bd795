"""Brokers and ZooKeeper servers, from their property files and the files around those.

Code belongs here if it holds wherever the file comes from: a directory, an Ansible role, a
ConfigMap or the user data of a machine.
"""
