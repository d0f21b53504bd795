"""`check --since` exits with 3 if a change leaves less of a production cluster checked."""

from collections.abc import Mapping
from pathlib import Path

import pytest
from directories import commit, git, write
from invocation import run_cli
from ready_clusters import example

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("tree")]

type Files = Mapping[str, str]

MSK = example("msk", "infra")
MAIN = MSK["infra/main.tf"]
VMS = example("vms", "infra")
STRIMZI = example("strimzi", "infra")
KAFKA = STRIMZI["infra/kafka.yaml"]
FLUX = """\
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: kafka}
spec: {path: ./infra, prune: true}
"""
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_LOG_DIRS: /data}
    volumes: ["./data:/data"]
"""
BROKEN_MANIFEST = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: [\n"


def declaring(path: str) -> Files:
    return {".kafkalint.yaml": f"clusters: {{orders: {{path: {path}}}}}\ndiscover: false\n"}


def moved(files: Files, directory: str) -> Files:
    """Return the change that renames the directory `infra`."""
    renamed = {path.replace("infra", directory): text for path, text in files.items()}
    return dict.fromkeys(files, "") | renamed


def status_and_notices(base: Files, head: Files, *paths: str) -> tuple[int, list[str]]:
    """Commit the files `base`, then the edits `head`, and run `check --since` on the edits.

    Return the exit status, which ignores findings, and the warnings about the check itself.
    An empty text in `head` deletes the file.
    """
    write(Path(), base)
    commit()
    git("tag", "base")
    write(Path(), head)
    for path in head:
        if not head[path]:
            Path(path).unlink()
    commit()
    result = run_cli("check", *paths, "--since=base", "--fail-on=never", "--format=json")
    notices = []
    for notice in result.json["notices"]:
        line = f":{notice['line']}" if notice["line"] else ""
        notices.append(f"{notice['path']}{line}: {notice['message']}")
    return result.status, notices


UNCHECKED = (
    "the effects of the change are unknown, because {} is not checked; "
    "correct that file, or include it in the checked paths"
)
NOT_FOUND = "is no longer found; restore it, or declare its new path in .kafkalint.yaml"
UNDECIDED = "these requirements can no longer be decided: "
LOSSES: dict[str, tuple[Files, Files, str]] = {
    "deleted": (MSK, dict.fromkeys(MSK, ""), NOT_FOUND),
    "declared and deleted": (MSK | declaring("infra"), dict.fromkeys(MSK, ""), NOT_FOUND),
    "demoted": (
        MSK,
        moved(MSK, "dev"),
        "is now checked for development; set its environment in .kafkalint.yaml",
    ),
    "unresolved value": (
        MSK,
        {"infra/main.tf": MAIN.replace("insync.replicas=2", "insync.replicas=${data.a.b.c}")},
        UNDECIDED + "min-isr; put the values in the files or pass them with --var-file",
    ),
    "alarms deleted": (
        MSK,
        {"infra/alarms.tf": ""},
        UNDECIDED
        + "monitoring; restore its alerts, their exporters and the lines that deploy them",
    ),
    "hook added": (
        {"compose.yml": COMPOSE},
        {"compose.yml": COMPOSE + "    post_start: [{command: /tune}]\n"},
        UNDECIDED + "storage; remove `post_start` at compose.yml:6, "
        "which kafkalint does not evaluate",
    ),
    "no longer applied": (
        STRIMZI | {"flux.yaml": FLUX},
        {"flux.yaml": ""},
        "Flux or Argo CD may delete it, because these files no longer apply it; "
        "restore its Kustomization or Application, and the line that lists it",
    ),
    "unreadable": (
        STRIMZI,
        {"infra/kafka.yaml": KAFKA + "  roles: [\n"},
        UNCHECKED.format("infra/kafka.yaml"),
    ),
    "unreadable file beside it": (
        STRIMZI,
        {"infra/topics.yaml": BROKEN_MANIFEST},
        UNCHECKED.format("infra/topics.yaml"),
    ),
    "second unreadable file beside it": (
        STRIMZI | {"infra/old.yaml": BROKEN_MANIFEST},
        {"infra/topics.yaml": BROKEN_MANIFEST},
        UNCHECKED.format("infra/topics.yaml"),
    ),
    "unreadable, so that its alerts are skipped": (
        {"infra/alerts.yaml": STRIMZI["infra/monitoring.yaml"], "infra/kafka.yaml": KAFKA},
        {"infra/kafka.yaml": KAFKA.replace("kind: Kafka\n", "kind: Kafka\nstatus: [\n")},
        UNCHECKED.format("infra/kafka.yaml"),
    ),
    "declared path misspelt": (
        MSK | declaring("infra"),
        declaring("infar"),
        UNCHECKED.format("infra/main.tf"),
    ),
    "declaration drops a broker": (
        VMS | declaring("[infra/kafka-1, infra/kafka-2, infra/kafka-3]"),
        declaring("[infra/kafka-1, infra/kafka-2]"),
        "its entry no longer includes infra/kafka-3/server.properties, which may still be "
        "deployed; delete that file, or restore the entry in .kafkalint.yaml",
    ),
}
"""The files before a change, the edits, and the end of the warning that less is now checked."""


@pytest.mark.parametrize("name", LOSSES)
def test_loss_is_reported_with_its_cause_and_fix(name: str) -> None:
    base, head, expected = LOSSES[name]

    status, notices = status_and_notices(base, head)

    assert status == 3
    assert notices[-1].endswith(f" is a production cluster in base, but {expected}")


@pytest.mark.parametrize(
    ("head", "location"),
    [(moved(MSK, "dev"), "dev/main.tf:19"), (dict.fromkeys(MSK, ""), "infra/main.tf")],
    ids=["demoted", "deleted"],
)
def test_loss_has_a_line_only_if_the_head_has_the_cluster(head: Files, location: str) -> None:
    _, (notice,) = status_and_notices(MSK, head)

    assert notice.startswith(f"{location}: ")


def test_move_out_of_the_checked_paths_is_a_loss() -> None:
    base = MSK | {"infra/README.md": "The platform's stacks.\n"}

    status, notices = status_and_notices(base, moved(MSK, "archive"), "infra")

    assert status == 3
    assert "is not checked; correct that file" in notices[-1]


def test_renamed_directory_keeps_the_check_complete() -> None:
    assert status_and_notices(MSK, moved(MSK, "msk")) == (0, [])


def test_file_that_was_already_unreadable_keeps_the_check_complete() -> None:
    base = STRIMZI | {"infra/topics.yaml": BROKEN_MANIFEST}

    status, _ = status_and_notices(base, {"infra/kafka.yaml": "# Orders and payments\n" + KAFKA})

    assert status == 0


def test_unknown_key_gets_a_notice_and_keeps_the_check_complete() -> None:
    head = {"compose.yml": COMPOSE + "    warm_restart: true\n"}

    assert status_and_notices({"compose.yml": COMPOSE}, head) == (
        0,
        [
            "compose.yml:6: `warm_restart` is not evaluated, so these requirements of compose.yml "
            "are now unknown: storage"
        ],
    )
