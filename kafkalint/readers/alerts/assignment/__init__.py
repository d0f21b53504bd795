"""Assignment of alerts, exporters and scrape targets to the clusters that they watch.

Readers return alerts and exporters without a cluster. `alert_selection` and `collectors` decide
which clusters they select, and `proximity` chooses by unit and directory. A doubtful link is kept
with its `unknown_cluster_reason`, so that it proves neither "met" nor "missing".
"""
