"""The resources that a root module creates, including clusters that a variable switches on."""

import posixpath
from collections.abc import Hashable, Iterable, Iterator, Sequence, Set
from contextlib import suppress
from dataclasses import replace
from functools import partial
from itertools import islice

from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.notices import NO_CLUSTER, Notice
from kafkalint.core.phrases import NO_REASON, phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, Span, Value
from kafkalint.interpreters.stacks.assembled_text import map_locations
from kafkalint.interpreters.stacks.resource import Resource, Stack, identities
from kafkalint.knowledge.platforms import all_platforms, cluster_types
from kafkalint.model.provisioning import StackState, without_keys
from kafkalint.readers.cloud import mentions_kafka
from kafkalint.readers.cloud.platforms import OTHER_SERVICES
from kafkalint.readers.machines import MACHINE_TYPES
from kafkalint.readers.terraform import (
    bodies,
    branches,
    comparison_inputs,
    lifecycle,
    provisioners,
    remote_modules,
)
from kafkalint.readers.terraform.evaluation.evaluator import evaluate_or_unknown
from kafkalint.readers.terraform.evaluation.scope import Scope
from kafkalint.readers.terraform.module import (
    Module,
    RootModule,
    call_instances,
    called_resource_types,
)
from kafkalint.syntax.hcl.tree import Block

CLUSTERS = cluster_types().union(OTHER_SERVICES)
"""The resource types that create a Kafka cluster."""
_PROVIDERS = {platform.terraform_provider for platform in all_platforms()} - {""}
_POLICY = "aws_iam_policy_document"
_LOCAL = regex(r"\blocal\.([\w-]+)")
_SWITCH = regex(
    r"\?\s*+(?:1\s*+:\s*+0|0\s*+:\s*+1)\b|[?:]\s*+(?:toset\()?(?:\[\]|\{\})"
    r"|\A(?:\"\$\{)?var\.(?:(?:create|enable)\w*+|\w*enabled)\}?\"?\Z"
)
"""The idioms for an optional resource: a choice of one instance or none, or a flag as the count."""

type Deployment = tuple[RootModule, Stack | None]

# Our limit: the combinations grow exponentially, and each costs an evaluation of the module.
_MAX_ATTEMPTS = 8

_STEPS_PER_CLUSTER = 4_000
"""The cost of checking a cluster, which is far more than that of evaluating its resource."""


def build_stack(root: RootModule) -> Stack:
    """Evaluate a root module and its child modules into a stack. Raises BudgetExceeded."""
    configuration = root.configuration
    if root.unit and root.unit.published:
        release = remote_modules.module_release(root.unit.remote, root.unit.anchor)
        top = Module(
            root,
            configuration,
            related=(root.unit.anchor,),
            published=release.address,
            release=release,
        )
    else:
        top = Module(root, configuration)
    modules = [top]
    resources = tuple(_resources(modules))
    resources += tuple(root.unread_alerts.values())
    outputs = tuple(
        Resource("output", f"output.{name}", block.origin, bodies.arguments(block.body, top.scope))
        for name, block in configuration.outputs.items()
        if not top.published
    )
    files = tuple(sorted({*root.files, *root.read}))
    paths_by_name = {posixpath.basename(path): path for path in reversed(configuration.files)}
    main = paths_by_name.get("main.tf") or next(iter(configuration.files), "")
    name = (root.unit.directory if root.unit else root.directory) or "."
    anchor = Origin(main, Span(1, 1, 1, 1))
    var_file = root.supplied.files[-1] if root.supplied.files else ""
    calls = {module.key: module for module in modules}.values()  # one instance of each
    state = replace(
        _state(name, var_file, modules),
        computed_paths=frozenset(root.computed_paths),
        files=frozenset(files),
        backend=comparison_inputs.state_location(top),
        lifecycles={
            without_keys(module.address(block)): lifecycle.lifecycle_of(block)
            for module in calls
            for block in module.configuration.resources.values()
        },
        required_providers=comparison_inputs.required_providers(calls),
        locked_providers=comparison_inputs.locked_providers(root),
    )
    defaults = dict(root.defaults)
    has_machines = any(resource.type in MACHINE_TYPES for resource in resources)
    return Stack(
        name,
        anchor,
        resources,
        files,
        root.incomplete_reason,
        outputs,
        state=state,
        defaults=defaults,
        provisioning=tuple(provisioners.of_machines(root)) if has_machines else (),
        secrets=frozenset(root.loader.workspace.concealed),
        other_blocks=comparison_inputs.other_blocks(root, modules),
        expressions_at=comparison_inputs.HclExpressions(root).at,
        alternatives=partial(branches.alternatives, root),
    )


