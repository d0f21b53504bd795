"""Generation of the file edits and cluster commands that fix findings.

`changes` derives the required key changes from a rule's `fix:` section. `editing` proposes
text edits for them, and `proof` verifies an edit by comparing the model before and after.
`review` determines its effects on the running cluster.
`solver` searches for verified edits with few reloads, and `rounds` repeats until nothing is
left to fix. `cluster_commands` generates commands for a running cluster.

`outlines` and `short_fixes` need only the model, and run in every audit. The solver runs only on
request, through `audit.with_edits`.
"""
