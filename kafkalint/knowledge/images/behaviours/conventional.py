"""Fallback for broker and ZooKeeper images with an unknown start script.

Most images read KAFKA_* by the conventions of apache/kafka, or KAFKA_CFG_* by bitnami's; what
such an image writes by itself is not known, so everything that is not written stays unknown.
"""

from kafkalint.core.phrases import phrase
from kafkalint.core.unknown_reasons import unrendered
from kafkalint.core.values import Value
from kafkalint.knowledge.definitions import variable_names
from kafkalint.knowledge.images import jvm
from kafkalint.knowledge.images.configuration import ImageConfiguration
from kafkalint.knowledge.images.family import Family
from kafkalint.syntax.placeholders import variables_in

_NEVER = frozenset(
    f"KAFKA_{name}"
    for name in (
        "VERSION HOME HEAP_OPTS LOG4J_OPTS OPTS JMX_OPTS JVM_PERFORMANCE_OPTS GC_LOG_OPTS "
        "LOG4J_ROOT_LOGLEVEL LOG4J_LOGGERS TOOLS_LOG4J_LOGLEVEL JMX_PORT JMX_HOSTNAME "
        "CREATE_TOPICS HEAP_SIZE KRAFT_CLUSTER_ID CLUSTER_ID"
    ).split()
)


_WITHOUT_PREFIX = {
    "ADVERTISED_HOST": "advertised.host.name",
    "ADVERTISED_PORT": "advertised.port",
}
"""What many images with ZooKeeper and a broker in them have in common."""


def property_of(family: Family, variable: str, version: Value[str]) -> str | None:
    """Return the key that a variable becomes, or most probably does."""
    if variable in family.keys:
        return family.keys[variable]
    if family.role != "broker" or variable in _NEVER | family.excluded:
        return None
    if variable in _WITHOUT_PREFIX:
        return _WITHOUT_PREFIX[variable]
    if not variable.startswith("KAFKA_"):
        return None
    if variable.startswith("KAFKA_CFG_"):
        return variable_names.bitnami(variable[len("KAFKA_CFG_") :])
    return variable_names.apache(variable[len("KAFKA_") :])


def apply(draft: ImageConfiguration) -> None:
    """Apply mounted files and variables, and mark the configuration as partial."""
    for file in draft.mounted.values():
        draft.copy(file)
    draft.map_environment()
    for variable, text in draft.family.defaults.items():
        draft.default(draft.property_of(variable) or variable, text)
    title = draft.family.title
    if draft.family.name:
        reason = phrase("image.may-add-settings", image=title)
    else:
        reason = phrase("image.unknown-adds-settings", image=title)
    variables = variables_in(title)
    draft.incomplete_reason = unrendered(reason, variables) if variables else reason
    jvm.read(draft, "KAFKA_JMX_PORT")
