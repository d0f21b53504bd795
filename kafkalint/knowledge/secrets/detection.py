"""Detection of secrets by key name and value.

Rules use the exact `key_names.is_sensitive`. `is_secret` is used for redaction and errs on the side
of hiding values of unknown keys.
"""

import re
from collections.abc import Iterator
from functools import cache, lru_cache

from kafkalint.core.regex import regex
from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.definitions.unknown_keys import edit_distance
from kafkalint.knowledge.secrets.key_names import (
    CREDENTIALS_FILE_KEY,
    is_jaas_user_option,
    is_sensitive,
)
from kafkalint.syntax.placeholders import placeholder, placeholder_for

_WORDS = {
    "password": 2, "passwords": 2, "passphrase": 2, "credentials": 2, "secret": 1, "secrets": 1,
    "token": 1, "jaas": 1, "passwd": 1, "authorization": 2, "apikey": 1,
}  # fmt: skip
"""Words that indicate a secret, with the tolerated edit distance.

The distances are our choice: two edits would turn short words into ordinary ones.
"""
# Abbreviations and other words that must match exactly, to avoid matching ordinary words.
_SHORT = frozenset("creds pass pw pwd pswd pword pin bearer cookie storepass keypass".split())
_ENDS = (
    "keystorekey", "keystorecertificatechain", "truststorecertificates", "privatekey", "masterkey",
    "secretkey", "accesskey", "accountkey", "encryptionkey", "apikey", "userinfo", "jaasconfig",
    "password", "secret", "authorization", "license", "licensekey", "registryauth",
)  # fmt: skip
"""Suffixes of the names of secrets, without separators."""
_HINTS = regex(
    r"(?i)pas|swo|ord|phr|sec|cre|ret|tok|oke|ken|jaa|jas|jss|aas|wd|pw|thr|hor|riz|uth|lic|ens|nse|api|pik"
    r"|key|tor|cha|cer|cat|inf|con|fig|bea|coo|den|tia"
)
"""Prefilter: fragments of those words that survive any tolerated typo."""
_REFERENCE_SUFFIX = regex(
    r"(^|[._-]|(?<=[a-z])(?=[A-Z]))(?i:file|path|location|dir|url|uri|endpoint|type|class|name|enabled?|ms|seconds|algorithm"
    r"|sources?|providers?|id|arn|refs?|topic|length|iterations|mechanisms?|protocol|required|hosts?"
    r"|port|version|count|size|bytes|format|mode|handler|validator|store|exception|error)s?$"
)
"""Suffixes of keys that describe or refer to a secret without containing it."""
_PARTS = regex(r"[^a-z]+|(?<=[a-z])(?=[A-Z])")
_CAPITALS = regex(r"(?<=[a-z])(?=[A-Z])")
_BETWEEN = regex(r"[\"'\\\s]+")
"""What may stand between the letters of a secret, and cut it into harmless words."""
# Our choice: redacting a password such as "kafka" or "9092" everywhere would garble the report, and
# reveal the password through its context.
_ORDINARY = regex(r"[a-z]{1,11}|[A-Z_]+|[\d.,:-]{1,11}|.{0,4}")
_PLAIN = frozenset({"", "true", "false", "yes", "no", "none", "null", "required", "requested"})

