"""Reading of Amazon MSK clusters through the AWS API.

Only `List…`, `Describe…` and `Get…` are called. Responses become the same resources as Terraform
and CloudFormation produce. A denied call leaves its facts unknown and reports the IAM action.
"""
