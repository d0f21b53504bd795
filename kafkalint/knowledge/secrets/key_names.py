"""The names of settings and variables whose values are secrets."""

import re
from functools import lru_cache

from kafkalint.core.regex import regex

_SECRET = regex(
    r"""
    ( passw(or)?ds? | passphrases? | secrets? | [.-]pwd | (^|[.-])tokens?
    | secret[.-]?(access[.-]?)?key | (^|[.-])(private|master)[.-]?key
    | jaas[.-]config
    | keystore[.-]key | keystore[.-]certificate[.-]chain | truststore[.-]certificates
    | (^|[.-])credentials?
    | auth[.-]user[.-]info | confluent[.-]license
    )
    ([.-]?\d+)? $
    """,
    re.VERBOSE,
)
SENSITIVE_WORDS = tuple("pass pw secret token key jaas truststore credential auth license".split())
"""A prefilter for `_SECRET`: each of its alternatives must contain one of these words."""

# What Docker images of Kafka call credentials are names of files that hold them.
CREDENTIALS_FILE_KEY = regex(r"ssl[.-](key|keystore|truststore)[.-]credentials$")


@lru_cache(maxsize=4096)
def is_sensitive(key: str) -> bool:
    """Return whether the value of a property or an environment variable called `key` is a secret.

    This covers Kafka's settings of type `password`, with any prefix, and names of passwords,
    secrets, tokens, private keys and credentials. References to secrets (files, URLs) are excluded.
    Inline certificates are public, but SslConfigs gives them the type `password` too (Kafka 4.1).
    """
    name = key.lower().replace("_", ".")
    return bool(_SECRET.search(name)) and not CREDENTIALS_FILE_KEY.search(name)


def is_jaas_user_option(key: str) -> bool:
    """Return whether a key is a JAAS password option such as `user_alice`, not `user_data`."""
    return key.startswith("user_") and not key.startswith("user_data")
