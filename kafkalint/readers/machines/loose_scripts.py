"""Reader for the scripts that write a broker's file and start it, and that no machine runs."""

from collections.abc import Sequence

from kafkalint.core.phrases import phrase
from kafkalint.model import Cluster, Gaps, Source
from kafkalint.readers import unsupported_formats
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.machines import is_broker_script
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace

NAME = "script"


def claims(path: str, content: bytes) -> bool:
    """Return whether a file may be a script that sets up a broker with a property file."""
    return b".properties" in content and is_broker_script(path, content)


def read(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Return a cluster for each such script."""
    reading = Reading()
    for file in files:
        is_candidate = claims(file.path, file.text.content.encode(errors="replace"))
        if not is_candidate or not unsupported_formats.is_loose_deployment(file.path, workspace):
            continue
        if cluster := _cluster(file.text):
            reading.clusters.append(cluster)
    return reading


def _cluster(text: Text) -> Cluster | None:
    from kafkalint.interpreters.scripts.source import ScriptSource
    from kafkalint.readers.machines.servers import read_setup  # only if there is such a script

    script = ScriptSource.of_text(text)
    setup = read_setup(script, text.path.rpartition("/")[2], text.origin(1, 1, 1, 1))
    brokers = [node for node in setup.nodes if node.software == "kafka"]
    if not brokers or any(node.container for node in setup.nodes):
        return None
    return Cluster(
        text.path,
        brokers[0].anchor,
        id=text.path,
        source=Source(scripts=frozenset({text.path})),
        nodes=setup.nodes,
        declared_topics=setup.topics,
        gaps=Gaps(unknown_nodes_reason=phrase("quorum.one-file"), commands=setup.commands),
        files=(text.path,),
    )
