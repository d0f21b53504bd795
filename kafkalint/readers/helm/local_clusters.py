"""The Helm commands of a script, Makefile or CI job that certainly reach a local cluster.

kind, minikube and k3d make the Kubernetes cluster that they create the current context, unless
an option such as `minikube start --keep-context` prevents that.

https://kind.sigs.k8s.io/docs/user/quick-start/#interacting-with-your-cluster
"""

from kafkalint.core.values import Origin
from kafkalint.core.word_patterns import OnLinesWith
from kafkalint.interpreters.commands.calls import MESSAGE, Call
from kafkalint.interpreters.commands.index import CallIndex
from kafkalint.interpreters.commands.jobs import ACTION, is_read_by_line
from kafkalint.syntax.text import Text

_NAMES = ("kind create", "kind-action", "minikube", "k3d")
_MENTION = OnLinesWith(_NAMES, rf"\b(?:{'|'.join(_NAMES)})\b")
_START_COMMANDS = (("kind", "create"), ("minikube", "start"), ("k3d", "cluster", "create"))
_START_ACTIONS = ("helm/kind-action@", "medyagh/setup-minikube@", "absaoss/k3d-action@")
# Any other command or action may select another cluster. An assignment has no program.
_NEUTRAL_PROGRAMS = frozenset(
    {"", *"helm kubectl kind minikube k3d ct docker cd echo printf set sleep test [ [[".split()}
)
_NEUTRAL_ACTIONS = ("actions/", "azure/setup-", "docker/", "helm/")
_CONTEXT_OPTIONS = ("--kube-", "--kubeconfig", "--keep-context")
_SWITCHING_WORDS = frozenset({"config", "delete", "stop"})


def local_lines(text: Text, index: CallIndex) -> set[int] | None:
    """Return the lines whose commands run only on a local cluster; None if the file uses none.

    The same script, recipe or list of steps must have created that cluster, unconditionally.
    """
    if not _MENTION.search(text.code):
        return None
    is_used = False
    is_local: dict[Origin | int, bool] = {}
    lines: dict[bool, set[int]] = {True: set(), False: set()}
    for script, call in index.calls(text, _MENTION.search if is_read_by_line(text) else bool):
        job = script.job or id(script)
        is_used |= bool(_MENTION.search(call.command.text)) and not MESSAGE.fullmatch(call.program)
        if _may_select_cluster(call):
            is_local[job] = False
        elif _creates_cluster(call) and not call.is_conditional:
            is_local[job] = True
        lines[is_local.get(job, False)].add(call.origin.line)
    return lines[True] - lines[False] if is_used else None


def _creates_cluster(call: Call) -> bool:
    words = (call.program, *call.arguments)
    if call.program == ACTION:
        return _is_action(call, _START_ACTIONS) and "install_only=true" not in words
    return any(words[: len(start)] == start for start in _START_COMMANDS)


def _is_action(call: Call, names: tuple[str, ...]) -> bool:
    return "".join(call.arguments[:1]).lower().startswith(names)


def _may_select_cluster(call: Call) -> bool:
    if call.program == ACTION:
        return not _is_action(call, (*_NEUTRAL_ACTIONS, *_START_ACTIONS))
    if call.program not in _NEUTRAL_PROGRAMS:
        return True
    if any(word.startswith(_CONTEXT_OPTIONS) for word in call.arguments):
        return True
    if any("KUBE" in word.text.partition("=")[0] for word in call.prefix):
        return True
    return not _SWITCHING_WORDS.isdisjoint(call.arguments)
