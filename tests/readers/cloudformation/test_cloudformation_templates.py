"""CloudFormation templates: detection, conditions, deletion policies, nested stacks, errors."""

from collections.abc import Callable

import pytest
from cloudformation_reading import HEAD, template_with_name
from stacks import ReadStacks, plain_data

from kafkalint.readers import cloudformation

type Read = Callable[..., ReadStacks]

CLUSTER = "Resources:\n  Kafka:\n    Type: AWS::MSK::Cluster\n"


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("msk.yaml", CLUSTER),
        ("msk.yml", CLUSTER),
        ("kafka.template", CLUSTER),
        ("cdk.out/Kafka.template.json", '{"Resources": {"K": {"Type": "AWS::MSK::Cluster"}}}'),
        ("alarms.yaml", "Resources:\n A:\n  Type: AWS::CloudWatch::Alarm\n  x: AWS/Kafka\n"),
        ("root.yaml", "Resources:\n  Network:\n    Type: AWS::CloudFormation::Stack\n"),
        ("sam.yaml", "Resources:\n  Kafka:\n    Type: AWS::Serverless::Application\n"),
    ],
)
def test_templates_about_kafka_are_claimed(path: str, content: str) -> None:
    assert cloudformation.claims(path, content.encode())


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("compose.yml", "services:\n  kafka:\n    image: apache/kafka\n"),
        ("deploy.yaml", "apiVersion: apps/v1\nkind: Deployment\n# AWS::MSK::Cluster\n"),
        ("bucket.yaml", "Resources:\n  B:\n    Type: AWS::S3::Bucket\n"),
        ("check.md", CLUSTER),
        ("package.json", '{"name": "kafka", "Resources": 1}'),
    ],
)
def test_unrelated_files_are_not_claimed(path: str, content: str) -> None:
    assert not cloudformation.claims(path, content.encode())


@pytest.mark.parametrize(
    "content",
    [
        "# AWS::MSK::Cluster\nResources: none\n",
        "# AWS::MSK::Cluster\nResources:\n  - a\n",
        "AWS::MSK::Cluster: Resources\n",
        '{"Resources": ["AWS::MSK::Cluster"]}',
        "",
    ],
)
def test_template_lookalikes_are_skipped(read: Read, content: str) -> None:
    stack = read({"x.yaml": content})

    assert (stack.stacks, stack.notices) == ([], [])


def test_yaml_and_json_are_equivalent(read: Read) -> None:
    in_yaml = read(
        template_with_name("!Ref Name", "Parameters: {Name: {Type: String, Default: orders}}")
    )
    in_json = read(
        {
            "template.json": '{"Parameters": {"Name": {"Type": "String", "Default": "orders"}},'
            '"Resources": {"Kafka": {"Type": "AWS::MSK::Cluster",'
            '"Properties": {"ClusterName": {"Ref": "Name"}}}}}'
        }
    )

    assert plain_data(in_yaml.name()) == plain_data(in_json.name()) == "orders"


def test_literals_are_text(read: Read) -> None:
    template = template_with_name("2") + "      KafkaVersion: 3.8\n      NumberOfBrokerNodes: '3'\n"
    cluster = read(template).cluster()

    assert plain_data(cluster.value("cluster_name")) == "2"
    assert plain_data(cluster.value("kafka_version")) == "3.8"
    assert plain_data(cluster.value("number_of_broker_nodes")) == "3"


def test_a_resource_points_at_its_name(read: Read) -> None:
    anchor = read(template_with_name("x")).cluster().anchor

    assert (anchor.line, anchor.logical) == (3, "Resources.Kafka")


CONDITIONAL = """
Parameters:
  Stage: {Type: String, Default: test}
  Open: {Type: String}
Conditions:
  IsProd: !Equals [!Ref Stage, prod]
  Unclear: !Equals [!Ref Open, x]
Resources:
  Left:
    Type: AWS::MSK::Cluster
    Condition: IsProd
  There:
    Type: AWS::MSK::Cluster
    Condition: Unclear
  Alarm:
    Type: AWS::CloudWatch::Alarm
    Properties:
      Namespace: AWS/Kafka
      AlarmName: !Ref Left
"""


def test_conditions_leave_resources_out(read: Read) -> None:
    stack = read(HEAD + CONDITIONAL)

    assert stack.resources.keys() == {"There", "Alarm"}
    assert "has no default" in str(stack.resources["There"].uncertain)
    assert (
        str(stack.resources["Alarm"].value("alarm_name").reason)
        == "Left is not created, because of its condition"
    )


@pytest.mark.parametrize(
    ("policy", "expected"), [("Retain", True), ("RetainExceptOnCreate", True), ("Delete", False)]
)
def test_policies_guard_against_deletion(read: Read, policy: str, expected: bool) -> None:
    template = template_with_name("x").replace(
        "    Properties:", f"    DeletionPolicy: {policy}\n    Properties:"
    )

    guard = read(template).cluster().guards["retain"]
    assert (guard.data, guard.origins[0].line) == (expected, 5)


def test_deletion_protection_is_off_by_default(read: Read) -> None:
    assert read(template_with_name("x")).cluster().guards == {}


