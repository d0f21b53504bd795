"""Property files that are a configuration of Amazon MSK, and not of a broker."""

from fnmatch import fnmatchcase
from functools import cache
from itertools import chain
from posixpath import dirname

from kafkalint.core import paths
from kafkalint.core.regex import regex
from kafkalint.interpreters.commands import SERVER_FILES
from kafkalint.interpreters.property_files.broker_keys import IDENTITY
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.knowledge import platforms
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.file_search import mentions, repository_root
from kafkalint.workspace.nearby_files import nearby_files

_SET_BY_MSK = IDENTITY | {"listeners", "log.dir", "log.dirs", "node.id", "zookeeper.connect"}
_UPLOADER = regex(r"\.(?:sh|bash|ps1|mk|ya?ml|tf|tofu|py|[jt]s|go|java)\Z|(?:^|/)[^./]+\Z")
_CALL = regex(r"(?i)(?:create|update)[-_]?configuration|msk[._:]{1,2}(?:cfn|new)?configuration")
_RESOURCE = regex(r"(?i)msk[._:-]{1,2}(?:cfn|new|apache-|kafka-){0,2}(?:cluster|configuration)")
_PARAMETER = regex(r"(?i)server[-_]?properties")
_VARIABLE = regex(r"\$?\{\{?[\w .:%/*-]{1,80}\}\}?|\$\([^()\n]{1,80}\)|\$\w+")
_WORD = regex(r"[\w.*/-]+")


class MskUploads:
    """Cached search for the files that upload a configuration to MSK, or create its resources."""

    def __init__(self, workspace: Workspace) -> None:
        self._workspace = workspace
        self._words = cache(self._read_words)
        self._is_stack = cache(self._read_is_stack)

    def uploader(self, file: PropertyFile) -> str:
        """Return the file that uploads the settings, or "" if none does or they are for a node."""
        if not _SET_BY_MSK.isdisjoint(file.settings):
            return ""
        configuration = self._workspace.below(repository_root(file.path, self._workspace))
        programs = nearby_files(file.path, self._workspace)  # `below` omits source code.
        for path in chain(configuration, programs):
            if any(_may_name(word, path, file.path) for word in self._words(path)):
                return path
        return ""

    def stack(self, file: PropertyFile) -> str:
        """Return a file of MSK resources beside or just above it, if MSK accepts all settings."""
        accepted = platforms.platform("msk").keys
        if not all(key in accepted for key in file.settings):
            return ""
        nearby = chain.from_iterable(map(self._workspace.list, paths.parents(file.path)[:2]))
        return next(filter(self._is_stack, filter(_UPLOADER.search, nearby)), "")

    def _read_is_stack(self, path: str) -> bool:
        if not mentions(path, _creates_msk, self._workspace):
            return False
        text = read_or_none(self._workspace, path)
        return text is not None and _creates_msk(text.code)

    def _read_words(self, path: str) -> set[str]:
        """Return the words of a file that uploads any settings, with `*` for each variable."""
        if not _UPLOADER.search(path) or not mentions(path, _uploads, self._workspace):
            return set()
        text = read_or_none(self._workspace, path)
        code = text.code if text else ""
        return set(_WORD.findall(_VARIABLE.sub("*", code))) if _uploads(code) else set()


def _creates_msk(code: str) -> bool:
    return _RESOURCE.search(code) is not None


def _uploads(code: str) -> bool:
    return bool(_PARAMETER.search(code) and _CALL.search(code))


def _may_name(word: str, uploader: str, path: str) -> bool:
    """Return whether `path` ends like a word, whose file name must be more than variables.

    A word that fits the files of many brokers counts only in the directory of the uploader.
    """
    patterns = word.split("/")
    *directories, name = patterns
    if not name.strip("*."):
        return False
    has_directory = any(directory.strip("*.") for directory in directories)
    is_common = name in SERVER_FILES or name.startswith("*.")
    if is_common and not has_directory and dirname(uploader) != dirname(path):
        return False
    pairs = zip(reversed(path.split("/")), reversed(patterns), strict=False)
    return all(fnmatchcase(part, pattern) for part, pattern in pairs if pattern.strip("."))
