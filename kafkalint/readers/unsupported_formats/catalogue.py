"""The unsupported formats, in the order in which a file is tested against them."""

from collections.abc import Iterator
from dataclasses import replace

from kafkalint.core import render_commands
from kafkalint.core.phrases import phrase
from kafkalint.knowledge.broker_markers import (
    BROKER,
    BROKER_SETTING,
    BROKER_VARIABLE,
    CHART,
    CHART_ARGUMENT,
    CHART_NAME,
    COMMAND_TEXT,
    IMAGE,
    IMAGE_REFERENCE,
    RUNS_BROKER,
    SERVICE,
)
from kafkalint.readers.unsupported_formats.format import PROPERTY_FILES, Format
from kafkalint.readers.unsupported_formats.patterns import (
    MACHINE_DEFINITION,
    PROGRAM,
    PROVISIONING,
    PULUMI_YAML,
    SCRIPT_PATH,
)
from kafkalint.readers.unsupported_formats.references import deploys_broker, provisions_machine
from kafkalint.workspace.access import Workspace, read_or_none

_YAML = r"\.ya?ml\Z"
_SCRIPT = r"\.(?:ba)?sh\Z|(?:^|/)(?:Makefile|justfile)\Z"

_KIND_KEY = r"(?<![\w/-])[kK]ind"
"""The key `kind`, as opposed to the end of a label such as `strimzi.io/kind`."""
_STRIMZI = (rf"{_KIND_KEY}[\"']?\s{{0,99}}[=:] {{0,9}}[\"']?Kafka\b", r"kafka\.strimzi\.io/")
_MANAGED_CONSTRUCTOR = (
    r"(?:(?i:msk(?:_?alpha)?|managedkafka)\.(?:New)?(?:Cfn)?(?:Serverless)?Cluster"
    r"|\b(?:New)?Msk(?:Serverless)?Cluster"
    r"|(?i:confluent(?:cloud)?|hdinsight)\.(?:New)?KafkaCluster|(?i:aiven)\.(?:New)?Kafka)"
    r"(?:\(|\.Builder)"
)
_CONSTRUCTOR = (
    rf"{_MANAGED_CONSTRUCTOR}"
    r"|\b(?i:broker_?node_?group_?info|number_?of_?broker_?nodes)[ ]?[:=(]|\bKafkaVersion\.(?:V|of)"
    r"|\bCfnServerlessCluster(?:\(|\.Builder)|\.KafkaSpecKafkaArgs\b"
    rf"|{_KIND_KEY}[\"']? ?[=:] {{0,20}}(?:pulumi\.String\()?[\"']Kafka[\"']"
    r"|\b[cC]hart ?[=:] {0,20}(?:pulumi\.String\()?[\"'](?:[\w:./-]{0,99}/)?kafka[\"']"
    rf"|{BROKER}"
)
_OPERATOR_API = r"(?:kafka\.strimzi|platform\.confluent|kafka\.banzaicloud)\.io/"
_KIND = (
    rf"(?:{_KIND_KEY}[\"']?: {{0,9}}[\"']?|[(,]\s{{0,40}}[\"'])"
    r"Kafka(?:Cluster)?(?=[\"',}]|\s{0,9}$)"
)
"""The kind of a cluster resource, as a field or as the argument of a function."""
_OTHER_USE_OF_IMAGE = (
    r"kafka-(?:topics|console|configs|acls)|connect-distributed|mirror-maker|STRIMZI_|KafkaConnect"
)


def with_brokers(form: Format) -> Iterator[Format]:
    """Yield a format for each sign of a broker in a language that can deploy anything."""
    for markers in ((_KIND, _OPERATOR_API), (BROKER,), (CHART_ARGUMENT,)):
        yield replace(form, markers=(*markers, *form.markers))
    yield replace(form, markers=(IMAGE, *form.markers), unless=_OTHER_USE_OF_IMAGE)


def _jsonnet_formats(path: str, command: str) -> Iterator[Format]:
    form = Format(phrase("format.jsonnet"), path, (), command)
    yield from with_brokers(form)
    yield replace(form, markers=(r"\bkafka\.new\(", "strimzi"))
    yield replace(form, markers=(rf"\bhelm\.template\([^()]{{0,200}}/{CHART_NAME}[\"']",))


def _has_broker_container(path: str, workspace: Workspace) -> bool:
    from kafkalint.interpreters.containers import openshift_templates  # only if there is a template

    text = read_or_none(workspace, path)
    return text is not None and openshift_templates.has_broker(text)