def test_loops_are_not_expanded_and_decide_nothing(read: Read) -> None:
    loop = """
Transform: AWS::LanguageExtensions
Resources:
  Fn::ForEach::Clusters:
    - Name
    - [orders, payments]
    - Cluster${Name}: {Type: AWS::MSK::Cluster}
  Cluster:
    Type: AWS::MSK::Cluster
    Properties:
      Tags:
        Fn::ForEach::Tags: [Key, [a, b], {"Tag${Key}": x}]
"""
    stack = read(HEAD + loop)

    assert [*stack.resources] == ["Cluster"]
    assert stack.cluster().value("tags").is_unknown
    assert "--template-stage Processed" in stack.notices[0].message


ROOT = """
Resources:
  Network:
    Type: AWS::CloudFormation::Stack
    Properties:
      TemplateURL: ./network.yaml
  Kafka:
    Type: AWS::CloudFormation::Stack
    Properties:
      TemplateURL: kafka/msk.yaml
      Parameters:
        Name: orders
        Subnet: !GetAtt Network.Outputs.SubnetA
"""
NETWORK = """
Resources:
  A:
    Type: AWS::EC2::Subnet
Outputs:
  SubnetA:
    Value: !Ref A
"""
INNER = """
Parameters:
  Name: {Type: String}
  Subnet: {Type: String}
Resources:
  Cluster:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: !Ref Name
      BrokerNodeGroupInfo:
        ClientSubnets: [!Ref Subnet]
"""


def test_nested_stacks_are_part_of_their_parent(read: Read) -> None:
    stack = read(
        {
            "root.yaml": HEAD + ROOT,
            "network.yaml": HEAD + NETWORK,
            "kafka/msk.yaml": HEAD + INNER,
        }
    )

    (parent,) = stack.stacks
    cluster = stack.resources["Kafka.Cluster"]
    assert plain_data(cluster.value("cluster_name")) == "orders"
    assert plain_data(cluster.value("broker_node_group_info", "client_subnets")) == [
        "→Network.A.id"
    ]
    assert parent.files == ("root.yaml", "network.yaml", "kafka/msk.yaml")
    assert str(parent.incomplete_reason) == ""


def test_remote_nested_template_makes_the_stack_incomplete(read: Read) -> None:
    template = ROOT.replace("./network.yaml", "https://bucket.s3.amazonaws.com/network.yaml")
    stack = read({"root.yaml": HEAD + template, "kafka/msk.yaml": HEAD + INNER})

    assert (
        str(stack.stacks[0].incomplete_reason)
        == "the template of nested stack Network is not in these files"
    )
    subnets = stack.resources["Kafka.Cluster"].value("broker_node_group_info", "client_subnets")
    assert "is not in these files" in str(subnets.data[0].reason)


def test_cdk_metadata_locates_nested_template(read: Read) -> None:
    root = (
        '{"Resources": {"Kafka": {"Type": "AWS::CloudFormation::Stack",'
        '"Properties": {"TemplateURL": {"Fn::Join": ["", ["https://s3.", {"Ref": '
        '"AWS::URLSuffix"}]]}}, "Metadata": {"aws:asset:path": "Kafka.nested.template.json"}},'
        '"CDKMetadata": {"Type": "AWS::CDK::Metadata", "Properties": {"Analytics": "v2"}}}}'
    )
    inner = (
        '{"Resources": {"C": {"Type": "AWS::MSK::Cluster", "Properties": {"ClusterName": "x"}}}}'
    )
    stack = read({"root.template.json": root, "Kafka.nested.template.json": inner})

    assert stack.resources.keys() == {"Kafka.C"}


def test_a_stack_that_contains_itself_ends(read: Read) -> None:
    template = (
        HEAD + "Resources:\n  Self:\n    Type: AWS::CloudFormation::Stack\n"
        "    Properties:\n      TemplateURL: ./template.yaml\n"
        "  Kafka:\n    Type: AWS::MSK::Cluster\n"
    )

    assert read(template).notices == []


def test_a_stack_whose_parameter_is_its_own_output_ends(read: Read) -> None:
    root = (
        "Resources:\n  Kafka:\n    Type: AWS::CloudFormation::Stack\n    Properties:\n"
        "      TemplateURL: inner.yaml\n"
        "      Parameters: {Name: !GetAtt Kafka.Outputs.Name}\n"
    )
    inner = template_with_name("!Ref Name", "Parameters: {Name: {Type: String}}")
    inner += "Outputs: {Name: {Value: !Ref Name}}\n"
    stack = read({"root.yaml": HEAD + root, "inner.yaml": inner})

    assert stack.name().is_unknown


def test_undefined_name_is_reported_once(read: Read) -> None:
    template = template_with_name("!Ref Nowhere") + "      KafkaVersion: !Sub '${Nowhere}.x'\n"
    stack = read(template)

    (notice,) = stack.notices
    assert notice.kind == "unreadable"
    assert notice.line == 6
    assert notice.message == "Nowhere is not a parameter or resource of the template"
    assert stack.name().is_unknown


