"""Cloud resources, from infrastructure as code or from a cloud's API.

Each source (Terraform, a plan, CloudFormation, a cloud's API…) makes an `Stack` of
`Resource`s, named and shaped as in Terraform's providers; `platforms/` turns them into clusters.
The same deployment gives the same cluster, whatever it is read from.
"""