_OF_URL = (  # as a path, a URL has one slash; many a password has one or an @, a port has none
    r":/{1,2}[^\s/@:]*:([^\s/]+|(?!\d{1,5}/|\$)[^\s/@\"',;<>{}]{0,99}/[^\s\"'<>{}]{1,99})@"
)
URL_PASSWORD = regex(_OF_URL)
"""The password in a URL."""
CREDENTIALS = regex(
    r"(?=\S)(?!\B\w)"  # none begins within a word, and trying them there takes most of the time
    rf"(?:{_OF_URL}"
    r"|(?<![\w.+/-])(?!(?:User|Group|mailto):)[\w.+-]{1,80}:(?!\d{1,5}@)([^\s/:,;\"'{}$]{3,200})"
    r"@(?!sha\d)(?=[\w-])"  # the same without a scheme; no principal, address of a node or image
    r"|[?&;](?i:[\w.-]*(?:password|passwd|pwd|secret|token|sig|signature|key|code|auth)|p)=([^\s&;\"']+)"
    r"|\b(?:(?:Account|SharedAccess)Key=|(?i:x-api-key):[ \t]{0,9})([^\s&;\"']{8,})"
    r"|\bhttps?://((?=[\w-]{0,99}\d)[\w-]{12,200}):?@"  # a token in the place of a user
    r"|\bsuperDigest=\w{1,80}:([^\s\"']+)|\bjdbc:oracle:\w{1,9}:\w{1,80}/([^\s@]{1,200})@"
    r"|\b(?:key|flag) \\?['\"]([^\n]{1,200}?)\\?['\"] in JAAS"  # a misquoted password
    r"|\bexpected \[[^\]\n]{1,40}\], found \[([^\n]{1,200})\]"  # the same, as Java says it
    r"|\bhooks\.slack\.com/services/([\w/]{12,200})"
    r"|\b(?i:bearer|basic|digest|apikey)[ \t]+((?=\S*[\d=])[\w.~+/-]{6,}=*)"  # a header's
    r"|\b(?i:password|secret|token|user_[\w.@+-]{1,200})\s*=\s*\\?([\"'][^\"']*[\"'])"  # of JAAS
    r"|\b(?i:password|passwd|passphrase|pwd?)[ \t]+"
    r"((?=[^\s\d]*\d)(?=[^\sA-Za-z]*[A-Za-z])[^\s\"']{8,})"
    r"|\b((?:AKIA|ASIA)[A-Z0-9]{16}|gh[opsu]_\w{30,}|github_pat_\w{30,}|glpat-[\w-]{20,}"
    r"|xox[abprs]-[\w-]{10,}|(?<!-)eyJ[\w-]{10,}+\.[\w-]{10,}+\.[\w-]*|sk_live_\w{16,})"
    r"|(-----BEGIN [A-Z ]{0,40}PRIVATE KEY-----[^\"'<>]{0,9999}))"
)
"""Secrets recognisable without a key; each alternative captures the secret in a group."""
_USER_AND_PASSWORD = regex(r"(?:digest:)?[\w.@+-]{1,80}:(?!\d{1,5}$)(?![A-Z_]+$)[^\s:/,;]{4,200}")
LONGEST = 0x7FFF
"""The maximum length of a string in Kafka's protocol. Longer text is redacted unexamined."""
_AWS_ID = regex(r"\barn:[\w:/.-]+|\b[a-z]+-[0-9a-f]{8,17}\b")
"""Names and IDs of resources, which are random and no secrets."""
# An allowlist of the forms that an audit needs, since no pattern can recognize every secret.
_DESCRIPTIVE = regex(
    r"""(?x) [a-z]{0,11} | [A-Z_]{1,30} (?: :[A-Z_]{1,30} )? | [\d.:/]{1,21} | [a-z]{2,3}\d
    | [a-z]{2}(?:-[a-z]{4,9}){1,2}-\d[a-z]?  # a region or a zone
    | [a-z\d-]{1,63} (?:\.[a-z\d-]{1,63}){1,9}  # a host, a version or a type of machine
    | (?: [A-Z_]{1,30}:// | \d{1,9}@ )? [a-z\d.-]{0,253} :\d{1,5}
    | [a-z\d.-]{1,63} (?:/[a-z-]{1,63}){1,3} (?: :v?\d[\d.]{0,20} | :latest )  # an image"""
)
_KEY_NAME = regex(r"(?i)(?:^|[_.-])(?:key|salt|seed|dsn|hook|webhook)\Z")
HOLDS_PASSWORD = regex(r'(?i)\b(?:password|pwd)(?: ?=|" ?:)')
"""A setting within a value, as in connection strings and JSON."""
_RANDOM = regex(r"[A-Za-z0-9+/_=-]{12,}")
UUID = r"[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}"
_HEX = regex(
    rf"(?<![0-9a-f])(?<!sha256:)(?=[a-f]{{0,31}}\d)(?=\d{{0,31}}[a-f])[0-9a-f]{{32}}|\A{UUID}\Z"
)
_VAULT_SECRET_ID = regex(r"(?i)secret[._-]?id\Z")
"""Vault's AppRole secret ID, which is a password despite its suffix."""
_CHANGES = regex(r"[a-z](?=[A-Z0-9])|[A-Z](?=[a-z0-9])|[0-9](?=[A-Za-z])")


def is_secret(key: str, text: object = "") -> bool:
    """Return whether the value `text` of `key` must be redacted.

    This covers sensitive keys, their misspellings, embedded credentials, and secret-like values of
    keys that Kafka does not define.
    """
    if len(key) + len(text if isinstance(text, str) else "") > LONGEST or is_sensitive(key):
        return True
    if not isinstance(text, str) or text.lower() in _PLAIN:
        return False
    if CREDENTIALS.search(text) or is_jaas_user_option(key):
        return True
    if settings.exists_in_any_version(key):
        return False
    if text.startswith(("http://", "https://")):  # a part of it may be a token
        is_suspect = _is_random(text.replace("/", " "))
    else:
        is_password = _VAULT_SECRET_ID.search(key) is not None and not _AWS_ID.match(text)
        is_suspect = _looks_secret(text) and (is_password or not is_reference_key(key))
    return resembles_sensitive(key) or (is_suspect and not is_known_key(key))