def test_undefined_names_are_reported_together(read: Read) -> None:
    names = ", ".join(f"!Ref {letter}" for letter in "ABCDEFG")
    template = template_with_name("!Ref Z") + f"      Tags: {{List: [{names}]}}\n"
    (notice,) = read(template).notices

    assert notice.line == 6
    assert notice.message == (
        "Z, A, B, C, D and 3 more are not parameters or resources of the template"
    )


@pytest.mark.parametrize(
    ("transform", "partial"),
    [
        ("AWS::Serverless-2016-10-31", ""),
        ("[AWS::LanguageExtensions, AWS::Serverless-2016-10-31]", ""),
        ("Company::Defaults", "Company::Defaults may add resources at deployment"),
        ("{Name: AWS::Include, Parameters: {Location: s3://x}}", "Fn::Transform may add"),
    ],
)
def test_names_a_macro_may_define_are_accepted(read: Read, transform: str, partial: str) -> None:
    stack = read(template_with_name("!Ref FunctionRole", f"Transform: {transform}"))

    assert stack.notices == []
    changes = "may change it" if transform.startswith("Company") else "may create FunctionRole"
    assert changes in str(stack.name().reason)
    assert str(stack.stacks[0].incomplete_reason).startswith(partial)
    assert bool(stack.stacks[0].incomplete_reason) is bool(partial)


def test_language_extensions_define_no_names(read: Read) -> None:
    (notice,) = read(
        template_with_name("!Ref Nowhere", "Transform: AWS::LanguageExtensions")
    ).notices

    assert notice.message.startswith("Nowhere is not a parameter")


def test_undefined_mapping_is_reported(read: Read) -> None:
    (notice,) = read(template_with_name("!FindInMap [Stages, prod, Name]")).notices

    assert notice.message == "Fn::FindInMap finds no Stages.prod.Name in the template"


@pytest.mark.parametrize(
    ("path", "content", "line"),
    [
        ("x.yaml", f"{HEAD}{CLUSTER}    Properties: [a\n", 5),
        ("x.yaml", f"{HEAD}{CLUSTER}   x: 1\n", 5),
        ("x.json", '{"Resources": {"K": {"Type": "AWS::MSK::Cluster"', 1),
    ],
)
def test_malformed_template_is_reported_with_its_line(
    read: Read, path: str, content: str, line: int
) -> None:
    stack = read({path: content, "good.yaml": template_with_name("x")})

    assert len(stack.stacks) == 1
    (notice,) = stack.notices
    assert (notice.kind, notice.path) == ("unreadable", path)
    assert abs(notice.line - line) <= 1


@pytest.mark.parametrize(
    "properties",
    ["", "      [a]\n", "      text\n", "      !Ref Nowhere\n", "      !If [A, b, c]\n"],
)
def test_malformed_properties_do_not_crash(read: Read, properties: str) -> None:
    stack = read(f"{HEAD}{CLUSTER}    Properties:\n{properties}")

    assert stack.cluster().type == "aws_msk_cluster"


@pytest.mark.parametrize(
    "expression",
    [
        "!Ref [a]",
        "!Ref ''",
        "!GetAtt []",
        "!GetAtt a",
        "!Sub [a]",
        "!Sub []",
        "!Sub {}",
        "!Join x",
        "!Join [a]",
        "!Join [[], []]",
        "!Split x",
        "!Split ['', abc]",
        "!Select x",
        "!Select [-1, [a]]",
        "!Select [a, b]",
        "!FindInMap x",
        "!FindInMap [a]",
        "!If x",
        "!If [[a], b, c]",
        "!Base64 [a]",
        "!Length x",
        "!ToJsonString {a: !Ref Nowhere}",
        "!GetAZs [a]",
        "{'Fn::Sub': {'Fn::Sub': x}}",
    ],
)
def test_functions_with_wrong_arguments_are_unknown_at_worst(read: Read, expression: str) -> None:
    assert read(template_with_name(expression)).cluster().type == "aws_msk_cluster"


def test_template_with_an_alias_bomb_is_rejected(read: Read) -> None:
    bomb = "x0: &x0 [a, a, a, a, a, a, a, a, a]\n" + "".join(
        f"x{n}: &x{n} [{', '.join([f'*x{n - 1}'] * 9)}]\n" for n in range(1, 7)
    )
    template = f"{bomb}{CLUSTER}    Properties:\n      ClusterName: *x6\n"
    stack = read(template)

    assert [notice.kind for notice in stack.notices] == ["unreadable"]


def test_cluster_that_a_condition_leaves_out_is_named_with_its_parameter(read: Read) -> None:
    template = (
        "Parameters:\n  WithKafka: {Type: String, Default: later}\n"
        "Conditions:\n  HasKafka: !Equals [!Ref WithKafka, 'yes']\n"
        "Resources:\n  Orders:\n    Type: AWS::MSK::Cluster\n    Condition: HasKafka\n"
    )
    (notice,) = read(template).notices

    assert (notice.kind, notice.line) == ("skipped", 6)
    assert "condition HasKafka is false with the value of WithKafka" in notice.message
