"""Tolerance of a cluster to broker, host and zone failures.

Only `facts.failure_formulas.state` decides whether a partition works with the remaining replicas.
`running_losses.impacts` applies it to the current replicas, for the loss table and `can-stop`. The
rules about losses apply it to the layout, and pass only if the loss table agrees. `plan` applies it
to the replicas after its moves.
"""
