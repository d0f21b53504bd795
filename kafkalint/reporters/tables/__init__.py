"""The tables of `kafkalint show`: effective values with their sources.

They decide nothing: values come from `model/facts/proven_values.py`, and risks from the findings of
a report. A value leaves the model only through `cells.Cells`, which hides it unless it is proven
not to be a secret. `topics`, `settings` and `differences` build the rows of a `document`, which
`text` and `export` write.
"""