def without_secret(name: str, text: str) -> str:
    """Return the value of a variable, or an unresolvable expression in place of a secret.

    Untrusted files could split the value to evade redaction. Unlike in `is_secret`, names of
    references (`webhook_url`, `host_id`) may also hold secrets.
    """
    whole = _BETWEEN.sub("", text)
    is_random = _is_random(_AWS_ID.sub("", text)) and not is_known_key(name)
    is_key = _KEY_NAME.search(name) is not None and not _AWS_ID.search(text)
    is_hidden = (
        is_random
        or is_key
        or HOLDS_PASSWORD.search(text)
        or is_secret(name, text)
        or is_secret(name, whole)
    )
    return placeholder_for(name) if is_hidden else text


def describes_deployment(text: str) -> bool:
    """Return whether text has only short words, numbers, versions, addresses, images or AWS IDs."""
    items = (item.strip('[]" ') for item in text.split(","))
    return all(_DESCRIPTIVE.fullmatch(item) or _AWS_ID.fullmatch(item) for item in items)


def is_distinct(text: str) -> bool:
    """Return whether a secret is distinctive enough to be redacted wherever it occurs."""
    return not _ORDINARY.fullmatch(text) and placeholder(text) is None


@lru_cache(maxsize=65536)
def resembles_sensitive(key: str) -> bool:
    """Return whether `key` is not a Kafka setting, and may be a misspelt key of a secret."""
    if not _HINTS.search(key) or key == "PWD":
        return False
    if CREDENTIALS_FILE_KEY.search(key.lower().replace("_", ".")) or is_reference_key(key):
        return False
    words = [word for word in _PARTS.split(_CAPITALS.sub(".", key).lower()) if word]
    joined = "".join(words)
    alike = any(word in _SHORT or _resembles_secret_word(word) for word in words) or any(
        _ends_like(joined, end) for end in _ENDS
    )
    return (alike or joined.endswith(("pw", "pwd", "passcode"))) and not is_known_key(key)


def is_reference_key(key: str) -> bool:
    """Return whether a key ends like that of a name, a location or an option, such as `_HOST`."""
    return _REFERENCE_SUFFIX.search(key) is not None


@lru_cache(maxsize=65536)
def _resembles_secret_word(word: str) -> bool:
    if len(word) < 3:
        return False
    return any(_edit_distance(word, one, limit) <= limit for one, limit in _WORDS.items())


@lru_cache(maxsize=65536)
def _ends_like(joined: str, end: str) -> bool:
    """Return whether `joined` ends with `end`, allowing one typo."""
    length = len(end)
    half = len(end) // 2
    if end[: half - 1] not in joined[-length - 1 :] and not joined.endswith(end[half + 1 :]):
        return False
    return any(
        _edit_distance(joined[-most:], end, 1) <= 1 for most in range(length - 1, length + 2)
    )


def _edit_distance(one: str, other: str, limit: int) -> int:
    """Return the edit distance, capped at `limit` + 1."""
    if abs(len(one) - len(other)) > limit or len(set(one) ^ set(other)) > 2 * limit:
        return limit + 1
    return edit_distance(one, other, limit)


def _looks_secret(text: str) -> bool:
    """Return whether text looks like `user:password` or a random token."""
    return bool(_USER_AND_PASSWORD.fullmatch(text) or _HEX.search(text)) or _is_random(text)


def _is_random(text: str) -> bool:
    return any(random_words(text))


def random_words(text: str, start: int = 0) -> Iterator[re.Match[str]]:
    """Yield the random-looking alphanumeric words from offset `start` on.

    The limits are our choice. In Base64, about 60% of the characters differ in class (lowercase,
    uppercase, digit) from the next, but few do in identifiers; one third separates the two.
    """
    for match in _RANDOM.finditer(text, start):
        word = match[0]
        if 3 * len(_CHANGES.findall(word)) > len(word) and any(map(str.isdigit, word)):
            yield match


def is_known_key(key: str) -> bool:
    """Return whether Kafka or a client of it has such a setting, with any prefix."""
    words = key.lower().replace("_", ".").split(".")
    ends = [".".join(words[start:]) for start in range(max(1, len(words) - 1))]
    return not _known().isdisjoint(ends)


@cache
def _known() -> frozenset[str]:
    scopes = ("broker", "topic", "producer", "consumer", "admin", "connect-worker")
    return frozenset(key for scope in scopes for key in settings.keys(scope))
