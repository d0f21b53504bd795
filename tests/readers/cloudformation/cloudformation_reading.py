"""A builder of CloudFormation templates for tests."""

HEAD = 'AWSTemplateFormatVersion: "2010-09-09"\n'


def template_with_name(expression: str, *sections: str) -> str:
    """Return a YAML template with `sections` and one cluster whose name is `expression`."""
    more = "".join(f"{section.strip()}\n" for section in sections)
    return (
        f"{HEAD}{more}Resources:\n  Kafka:\n    Type: AWS::MSK::Cluster\n    Properties:\n"
        f"      ClusterName: {expression}\n"
    )
