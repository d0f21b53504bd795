"""The entities of a deployment: clusters, nodes, listeners and topics.

These classes hold the readers' results. Derived properties are in `kafkalint.model.facts`.

A default is known only if nothing unread can set the value. Readers record a start script, an init
container, a template line, a values file or a release that they could not evaluate as
`UnreadInput`:

- On a node, it makes the defaults of Kafka, the image and the chart unknown, so findings and
  requirements agree.
- On a cluster, its `default_files` make every finding in those files unknown, and no requirement is
  met.
- Explicit values that it may override still count, but nothing is reported as `broken` because of
  them (`engine/evaluation/doubts.py`). A finding that only escalates to `broken` keeps its ordinary
  impact and severity.

If brokers differ in their topic defaults, rules and requirements are also evaluated with those of
each broker (`broker_variants`).

The data for an image, chart or operator covers the versions that it was read from (`covered_tags`,
`covered_majors`, the list of Strimzi releases). `model/data_coverage.py` identifies subjects with
another version, which are `broken` only if they need something that was already removed. Each
version beyond the data also gets one notice, which leaves the exit status as it is.

Records are frozen. Two things are set after construction: the reference from a part to its cluster,
and the redaction of a secret that is part of a name.

Kinds, roles, impacts, environments and the like are `Literal` types, documented where they are
defined; the model's are in `model/kinds.py`. Rules read them as strings, and `kafkalint explain
node` lists their members. `core/closed_sets.py` converts input to them. Words that a deployment may
spell in any way, such as a protocol or an ACL's operation, stay `str`.

mypy rejects a misspelt member in an argument or with `==`, but not with `in`, nor a string that is
compared with a `StrEnum`. A conformance test in `tests/project/test_closed_sets.py` checks those
with the types that mypy infers.
"""

from kafkalint.model.cluster import (
    Cluster,
    Configured,
    DeclaredResource,
    Gaps,
    Layout,
    Mirror,
    RelatedService,
    Source,
    platform_of,
)
from kafkalint.model.container import Container, Image, Mount, Pod, Port, Variable
from kafkalint.model.entity import Entity, FieldGroup, Part
from kafkalint.model.inputs import Unit
from kafkalint.model.managed import Managed
from kafkalint.model.monitoring import Alert, Monitoring, ScrapeTarget
from kafkalint.model.nodes import (
    Directory,
    Listener,
    Node,
    OverriddenSetting,
    Quorum,
    Voter,
    ZonePlacement,
)
from kafkalint.model.running import (
    Certificate,
    Endpoint,
    Feature,
    Member,
    OpenPort,
    Partition,
    Running,
)
from kafkalint.model.settings import NamedCertificate, Secret, Setting
from kafkalint.model.topics import Acl, ConsumerGroup, Topic
from kafkalint.model.transition import Transition
