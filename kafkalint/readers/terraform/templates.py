"""The `rendered` attribute of the data sources of the template and cloudinit providers."""

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.assembled_text import LocatedText
from kafkalint.readers.terraform import bodies
from kafkalint.readers.terraform.evaluation import evaluator, functions
from kafkalint.readers.terraform.evaluation import values as tf
from kafkalint.readers.terraform.evaluation.scope import Scope
from kafkalint.syntax.hcl.tree import Body
from kafkalint.syntax.text import Text

_MULTIPART_HEADER = "Content-Type: multipart/mixed\n"


def _template_file(body: Body, scope: Scope) -> Value[object]:
    template = bodies.argument("template", body, scope)
    variables = bodies.argument("vars", body, scope)
    try:
        tf.require_known(template)
        content = tf.to_text(template.data)
        start = template.origins[0]
        if isinstance(content, LocatedText):
            start = content.line(1, start)
        text = Text(start.path, str(content), line=start.line or 1)
        if variables.is_absent:
            variables = Value({})
        rendered = evaluator.render_template(
            text, tf.convert(variables, tf.Type("map", tf.STRING)), scope
        )
    except tf.NotKnown as stopped:
        return stopped.value
    except tf.EvaluationError as failure:
        return tf.unknown_from(failure.reason, template)
    return rendered.as_secret() if template.sensitive else rendered


def _multipart(body: Body, scope: Scope) -> Value[object]:
    """Return an unknown value with the text of the parts, which shows what they set up."""
    parts = bodies.argument("part", body, scope)
    texts: list[functions.TextPart] = [(Value(_MULTIPART_HEADER, parts.origins[:1]), "")]
    for part in parts.data if isinstance(parts.known_part, tuple) else ():
        if isinstance(part.known_part, dict) and "content" in part.known_part:
            texts.append((part.known_part["content"], "${part.content}"))
    document = functions.join_parts(texts, scope)
    return tf.unknown_from(phrase("terraform.mime-document"), document, partial=document.known_part)


RENDERERS = {
    "cloudinit_config": _multipart,
    "template_cloudinit_config": _multipart,
    "template_file": _template_file,
}
"""The function that evaluates the attribute, by the type of the data source."""
