"""kafkalint detects MSK and Confluent Cloud settings that do less than they appear to.

For example, IAM authentication does not protect an MSK cluster's plaintext port.
"""

import pytest
from checklists import checklists_of, statuses_of
from invocation import Audit

IAM = "sasl { iam = true }"
CERTIFICATES = 'tls { certificate_authority_arns = ["arn:aws:acm-pca:eu-west-1:1:ca/a"] }'
ARN = "aws_msk_cluster.orders.arn"


pytestmark = pytest.mark.usefixtures("tree")


def msk(authentication: str, encryption: str = "TLS") -> dict[str, str]:
    cluster = f"""
resource "aws_msk_cluster" "orders" {{
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  client_authentication {{
    {authentication}
  }}
  encryption_info {{
    encryption_in_transit {{ client_broker = "{encryption}" }}
  }}
}}
"""
    return {"main.tf": cluster}


@pytest.mark.parametrize(("encryption", "status"), [("TLS", "met"), ("TLS_PLAINTEXT", "not-met")])
def test_iam_does_not_authorize_the_plaintext_port(encryption: str, status: str) -> None:
    assert statuses_of(msk(IAM, encryption))["acls"] == status


@pytest.mark.parametrize(("anonymous", "status"), [("false", "met"), ("true", "not-met")])
def test_anonymous_access_makes_certificates_optional(anonymous: str, status: str) -> None:
    files = msk(f"{CERTIFICATES}\nunauthenticated = {anonymous}")
    assert statuses_of(files)["authentication"] == status


@pytest.mark.slow
@pytest.mark.parametrize("action", ["WriteData", "*Topic*", "*"])
@pytest.mark.parametrize(
    ("resource", "matches_topics"),
    [
        (f"${{{ARN}}}:topic/*", False),
        (f"${{{ARN}}}/topic/orders", False),
        (f"${{{ARN}}}/*", False),
        ("arn:aws:kafka:eu-west-1:1:cluster/orders/0f:topic/*", False),
        (f'${{replace({ARN}, ":cluster/", ":topic/")}}/*', True),
        (f'${{split(":cluster/", {ARN})[0]}}:topic/orders/*', True),
        ("arn:aws:kafka:eu-west-1:1:topic/orders/0f/*", True),
    ],
)
def test_suffix_on_cluster_arn_matches_no_topic(
    audit: Audit, action: str, resource: str, matches_topics: bool
) -> None:
    policy = f"""
resource "aws_iam_policy" "writer" {{
  policy = jsonencode({{ Statement = [
    {{ Effect = "Allow", Action = "kafka-cluster:Connect", Resource = {ARN} }},
    {{ Effect = "Allow", Action = "kafka-cluster:{action}", Resource = "{resource}" }},
  ] }})
}}
"""
    files = {**msk(IAM), "policy.tf": policy}
    rules = ("msk-iam-permission-missing", "msk-iam-policy-wildcard")
    codes = [finding.code for finding in audit(files, select=rules).findings]
    if matches_topics:
        assert "resource-type-missing" not in codes
    else:
        assert codes == ["resource-type-missing"]


def test_policy_without_topics_leads_with_writing_and_reading(audit: Audit) -> None:
    actions = ("Connect", "CreateTopic", "ReadData", "WriteData")
    listed = ", ".join(f'"kafka-cluster:{action}"' for action in actions)
    policy = f"""
resource "aws_iam_policy" "shop" {{
  policy = jsonencode({{ Statement = [
    {{ Effect = "Allow", Action = [{listed}], Resource = {ARN} }},
  ] }})
}}
"""
    files = {**msk(IAM), "policy.tf": policy}

    (finding,) = audit(files, select=("msk-iam-permission-missing",)).findings

    assert "allow kafka-cluster:WriteData, kafka-cluster:ReadData" in finding.message


def test_suffix_on_cluster_arn_is_found_in_cloudformation(audit: Audit) -> None:
    template = """
Resources:
  Orders:
    Type: AWS::MSK::ServerlessCluster
    Properties: {ClusterName: orders}
  Writer:
    Type: AWS::IAM::ManagedPolicy
    Properties:
      PolicyDocument:
        Statement:
          - Effect: Allow
            Action: [kafka-cluster:Connect, kafka-cluster:WriteData]
            Resource: [!Ref Orders, !Sub "${Orders}/topic/*"]
"""
    report = audit({"template.yaml": template}, select=("msk-iam-permission-missing",))
    assert [finding.item for finding in report.findings] == ["topic"]


@pytest.mark.parametrize(("tier", "status"), [("standard", "met"), ("basic", "unknown")])
def test_basic_cluster_does_not_span_zones(tier: str, status: str) -> None:
    cluster = f"""
resource "confluent_kafka_cluster" "orders" {{
  availability = "MULTI_ZONE"
  {tier} {{}}
}}
"""
    assert statuses_of({"main.tf": cluster})["zones"] == status


@pytest.mark.parametrize("subnets", ["aws_subnet.data[*].id", "[for s in aws_subnet.data : s.id]"])
def test_unset_variable_behind_a_count_is_named(subnets: str) -> None:
    stack = f"""
variable "zone_names" {{}}
resource "aws_subnet" "data" {{
  count = length(var.zone_names)
}}
resource "aws_msk_cluster" "orders" {{
  number_of_broker_nodes = 6
  broker_node_group_info {{ client_subnets = {subnets} }}
}}
"""
    (checklist,) = checklists_of({"main.tf": stack})
    reason = checklist["zones"].values["reason"]
    assert "aws_subnet.data" in str(reason)
    assert [missing.name for missing in reason.inputs] == ["zone_names"]
