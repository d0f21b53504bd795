"""Cloud resources, from infrastructure as code or from a cloud API.

Each source (Terraform, a plan, CloudFormation, an API) produces a `Stack` of `Resource`s in
the schema of the Terraform providers, and `platforms` converts it to clusters. The same
deployment therefore gives the same cluster from every source.
"""

from kafkalint.core.regex import regex
from kafkalint.knowledge.platforms import keywords
from kafkalint.syntax.escapes import has_keyword

_SERVICE_NAMES = (*map(str.encode, keywords()), b"eventhub")
_WORD_START = rb"(?<![A-Za-z])|(?<![A-Z])(?=[A-Z])|(?=[A-Z][a-z])"
_SERVICE_NAME = regex(rb"(?:%b)(?i:%b)" % (_WORD_START, b"|".join(_SERVICE_NAMES)))


def mentions_kafka(content: bytes) -> bool:
    """Return whether the content mentions Kafka or a managed Kafka service.

    The name of a service must begin a word in snake or camel case: `KmsKey` does not mention MSK.
    """
    if has_keyword(content, [b"kafka"]):
        return True
    return has_keyword(content, _SERVICE_NAMES) and _SERVICE_NAME.search(content) is not None
