"""A builder of Pulumi YAML programs for tests."""


def program_with_name(expression: str, *sections: str) -> str:
    """Return a program with `sections` and one cluster whose name is `expression`."""
    more = "".join(f"{section.strip()}\n" for section in sections)
    return (
        f"name: shop\nruntime: yaml\n{more}resources:\n  kafka:\n    type: aws:msk:Cluster\n"
        f"    properties:\n      clusterName: {expression}\n"
    )
