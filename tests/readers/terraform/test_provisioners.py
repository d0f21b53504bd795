"""Kafka commands in a Terraform provisioner are evaluated with their module's variables."""

import pytest
from ready_clusters import CREATE, DURABILITY_UNKNOWN, example, unmet_requirements

pytestmark = pytest.mark.slow

COMMAND = f"{CREATE} --replication-factor"


def provisioned(body: str, copies: int = 1) -> str:
    return f"""\
variable "copies" {{ default = {copies} }}
resource "terraform_data" "topic" {{
  for_each = {{ orders = var.copies }}
  input    = var.copies
  provisioner "local-exec" {{
    {body}
  }}
}}
"""


@pytest.mark.parametrize("copies", [1, 3])
@pytest.mark.parametrize(
    "body",
    [
        f'command = "{COMMAND} ${{var.copies}} --x ${{aws_msk_cluster.orders.arn}}"',
        f"command = <<-END\n  cd /opt\n  {COMMAND} \\\n ${{each.value}}\nEND",
        f'command = "{COMMAND} ${{self.input}}"',
        f'inline = ["cd /opt", "{COMMAND} ${{var.copies}}"]',
        f'command = "{COMMAND} $COPIES"\nenvironment = {{ COPIES = var.copies }}',
        'command = "sh ${path.module}/create.sh"\nenvironment = { COPIES = var.copies }',
    ],
)
def test_only_a_violating_value_costs_its_requirements(tree, body, copies):
    files = {"topic.tf": provisioned(body, copies), "create.sh": f"{COMMAND} $COPIES"}
    tree(example("msk") | files)
    assert unmet_requirements() == (DURABILITY_UNKNOWN if copies == 1 else {})


def test_command_of_a_root_without_a_cluster_belongs_to_the_nearest(tree):
    topics = {"east/topics/main.tf": provisioned(f'command = "{COMMAND} ${{var.copies}}"')}
    tree(example("msk", "east/cluster") | example("msk", "west/cluster") | topics)
    assert unmet_requirements("east") == DURABILITY_UNKNOWN
    assert unmet_requirements("west") == {}


def test_command_belongs_to_the_cluster_to_which_it_refers(tree):
    body = f'command = "{COMMAND} ${{var.copies}} --x ${{aws_msk_cluster.other.arn}}"'
    other = 'resource "aws_msk_cluster" "other" {}\n'
    tree(example("msk") | {"other.tf": other + provisioned(body)})
    assert unmet_requirements("main.tf") == {}