def _state(path: str, var_file: str, modules: Iterable[Module]) -> StackState:
    """Collect the `moved`, `removed` and `import` blocks of all module instances."""
    moves = []
    released = []
    imported = []
    for module in modules:
        for block in module.configuration.refactorings:
            source = module.prefix + _source(block, "from")
            target = module.prefix + _source(block, "to")
            if block.type == "moved":
                moves.append((source, target))
            elif block.type == "import":
                imported.append(without_keys(target))
            elif _only_forgets(block):
                released.append(source)
    return StackState(
        "terraform", path, tuple(moves), tuple(released), tuple(imported), var_file=var_file
    )


def _only_forgets(removed: Block) -> bool:
    """Return whether a `removed` block keeps its resource. That is only OpenTofu's default."""
    stated = {_source(inner, "destroy") for inner in removed.body.blocks} - {""}
    is_for_opentofu = removed.origin.path.endswith((".tofu", ".tofu.json"))
    return "false" in stated or (is_for_opentofu and not stated)


def _source(block: Block, name: str) -> str:
    expression = block.body.expression(name)
    return expression.source if expression else ""


def _resources(modules: list[Module]) -> Iterator[Resource]:
    """Yield the resources of modules and their descendants, which are appended to the list."""
    for module in modules:
        if environment := module.environment():
            module.root.environments[module.prefix] = environment
        data_sources = module.configuration.data.items()
        policies = [block for (type_, _), block in data_sources if type_ == _POLICY]
        for block in _in_order([*module.configuration.resources.values(), *policies]):
            instances = module.declared(block)
            for address, instance in instances.items():
                yield _resource(module, block, address, instance.scope)
            _report_too_many_instances(module, block, {block.labels[0]})
            if block.labels[0] in CLUSTERS:
                module.budget.spend(_STEPS_PER_CLUSTER * len(instances))
                _report_disabled_cluster(module, block)
        yield from _providers(module)
        for _, block in sorted(module.configuration.calls.items()):
            modules.extend(call_instances(module, block))
            types = called_resource_types(module, block)
            _report_too_many_instances(module, block, types)
            if types & CLUSTERS:
                _report_disabled_cluster(module, block)


def _report_too_many_instances(module: Module, block: Block, types: Set[str]) -> None:
    """Report a block of Kafka's resource `types` whose instances exceed the limit."""
    expansion = module.expansion(block)
    if expansion is None or expansion.uncertain is None:
        return
    reason = expansion.uncertain.reason
    is_for_kafka = mentions_kafka(" ".join(types).encode())
    if is_for_kafka and reason.find("hcl.too-many-instances"):
        message = because(verbatim(module.address(block)), reason)
        notice = Notice("unreadable", block.origin.path, block.span.line, message, is_partial=True)
        module.root.notices[notice] = None


def _report_disabled_cluster(module: Module, block: Block) -> None:
    """Report a cluster that would exist with other values, except a published module's own."""
    expansion = module.expansion(block)
    argument = bodies.expanding_argument(block.body)
    if module.published or expansion is None or expansion.instances or argument is None:
        return
    directory = module.root.directory
    location = block.origin
    deciding_origins = set(evaluate_or_unknown(argument.value, module.scope).origins)
    switches = (origin for origin in module.root.switches if origin in deciding_origins)
    module.root.deciding_switches.update(dict.fromkeys(switches))
    variables = " and ".join(
        f"var.{name}"
        for name in module.configuration.variables
        if not deciding_origins.isdisjoint(module.variable(name).origins)
    )
    name = module.address(block).removeprefix(module.prefix)
    deployment = directory if posixpath.dirname(location.path) != directory else None
    if module.root.supplied.files:
        deployment = module.root.supplied.files[-1]
    outcome = phrase("input.left-out", name=name, outcome=NO_CLUSTER)
    if deployment is not None:
        outcome = phrase("terraform.for-deployment", outcome=outcome, deployment=deployment)
    cause = phrase("terraform.no-instances", argument=argument.name)
    if variables:
        cause = phrase("input.with-value-of", cause=cause, names=variables)
    message = because(outcome, phrase("input.pass-other-values", cause=cause))
    module.root.left_out[Notice("skipped", location.path, location.line, message)] = None


def _providers(module: Module) -> Iterator[Resource]:
    """Yield the configurations of Kafka-related providers as resources."""
    for number, block in enumerate(module.configuration.providers):
        type_ = f"provider.{block.labels[0]}"
        if block.labels[0] in _PROVIDERS:
            arguments = bodies.arguments(block.body, module.scope)
            address = f"{module.prefix}{type_}[{number}]"
            yield Resource(type_, address, block.origin, arguments, related=module.related)


def _in_order(blocks: Iterable[Block]) -> list[Block]:
    return sorted(blocks, key=lambda block: (block.lines.text.path, block.start, block.labels))


