"""The resources and variable values to which Terraform, CloudFormation and Pulumi evaluate.

Code belongs here if it depends on neither the tool nor the kind of resource. `readers.cloud` turns
the resources into clusters.
"""
