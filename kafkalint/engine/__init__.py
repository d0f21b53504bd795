"""Loading and evaluation of rules, readiness, suppressions, baselines and comparisons.

Each violation of a readiness requirement is decided once, by a rule:

1. `violated-by` in `schemas/data/requirements.yaml` maps a rule or code to a condition.
   `violations.py` evaluates it for each failure, and the finding records the result in
   `requirements`.
2. These rules run whatever the selection and the environment are. Violations that the user does not
   want are kept in `Report.deselected`, so that they still explain their ✗.
3. `readiness` marks the violated requirements as not met. For the others it proves "met" from
   the model, or explains "unknown". An unknown condition or an unproven failure gives "unknown".
4. If a proof meets a violation that no rule reported, the status is unknown and the report has a
   bug notice. A gap in the rules therefore cannot produce a ✓.
5. A `Caveat` of the cluster, which is a key or a command that was not evaluated, turns "met" into
   "unknown". Unlike `UnreadInput` it changes no value and no finding. Readers get those for keys
   from `interpreters/key_tables.py`.

With `live --against`, all rules also run on the files, and their failures become findings of the
running cluster unless it refutes them (`evaluation/refutation.py`). In addition,
`assembly/supplements.py` completes the running model: hidden values come from the files,
and so do the settings of unread nodes, on which only the rules of requirements run.
`readiness/sources.py` marks a ✓ that rests on the files or covers only the brokers.

Rules word their advice with Kafka's keys and the arguments of resources. `settings_syntax.py` and
`fixes/short_fixes.py` translate them to what sets the value in the user's files: a variable, an
`--override`, a chart value or a module input.
"""
