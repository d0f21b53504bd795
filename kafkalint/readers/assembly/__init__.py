"""Assembly of clusters from the results of all readers.

Readers return alerts and exporters without a cluster. `alert_selection` and `collectors` decide
which clusters they select, and `proximity` chooses by unit and directory. A doubtful link is kept
with its `unknown_cluster_reason`, so that it proves neither "met" nor "missing". `ensembles`
matches ZooKeeper files to the brokers that use them, by host names and otherwise by directory.
"""