_OPENSHIFT = Format(
    phrase("format.openshift"),
    r"\.(?:ya?ml|json|template|tm?pl|j2)\Z",
    (r"\bobjects\"? ?:", r"kind\"? ?: {0,9}[\"']?Template\b"),
    "oc process --local -o yaml -f {file}",
    words=(b"objects",),
)
_PULUMI_MACHINE = (
    r"(?i:ec2|compute)[./:](?:\w{1,30}:|New)?(?:Instance|LaunchTemplate|\w{0,9}VirtualMachine)\b"
    r"|(?i:digitalocean)[.:](?:New)?Droplet\b|(?i:hcloud)[.:](?:New)?Server\b"
)
_JSON_FILE = r"(?<![^/])[^/]*\.json\Z"
_CLOUD_TEMPLATE = r"\.(?:ya?ml|json|template)\Z"
_AWS_RESOURCE = r"\bType[\"']?\s{0,9}:\s{0,40}[\"']?AWS::"
"""The declaration of a resource. CDK's metadata files repeat its type under other keys."""
USER_DATA = Format(
    phrase("format.provisioning-scripts"),
    "",
    (),
    outputs=(PROPERTY_FILES, ("outputs", _JSON_FILE)),
    sets_up_machines=True,
)
COMPOSE_TEMPLATE = Format(
    phrase("format.compose-templates"),
    "",
    (r"^[\"']?services[\"']?:|^[ \t]{1,9}(?:environment|image):",),
    "docker compose -f RENDERED_FILE config",
)
MANIFEST_TEMPLATE = replace(
    COMPOSE_TEMPLATE,
    title=phrase("format.manifest-templates"),
    command="",
    way_out=phrase("input.render-and-pipe"),
)
FORMATS = (
    Format(
        phrase("format.puppet"),
        r"\.pp\Z",
        (
            r"(?:\b(?:class|include|contain|require)[\s{('\"]{1,20})[\w:]{0,99}"
            rf"kafka(?:::|_)(?:broker|server)(?!\w|::)|\bservice\s?\{{\s{{0,20}}{SERVICE}"
            r"|kafka-server-start|\bfile\s?\{[^\n]{0,99}/server\.properties",
        ),
        is_spread_over_files=True,
    ),
    Format(
        phrase("format.chef"),
        r"(?:^|/)(?:recipes|resources|providers)/[^/]+\.rb\Z",
        (
            r"\binclude_recipe[ (][\"'](?:[\w-]{0,40}kafka(?:-cluster)?"
            r"(?:::(?:default|server|broker))?|confluent[\w-]{0,20}::kafka)[\"']"
            rf"|(?:service|systemd_unit)[ (]{SERVICE}|\bkafka_service\b|{BROKER}"
            r"|[\"'/]server\.properties",
        ),
        is_spread_over_files=True,
    ),
    Format(
        phrase("format.salt"),
        r"\.sls\Z",
        (rf"{BROKER}|^kafka(?:[-_](?:service|server|broker))?:\s{{1,20}}service\.running",),
        is_spread_over_files=True,
    ),
    Format(
        phrase("format.salt"),
        r"\.sls\Z",
        (rf"service\.running:\s{{1,20}}- name: {SERVICE}",),
        is_spread_over_files=True,
    ),
    Format(
        phrase("format.nix"),
        r"\.nix\Z",
        (
            r"\bapache-kafka(?:\.enable = (?!false)| = (?:(?:lib\.)?mkIf [^{;]{1,99})?\{"
            r"(?!\s{0,99}enable = false))",
            r"\bservices\b",
        ),
        is_spread_over_files=True,
    ),
    Format(
        phrase("format.nomad"),
        r"\.(?:nomad|hcl)(?:\.(?:j2|tpl|tmpl|tftpl))?\Z",
        (
            rf"{IMAGE}|{BROKER}",
            r"^[ \t]{0,9}job\s",
            rf"{BROKER}|\b(?:task|group) \"(?:kafka|broker|kafka[-_]broker)[-_\d]{{0,4}}\"",
        ),
    ),
    Format(
        phrase("format.cdktf"),
        PROGRAM,
        (_CONSTRUCTOR, r"(?i:cdktf)"),
        render_commands.cdktf_command(),
        "cdktf.json",
        outputs=(("terraform", r"cdktf\.out/"),),
    ),
    Format(
        phrase("format.cdk"),
        PROGRAM,
        (_CONSTRUCTOR, r"aws[-_]?cdk|Amazon\.CDK"),
        render_commands.CDK,
        "cdk.json",
        outputs=(("cloudformation", r"cdk\.out/"),),
    ),
    replace(
        USER_DATA,
        path=PROGRAM,
        markers=(RUNS_BROKER, _PULUMI_MACHINE, r"[pP]ulumi"),
        unless=_MANAGED_CONSTRUCTOR,
    ),
    replace(USER_DATA, path=PULUMI_YAML, markers=(RUNS_BROKER, _PULUMI_MACHINE)),
    Format(
        phrase("format.pulumi"),
        PROGRAM,
        (_CONSTRUCTOR, r"[pP]ulumi"),
        render_commands.PULUMI_PREVIEW,
        "Pulumi.yaml",
        outputs=(("pulumi", _JSON_FILE),),
    ),
    Format(
        phrase("format.cdk8s"),
        PROGRAM,
        (_CONSTRUCTOR, "cdk8s"),
        render_commands.CDK8S,
        "cdk8s.yaml",
    ),
    *_jsonnet_formats(r"\.jsonnet\Z", render_commands.JSONNET),
    *_jsonnet_formats(r"\.libsonnet\Z", render_commands.JSONNET_LIBRARY),
    *with_brokers(Format(phrase("format.cue"), r"\.cue\Z", (), render_commands.CUE)),
    *with_brokers(_OPENSHIFT),
    replace(_OPENSHIFT, markers=(BROKER_SETTING, *_OPENSHIFT.markers)),
    replace(_OPENSHIFT, confirm=_has_broker_container),
    replace(
        _OPENSHIFT,
        markers=(rf"{_KIND_KEY}\"? ?: {{0,9}}[\"']?KafkaTopic\b", *_OPENSHIFT.markers),
        action=phrase("input.declares-topics"),
        unless="CustomResourceDefinition",
    ),
    Format(
        phrase("format.ack-and-crossplane"),
        _YAML,
        (
            rf"{_KIND_KEY}: {{1,9}}[\"']?(?:Serverless)?Cluster\b",
            r"kafka\.(?:services\.k8s\.aws|aws\.(?:m\.)?(?:upbound|crossplane)\.io)/",
        ),
        way_out=phrase("input.use-live-msk"),
    ),
    Format(
        phrase("format.other-product"),
        _YAML,
        (
            r"^kind: Redpanda\s|\bchart: [\"']?(?:redpanda/)?redpanda(?![\w/-])"
            r"|(?:redpandadata|vectorized)/redpanda(?![\w/-])",
            r"^(?:apiVersion|releases):",
            "redpanda",
        ),
        way_out=phrase("input.only-apache-kafka"),
        kind="skipped",
        action=phrase("input.runs", product="Redpanda"),
        unless="CustomResourceDefinition",
    ),
    Format(
        phrase("format.event-hubs"),
        r"\.t(?:f|ofu)\Z",
        (r"\bsource {0,40}= \"[^\"\n]{0,200}event[_-]?hubs?(?:[_-]namespace)?[\"?/]", "(?i:kafka)"),
    ),
    Format(
        phrase("format.terragrunt-charts"),
        r"(?:^|/)terragrunt\.hcl\Z",
        (CHART_ARGUMENT, r"\bsource {0,40}= \"(?:tfr:|git|https:)"),
        render_commands.KUBECTL_WORKLOADS,
    ),
    Format(
        phrase("format.helm-tool"),
        _YAML,
        # Ansible, Skaffold, Fleet, Helmsman and K3s
        (
            CHART_ARGUMENT,
            r"\bchart_ref:|\bremoteChart:|^helm(?:Repos)?:|helm\.cattle\.io/",
        ),
        render_commands.KUBECTL_WORKLOADS,
        words=(b"chart_ref:", b"remoteChart:", b"helm:", b"helmRepos:", b"helm.cattle.io/"),
    ),
    Format(
        phrase("format.helm-commands"),
        _SCRIPT,
        (
            rf"helm (?:install|upgrade)\b{COMMAND_TEXT}\s"
            rf"(?!(?:helm|charts?)/)(?=\S{{1,99}}/){CHART}",
        ),
        render_commands.KUBECTL_WORKLOADS,
        unless=rf"kafka{COMMAND_TEXT}\s(?:-f|--values)\b|\s(?:-f|--values)\b{COMMAND_TEXT}kafka",
    ),
    Format(
        phrase("format.bicep"),
        r"\.(?:bicep|json)\Z",
        (
            rf"{_KIND_KEY}\"?: ?[\"'](?i:kafka)[\"']|\bkafkaEnabled\"?: ?true",
            r"Microsoft\.(?:HDInsight/clusters|EventHub/namespaces)[@\"]",
        ),
    ),
    Format(
        phrase("format.other-operator"),
        _YAML,
        (
            r"^kind: {1,9}[\"']?(?:Managed)?Kafka(?:Cluster)?\b",
            r"^apiVersion: {1,9}[\"']?(?:aiven\.io|kafka\.stackable\.tech|kubedb\.com"
            r"|managedkafka\.cnrm\.cloud\.google\.com|clusters\.instaclustr\.com)/",
            r"kind: {1,9}[\"']?(?:Managed)?Kafka",
        ),
    ),
    Format(
        phrase("format.jikkou"),
        r"\.jinja2?\Z",
        (r"^kind: {1,9}[\"']?KafkaTopic", r"kafka\.jikkou\.io/"),
        "jikkou prepare -f {file}",
        action=phrase("input.declares-topics"),
    ),
    Format(
        phrase("format.ecs"),
        r"\.json\Z",
        (BROKER, r"^\s{0,4}\"containerDefinitions\"", "containerDefinitions"),
    ),
    Format(phrase("format.podman"), r"\.container\Z", (IMAGE,)),
    Format(
        phrase("format.systemd"),
        r"[._-]service(?:\.(?:j2|erb|tpl|template))?\Z",
        (rf"kafka-server-start|{IMAGE}",),
        outputs=(PROPERTY_FILES,),
    ),
    Format(
        phrase("format.application-sets"),
        _YAML,
        (rf"\bchart[\"']?:\s*{CHART}", r"kind[\"']?:\s*[\"']?ApplicationSet\b"),
        render_commands.KUBECTL_WORKLOADS,
    ),
    Format(
        phrase("format.kustomize-charts"),
        r"(?:^|/)(?:kustomization\.ya?ml|Kustomization)\Z",
        (r"\bhelmCharts[\"']?:", rf"\bname[\"']?:\s*{CHART}"),
        render_commands.KUSTOMIZE_WITH_HELM,
    ),
    Format(
        phrase("format.terraform-manifests"),
        r"\.t(?:f|ofu)\Z",
        _STRIMZI,
        render_commands.KUBECTL,
    ),
    Format(
        phrase("format.cloud-containers"),
        rf"\.t(?:f|ofu)\Z|{_CLOUD_TEMPLATE}",
        (
            BROKER_VARIABLE,
            rf"{_AWS_RESOURCE}ECS::TaskDefinition"
            r"|resource \"(?:aws_ecs_task_definition|docker_container"
            r"|azurerm_container_(?:app|group)|kubernetes_(?:stateful_set|deployment))",
        ),
        words=(b"ECS::TaskDefinition", b'resource "'),
    ),
    replace(USER_DATA, path=MACHINE_DEFINITION.pattern, markers=(RUNS_BROKER, PROVISIONING)),
    replace(
        USER_DATA,
        path=_CLOUD_TEMPLATE,
        markers=(
            RUNS_BROKER,
            PROVISIONING,
            rf"{_AWS_RESOURCE}(?:EC2|AutoScaling)::|OS::Nova::|Microsoft\.Compute/|\"builders\"",
        ),
        words=(b"AWS::", b"OS::Nova::", b"Microsoft.Compute/", b'"builders"'),
    ),
    replace(USER_DATA, markers=(RUNS_BROKER, r"\n(?:runcmd|bootcmd|write_files):")),
    replace(
        USER_DATA,
        path=SCRIPT_PATH,
        markers=(RUNS_BROKER,),
        confirm=provisions_machine,
    ),
    Format(phrase("format.resources-in-scripts"), _SCRIPT, _STRIMZI, render_commands.KUBECTL),
    Format(
        phrase("format.ansible-images"),
        _YAML,
        (IMAGE, r"\bimage:\s*[\"']?\{\{", r"docker_container:"),
    ),
    Format(
        phrase("format.ansible-images"),
        r"(?:^|/)(?:defaults|(?:\w+_)?vars)/.+\.ya?ml\Z",
        (IMAGE_REFERENCE,),
        kind="skipped",
    ),
    Format(
        phrase("format.cp-ansible"),
        _YAML,
        (r"confluent\.(?:platform\.)?kafka_broker\b",),
        kind="skipped",
    ),
    Format(
        phrase("format.dockerfiles"),
        r"(?:^|/)(?:Docker|Container)file(?:\.[\w.-]+)?\Z",
        (rf"^FROM\s[^\n]{{0,300}}{IMAGE}",),
        kind="skipped",
    ),
    Format(
        phrase("format.installation-scripts"),
        r"\.(?:ba)?sh\Z",
        (RUNS_BROKER, r"\.properties"),
        outputs=(PROPERTY_FILES,),
        confirm=deploys_broker,
        is_script=True,
    ),
    Format(
        phrase("format.scripts"),
        r"\.(?:ba)?sh\Z",
        (r"kafka-server-start(?:\.sh)?[\"']?\s+\S",),
        kind="skipped",
        is_script=True,
    ),
    Format(
        phrase("format.docker-run"),
        _SCRIPT,
        (IMAGE, r"(?:docker|podman)\s+run\s", r"-e\s+KAFKA_"),
        kind="skipped",
        is_script=True,
    ),
)
