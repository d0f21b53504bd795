"""The check of the Log4j 2 loggers in the `logging` of Strimzi's components.

Log4j 2 groups `logger.ID.*` by the first word after `logger.`, and throws for a group without a
name (PropertiesConfigurationBuilder.createLogger, Log4j 2.25). The operator adds inline loggers to
its defaults (LoggingUtils.loggingConfiguration, Strimzi 1.2).
"""

from kafkalint.checks import Problem, Problems
from kafkalint.checks.kubernetes.strimzi_schema import is_complete
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, known, unknown
from kafkalint.knowledge import strimzi_operator, versions
from kafkalint.model.kubernetes.objects import Field
from kafkalint.model.kubernetes.strimzi import StrimziResource

_COMPONENTS = {
    "Kafka": (
        "spec.kafka",
        "spec.cruiseControl",
        "spec.extraMetrics",
        "spec.entityOperator.topicOperator",
        "spec.entityOperator.userOperator",
    ),
    "KafkaConnect": ("spec",),
    "KafkaMirrorMaker2": ("spec",),
    "KafkaBridge": ("spec",),
}
_LOGGER_KEY = regex(r"logger\.([\w$-]+)(?:\.[\w.$-]*)?")


def unnamed_loggers(resource: StrimziResource) -> Problems:
    """Yield the inline loggers that neither the resource nor the operator's defaults name."""
    operator = resource.operator
    kind = resource.manifest.kind
    for path in _COMPONENTS.get(kind, ()):
        component = resource.get(*path.split("."))
        name = kind if path == "spec" else path.rpartition(".")[2]
        uses_log4j2 = _uses_log4j2(name, component, operator)
        if uses_log4j2.is_false or not operator.is_covered:
            continue
        for logger, field in _loggers_without_name(component.get("logging")).items():
            is_named = strimzi_operator.names_logger(name, logger, operator)
            if is_named:
                continue
            if is_named is None or uses_log4j2.is_unknown:
                yield unknown(phrase("operator.logger-by-version", logger=logger), field.place)
            else:
                parent = f"{path}.logging.loggers"
                item = f"{parent}.logger.{logger}"
                yield Problem("logger-unnamed", [field.place], item, logger=logger, field=parent)


def _uses_log4j2(name: str, component: Field, operator: strimzi_operator.Operator) -> Value[bool]:
    """Return whether it does: Kafka and Connect since 4.0, the default since Strimzi 0.46."""
    if name not in ("kafka", "KafkaConnect", "KafkaMirrorMaker2"):
        return known(True, component.place)
    version = component.get("version").text()
    if operator.is_before("0.46"):
        return known(False, component.place)
    if operator.is_at_least("0.46" if version.is_absent else "0.48"):
        return known(True, component.place)
    return versions.at_least(version, "4.0")


def _loggers_without_name(logging: Field) -> dict[str, Field]:
    """Return the first entry of each logger that has no name, by the logger's ID."""
    loggers = logging.get("loggers")
    is_inline = logging.get("type").word == "inline"
    # The key `loggers` lists the only IDs that Log4j reads.
    if not is_inline or not is_complete(loggers) or not loggers.get("loggers").is_absent:
        return {}
    unnamed: dict[str, Field] = {}
    for key, field in loggers.entries():
        match = _LOGGER_KEY.fullmatch(key)
        if match is None or match[1] == "root" or field.is_absent:
            continue
        if loggers.get(f"logger.{match[1]}.name").is_absent:
            unnamed.setdefault(match[1], field)
    return unnamed
