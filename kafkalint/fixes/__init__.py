"""Generation of the file edits and cluster commands that fix findings.

`changes` derives the required key changes from a rule's `fix:` section. `editing` proposes
text edits for them, and `proof` verifies an edit by comparing the model before and after.
`review` determines its effects on the running cluster.
`solver` searches for verified edits with few reloads, which `loads` shares with the reviews of
`batches`. `rounds` repeats until nothing is left to fix. `cluster_commands` generates commands for
a running cluster.

`outlines` and `short_fixes` need only the model, and run in every audit. The solver runs only on
request, through `audit.with_edits`.

An edit is accepted only if the model changed exactly as requested (`proof`) and the rule no longer
reports the finding (`remaining`). A change that no file describes becomes a command or a manual
step.

Advice fits the installed release. `model/facts/offered_versions.py` decides which Kafka versions a
platform offers, how it spells them, and what has to be upgraded first. Variants such as
`bitnami-kafka <24` word the advice for older charts and operators.

`apache/kafka` discards its default settings as soon as one variable sets anything. For a node
without such a variable (`fragile_defaults`), advice lists those settings too, `fix` objects to the
edit, and `fix --new` writes them first.

A report is plain data, so writing it reads no file. Every audit fills `Finding.short_fix`, and
`Finding.solution` with commands and manual steps.
"""
