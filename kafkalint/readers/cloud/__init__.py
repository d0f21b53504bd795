"""Cloud resources, from infrastructure as code or from a cloud API.

Each source (Terraform, a plan, CloudFormation, an API) produces a `Stack` of `Resource`s in
the schema of the Terraform providers, and `platforms` converts it to clusters. The same
deployment therefore gives the same cluster from every source.
"""
