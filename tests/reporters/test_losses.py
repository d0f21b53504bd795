"""The text report shows the partitions that a broker, machine or rack failure takes offline."""

from msgspec import structs

from kafkalint.readers.live import model
from kafkalint.readers.live.snapshot import Config, Refusal, Snapshot
from kafkalint.reporters import Style
from kafkalint.reporters.text import overview
from kafkalint.reporters.text.paint import Paint
from tests.reporters import running
from tests.reporters.reports import render

STYLE = Style(width=100, full=True)

TABLE = """\
     lost              offline  reject acks=all  quorum
  ✗  broker 1          1 of 4   0                kept
  ✗  broker 2          1 of 4   0                kept
  ✓  any other broker  0        0                kept
  ✗  rack a            1 of 4   1 of 4           unknown
  ✗  rack b            1 of 4   0                unknown
  ?  any other rack    0        0                unknown
    hit worst by rack a: orders (1 offline), payments (1 rejecting)
    what would help, the cheapest first
      · spread the replicas of topic payments over the racks (1 replica to copy)
      · raise the replication factor of topic orders to 3, with min.insync.replicas at 2 (4 replicas
        to copy)
"""


def test_full_report_has_the_table_of_losses() -> None:
    text = render(running.report(), "text", width=100, full=True)
    assert TABLE in text


def test_short_report_has_the_worst_loss_of_a_broker_and_of_a_zone() -> None:
    text = render(running.report(), "text", width=120)
    assert "Losing a broker: 1 of 4 partitions offline\n" in text
    assert "Losing a zone: 1 of 4 partitions offline" in text


def test_existing_failures_come_first() -> None:
    snapshot = running.snapshot()
    orders, *others = snapshot.topics or ()
    leaderless = structs.replace(orders.partitions[0], leader=-1)
    degraded = structs.replace(orders, partitions=(leaderless, *orders.partitions[1:]))
    cluster = model.cluster(structs.replace(snapshot, topics=(degraded, *others)))

    assert "1 offline" in list(overview.state(cluster, Paint(STYLE)))[3]


def test_machines_of_several_brokers_have_lines_of_their_own() -> None:
    snapshot = running.snapshot()
    shared = [
        structs.replace(broker, host=f"rack-{broker.rack}") for broker in snapshot.brokers or ()
    ]
    advertised = {
        broker.id: Config(f"PLAINTEXT://{broker.host}:{9090 + broker.id}", "STATIC_BROKER_CONFIG")
        for broker in shared
    }
    inter_broker = {"inter.broker.listener.name": Config("PLAINTEXT", "STATIC_BROKER_CONFIG")}
    members = tuple(
        structs.replace(
            broker,
            configs={
                **(broker.configs or {}),
                **inter_broker,
                "advertised.listeners": advertised[broker.id],
            },
        )
        for broker in shared
    )
    cluster = model.cluster(structs.replace(snapshot, brokers=members))

    assert "machine rack-a" in "\n".join(overview.running_losses(cluster, Paint(STYLE)))


def test_a_user_who_sees_no_topics_gets_no_check_marks() -> None:
    needs = "Describe on the topics"
    hidden = Refusal("Metadata", "topics", "permission", "none are visible", needs)
    snapshot = structs.replace(running.snapshot(), topics=None, refusals=(hidden,))
    text = "\n".join(overview.running_losses(model.cluster(snapshot), Paint(STYLE)))

    assert "?  any broker  unknown  unknown" in text
    assert "✓" not in text


def test_losses_are_omitted_when_brokers_are_unknown() -> None:
    empty = model.cluster(Snapshot(cluster_id="x"))
    assert list(overview.running_losses(empty, Paint(STYLE))) == []
