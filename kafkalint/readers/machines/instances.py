"""The machines of a stack, each with the servers that its script starts."""

from collections.abc import Iterator
from dataclasses import dataclass

from kafkalint.core.limits import Budget
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.interpreters.scripts.files import Obstacle
from kafkalint.interpreters.stacks.resource import Resource, Stack
from kafkalint.interpreters.stacks.typed_arguments import text
from kafkalint.knowledge.broker_markers import may_run_broker
from kafkalint.model.provisioning import without_keys
from kafkalint.readers.machines import ANSIBLE, LAUNCH_TYPES, MACHINE_TYPES, user_data, zones
from kafkalint.readers.machines.servers import Setup, read_setup
from kafkalint.readers.machines.user_data import UserData
from kafkalint.readers.machines.zones import Zone
from kafkalint.syntax.escapes import has_keyword

_MAX_STEPS = 1_500_000
"""Our limit for a stack. It suffices for 200 machines with a typical script."""
_KEYWORDS = ("kafka", "zookeeper", "zkserver")
_INSTANCE_KEY = regex(r'\[(?:"[^"]*"|[^\[\]]*)\]\Z')
_WITHOUT_LOCAL_DISKS = regex(r"(?:t\d[a-z]*|[mcr](?:[4-9]|\d\d)[a-ce-z]*(?:-flex)?)\.[\w-]+")
"""The option `d` marks instance store volumes: "Amazon EC2 instance type naming conventions"."""


@dataclass(frozen=True, eq=False)
class Instance:
    """A machine, or the description of an unknown number of them.

    Attributes:
        obstacle: Why its servers, if it has any, are not read.
    """

    resource: Resource
    user_data: UserData
    setup: Setup
    obstacle: Obstacle | None
    zone: Zone | None

    @property
    def block(self) -> str:
        """The address of its resource, which the instances of that resource share."""
        return _INSTANCE_KEY.sub("", self.resource.address)

    @property
    def runs_server(self) -> bool:
        """Whether its script shows that it runs a broker or ZooKeeper."""
        if self.setup.nodes or self.setup.obstacle:
            return True
        return self.user_data.obstacle is not None and self.may_run_broker

    @property
    def may_run_broker(self) -> bool:
        """Whether the text of its script has a command or a setting of a broker."""
        return may_run_broker(self.user_data.script.content.encode(errors="replace"))

    @property
    def count(self) -> Value[int]:
        """The number of machines; absent for one."""
        resource = self.resource
        if resource.type in LAUNCH_TYPES:
            return unknown(phrase("machine.group", name=resource.address), resource.anchor)
        if resource.uncertain:
            return unknown(resource.uncertain, resource.anchor)
        return absent(resource.anchor)

    @property
    def host(self) -> Value[str]:
        """Its private address if the stack sets one, otherwise its address in the stack."""
        if self.count.is_unknown:
            return self.count.propagate()
        address = text(self.resource.value("private_ip"))
        if address.is_known and not address.sensitive:
            return address
        return known(self.resource.address, self.resource.anchor)

    def doubtful_paths(self) -> Iterator[tuple[str, Value[bool]]]:
        """Yield the directories that may not outlive the machine, each with the reason."""
        resource = self.resource
        if resource.type in LAUNCH_TYPES:
            yield (
                "/",
                unknown(phrase("machine.group-disks", name=resource.address), resource.anchor),
            )
        for path in self.setup.temporary_paths:
            yield path, unknown(phrase("machine.temporary", path=path), resource.anchor)
        if resource.has("os_disk", "diff_disk_settings"):  # Azure's ephemeral OS disk
            yield "/", unknown(phrase("machine.local-disk", path="/"), resource.anchor)
        if _WITHOUT_LOCAL_DISKS.fullmatch(text(resource.value("instance_type")).or_else("")):
            return
        for mount_point in self.setup.mount_points:
            literal, dollar, _ = mount_point.partition("$")
            path = (literal.rpartition("/")[0] or "/") if dollar else mount_point
            yield path, unknown(phrase("machine.local-disk", path=mount_point), resource.anchor)


def read(stack: Stack) -> Iterator[Instance]:
    """Yield the machines of a stack that run a server, or whose user data is unknown."""
    budget = Budget(_MAX_STEPS)
    for resource in stack.of_type(*MACHINE_TYPES):
        data = user_data.read(resource, stack.secrets)
        setup = Setup()
        if not data.obstacle and has_keyword(data.script.content, _KEYWORDS):
            setup = read_setup(data.script, resource.address, resource.anchor, budget)
        obstacle = data.obstacle or setup.obstacle or _provisioner(resource, stack)
        instance = Instance(resource, data, setup, obstacle, zones.zone_of(resource, stack))
        if instance.runs_server or (data.obstacle and not data.script.content):
            yield instance


def _provisioner(machine: Resource, stack: Stack) -> Obstacle | None:
    for step in stack.provisioning:
        if step.address not in ("", without_keys(machine.address)):
            continue
        if step.name == ANSIBLE:
            return Obstacle(phrase("machine.ansible"), step.origin)
        return Obstacle(phrase("machine.provisioner", name=step.name), step.origin)
    return None
