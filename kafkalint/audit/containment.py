"""The containment of a stage's crashes, so that one cluster never loses the report of others."""

from collections.abc import Callable, Sequence

from kafkalint.core import crashes
from kafkalint.core.notices import Notice
from kafkalint.model import Cluster


def without_crashing_clusters[R](
    stage: Callable[[Sequence[Cluster]], R], clusters: Sequence[Cluster], activity: str
) -> tuple[R, list[Notice]]:
    """Return the result of a stage, and a notice for each cluster that it had to leave unchecked.

    Args:
        stage: A function without side effects, which is repeated with fewer clusters if it crashes.
        clusters: The input of the stage.
        activity: Describes the stage in a notice, as in "linking its cluster".
    """
    notices = []

    def record_crash(error: BaseException, cluster: Cluster) -> None:
        anchor = cluster.anchor
        notice = crashes.notice(error, activity, anchor.path, anchor.line)
        notices.append(notice._replace(deployment=cluster.path))

    result = crashes.skip_crash(stage, clusters, None, record_crash)
    if result is None:
        result = stage(())
    return result, notices