def _resource(module: Module, block: Block, address: str, scope: Scope) -> Resource:
    expansion = module.expansion(block)
    uncertain = (expansion.uncertain if expansion else None) or module.uncertain
    arguments = bodies.arguments(block.body, scope)
    anchor = block.origin
    related = module.related
    if module.published:
        arguments = {
            name: remote_modules.relocate_to_call(value, module.published, module.shown_at)
            for name, value in arguments.items()
        }
        anchor = module.shown_at[0]
        related = tuple(
            call
            for call in module.related
            if remote_modules.is_user_source(call) and call != anchor
        )
    if calls := tuple(filter(remote_modules.is_user_source, module.related)):
        anchor = anchor._replace(calls=calls)
        arguments = {name: _with_calls(value, calls) for name, value in arguments.items()}
    return Resource(
        type=block.labels[0],
        address=address,
        anchor=anchor,
        arguments=arguments,
        related=related,
        identities=identities(arguments),
        destination=comparison_inputs.destination(module, block),
        provider=comparison_inputs.provider_selectors(module, block),
        guards=lifecycle.guards(module, block, scope),
        module=module.release,
        ignored_changes=lifecycle.ignored_changes(block),
        triggers=tuple(lifecycle.triggers(block, scope)),
        uncertain=uncertain.reason if uncertain is not None else NO_REASON,
        repetitions=_repetitions(module, expansion),
        is_counted=_is_counted(module, block),
        expressions={
            name: module.prefix + attribute.value.source
            for name, attribute in block.body.attributes.items()
            if name in arguments and _is_shared_unknown(arguments[name], attribute.value.source)
        },
    )


def _repetitions(module: Module, expansion: bodies.Expansion | None) -> dict[str, Value[object]]:
    repetitions: dict[str, Value[object]] = {}
    if expansion and expansion.uncertain is not None:
        repetitions[expansion.kind] = expansion.uncertain
    if module.uncertain is not None:
        repetitions["module"] = module.uncertain
    return repetitions


def _is_counted(module: Module, block: Block) -> bool:
    expression = block.body.expression("count") or block.body.expression("for_each")
    if expression is None or block.labels[0] not in MACHINE_TYPES:
        return False
    source = expression.source
    for name in _LOCAL.findall(source):
        if definition := module.configuration.locals.get(name):
            source += f"\n{definition.value.source}"
    return _SWITCH.search(source) is None


def _is_shared_unknown(value: Value[object], source: str) -> bool:
    """Return whether an argument is unknown, but the same for all instances of its block."""
    return value.is_unknown and "count." not in source and "each." not in source


def _with_calls(value: Value[object], calls: tuple[Origin, ...]) -> Value[object]:
    return map_locations(value, lambda origin: origin._replace(calls=calls))


def resolve_optional(deployments: Sequence[Deployment]) -> Iterator[Deployment]:
    """Yield the deployments to audit.

    A cluster that only defaults disable, and that no deployment enables, is enabled. A variable
    file that leaves open whether it has the cluster that its siblings define gets a notice.
    """
    created = [(root, item) for root, stack in deployments for item in _clusters(stack)]
    enabled = {item.anchor[:2] for _, item in created}
    decided = {(root.directory, item.anchor[:2]) for root, item in created if not item.uncertain}
    for root, stack in deployments:
        clusters = _clusters(stack)
        if stack and (variant := _switched_on(root, {item.address for item in clusters}, enabled)):
            yield variant
        elif (
            clusters
            and root.supplied.files
            and all(
                item.uncertain and (root.directory, item.anchor[:2]) in decided for item in clusters
            )
        ):
            message = phrase("terraform.may-create-cluster", reason=clusters[0].uncertain)
            root.notices[Notice("unreadable", root.supplied.files[-1], 0, message)] = None
            yield root, None
        else:
            yield root, stack


def _clusters(stack: Stack | None) -> list[Resource]:
    return [*stack.of_type(*CLUSTERS)] if stack else []


def _switched_on(root: RootModule, existing: set[str], enabled: Set[Hashable]) -> Deployment | None:
    """Return the deployment with the fewest inverted defaults that adds an unused cluster."""
    attempts: list[set[Origin]] = [{switch} for switch in root.deciding_switches]
    for inverted in islice(attempts, _MAX_ATTEMPTS):  # grows while it runs
        variant = RootModule(root.directory, root.loader, root.supplied, root.in_units, root.unit)
        variant.inverted = inverted
        variant.always_on = existing
        with suppress(BudgetExceeded):
            stack = build_stack(variant)
            created = {cluster.address: cluster.anchor[:2] for cluster in _clusters(stack)}
            if existing < created.keys():
                is_unused = enabled.isdisjoint(created[key] for key in created.keys() - existing)
                return (variant, stack) if is_unused else None
        larger = (inverted | {switch} for switch in variant.deciding_switches)
        attempts += [switches for switches in larger if switches not in attempts]
    return None
