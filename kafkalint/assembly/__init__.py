"""Assembly of clusters from the results of all readers.

Code belongs here if it relates what different readers found: two descriptions of one cluster, a
property file and the container that mounts it, or a running cluster and its files. `ensembles`
matches ZooKeeper files to the brokers that use them, by host names and otherwise by directory.
`audit.linking` calls these steps in order.
"""
