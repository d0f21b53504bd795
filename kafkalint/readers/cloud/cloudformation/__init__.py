"""Reader for AWS CloudFormation templates, including CDK and SAM output."""

from __future__ import annotations

from kafkalint.readers.cloud.cloudformation.files import may_be_template
from kafkalint.readers.interface import reader

NAME = "cloudformation"
claims = may_be_template
read = reader("kafkalint.readers.cloud.cloudformation.clusters")
