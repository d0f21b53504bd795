"""kafkalint detects Compose files and templates, and warns about those it cannot parse."""

from textwrap import dedent

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from resource_usage import limited_backtracking, limited_steps

from kafkalint.readers import compose
from kafkalint.readers.interface import SourceFile
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.workspace import Files

SUPPRESSED = (HealthCheck.function_scoped_fixture, HealthCheck.too_slow)
SERVICE = "kafka: {image: 'apache/kafka:4.1.0'}"


class TestShapes:
    @pytest.mark.parametrize(
        "text",
        [
            f"services: {{{SERVICE}}}",
            f'version: "3.8"\nservices: {{{SERVICE}}}',
            f'"services": {{{SERVICE}}}',
            f"{{services: {{{SERVICE}}}}}",
            f"---\nservices: {{{SERVICE}}}\n---\nservices: {{app: {{image: app}}}}\n",
            SERVICE,
            f"{SERVICE}\nzookeeper: {{image: zookeeper}}",
            f"services: {{{SERVICE}, empty: }}",
        ],
    )
    def test_compose_files_of_all_times(self, read, text):
        assert (
            next(n.name for c in read({"compose.yml": text}).clusters for n in c.nodes) == "kafka"
        )

    @pytest.mark.parametrize(
        "text",
        [
            f"apiVersion: v1\nkind: List\nservices: {{{SERVICE}}}",
            f"jobs: {{test: {{runs-on: x, services: {{{SERVICE}}}}}}}",
            "services: [{name: kafka, image: 'apache/kafka:4.1.0'}]",
            "stages: [test]\ntest: {image: 'apache/kafka:4.1.0', script: [make]}",
            f"services: {{_defaults: {{autowire: true}}, {SERVICE}, a: {{script: x}}}}",
            "- hosts: all\n  services: {kafka: {image: apache/kafka}}",
            "image: {repository: apache/kafka}\nkafka: {enabled: true}",
            "kafka: {image: apache/kafka}\nname: not a service",
            "services: kafka",
            "just text about kafka services: none",
            "",
        ],
    )
    def test_other_yaml_with_services_or_images(self, read, text):
        reading = read({"file.yml": text})
        assert (reading.clusters, reading.notices) == ([], [])

    @pytest.mark.parametrize(
        "path",
        [
            "compose.yaml",
            "a/docker-compose.prod.yml",
            "kafka.yml",
            "docker-compose.yml.j2",
            "x.yaml.tmpl",
        ],
    )
    def test_any_file_name_is_accepted(self, path):
        assert compose.claims(path, f"services: {{{SERVICE}}}".encode())

    @pytest.mark.parametrize("path", ["README.md", "compose.py", "values.json"])
    def test_other_languages_are_not_claimed(self, path):
        assert not compose.claims(path, f"services: {{{SERVICE}}}".encode())

    @pytest.mark.parametrize(
        "text",
        [
            "# Source: kafka\n---\napiVersion: v1\nkind: Service\nspec: {image: kafka}\n",
            "\ufeffapiVersion: v1\nspec:\n  services: [{image: kafka}]\n",
            "{{- if .Values.kafka }}\nkind: Pod\nspec: {image: kafka, services: x}\n{{- end }}\n",
            "- hosts: all\n  services:\n    kafka: {image: apache/kafka}\n",
            "name: test\njobs:\n  a:\n    services:\n      kafka: {image: apache/kafka}\n",
            "kafka:\n  services:\n    internal: 9092\n",
            "web:\n  image: nginx\n",
        ],
    )
    def test_file_with_foreign_first_key_is_not_claimed(self, text):
        assert not compose.claims("kafka.yaml", text.encode())


class TestUnreadable:
    def test_invalid_yaml_in_kafka_project_is_reported(self, read):
        reading = read({"compose.yml": "services:\n  kafka:\n    image: apache/kafka\n   bad: [\n"})
        (notice,) = reading.notices
        assert (notice.kind, notice.path) == ("unreadable", "compose.yml")
        assert notice.line > 0

    def test_invalid_yaml_without_kafka_is_ignored(self, read):
        text = "services:\n  web:\n    image: nginx\n    # no kafka\n   bad: [\n"
        assert read({"compose.yml": text}).notices == []

    def test_nesting_without_end(self, read):
        text = "services:\n  kafka:\n    image: apache/kafka\n    x: " + "[" * 5000
        assert [notice.kind for notice in read({"compose.yml": text}).notices] == ["unreadable"]


TEMPLATE = """\
services:
  kafka:
    image: confluentinc/cp-kafka:{{ version }}
    environment:
      KAFKA_BROKER_ID: {{ id }}
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{{ host }}:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
"""


class TestTemplates:
    def test_literal_parts_keep_their_locations(self, read):
        (cluster,) = read({"compose.yml.j2": TEMPLATE}).clusters
        (node,) = cluster.nodes
        factor = node.settings["offsets.topic.replication.factor"]
        assert (factor.data, factor.origins[0].line) == ("1", 7)
        assert node.settings["broker.id"].data == "{{ id }}"
        assert node.settings["advertised.listeners"].data == "PLAINTEXT://{{ host }}:9092"
        assert node.container.image.repository == "confluentinc/cp-kafka"
        assert node.container.image.tag.is_unknown


FILES = {
    "compose.yml": """\
        services:
          kafka:
            image: confluentinc/cp-kafka:7.6.1
            environment: {KAFKA_BROKER_ID: 1}
        """,
    "compose.override.yml": "services: {kafka: {restart: always}}",
    "docker-compose.extra.yml": "services: {broker2: {image: 'apache/kafka:4.1.0'}}",
    "docker-compose.ports.yml": "services: {broker2: {ports: ['9092:9092'], labels: [kafka]}}",
    "all.yml": "include: [parts/one.yml]",
    "parts/one.yml": "services: {one: {extends: {file: base.yml, service: base}}}",
    "parts/base.yml": "services: {base: {env_file: base.env, image: '${IMAGE}'}}",
    "parts/base.env": "KAFKA_PROCESS_ROLES=broker\n",
    "parts/.env": "IMAGE=example.com/streams:1\n",
    "old.yml": "kafka: {image: 'wurstmeister/kafka:2.13-2.8.1'}",
}


class TestClaims:
    def test_every_file_that_contributes_to_a_cluster_is_claimed(self, read):
        contents = {path: dedent(text) for path, text in FILES.items()}
        reading = read(FILES)
        everything = Files()
        texts = [everything.read(path) for path in contents]
        unasked = compose.read([SourceFile(t.path, t) for t in texts if t], everything)
        assert sorted(c.id for c in reading.clusters) == sorted(c.id for c in unasked.clusters)
        used = {path for cluster in unasked.clusters for path in cluster.files}
        assert used == set(contents) - {"parts/base.env", "parts/.env"}
        for path in used:
            assert compose.claims(path, contents[path].encode()), path

    @pytest.mark.slow
    @settings(max_examples=100, suppress_health_check=SUPPRESSED)
    @given(
        name=st.sampled_from(["kafka", "broker", "k1", "zookeeper"]),
        image=st.sampled_from(
            ["apache/kafka", "zookeeper:3.9", "${IMAGE}", "redpandadata/redpanda"]
        ),
        style=st.sampled_from(
            [
                "services: {{{}}}",
                '"services" : {{{}}}',
                "services:\n  {}",
                "{}",
                "{{services: {{{}}}}}",
                "  version: '3'\n  services: {{{}}}",
                "? services\n: {{{}}}",
                "x-all: &all\n  services: {{{}}}\n<<: *all",
                "name: x\r\nservices: {{{}}}\r\n",
                "name: x\rservices: {{{}}}\r",
                "%YAML 1.1\n---\n# Orders\n{}",
                "&root\n{}",
                "{{% if x %}}\n{}\n{{% endif %}}",
                "a: 1\n---\nservices:\n  {}",
                "! {{{}}}",
            ]
        ),
        env=st.sampled_from(["", ", environment: [KAFKA_PROCESS_ROLES=broker]", ", env_file: a"]),
    )
    def test_every_compose_shape_is_claimed(self, tmp_path, name, image, style, env):
        text = style.format(f"{name}: {{image: '{image}'{env}}}")
        path = tmp_path / "compose.yml"
        path.write_text(text)
        workspace = Files(boundary=Boundary([str(tmp_path)]))
        source = workspace.read(str(path))
        reading = compose.read([SourceFile(str(path), source)], workspace)
        if reading.clusters or reading.notices:
            assert compose.claims(str(path), text.encode())


PIECES = st.sampled_from(
    ["services", "kafka", ":", " ", "\n", "  ", "- ", "{", "}", "[", "]", "image", "apache/kafka",
     "environment", "KAFKA_NODE_ID", "=", "1", "${X}", "${", "$$", "<<", "*a", "&a", "!reset", "~",
     "extends", "include", "ports", "9092", "volumes", "/d", "command", "--override", "build", ".",
     "env_file", "depends_on", "deploy", "{{ x }}", "{% if %}", "'", '"', "|", "zookeeper", "é"]
)  # fmt: skip


@pytest.mark.slow
@settings(max_examples=300, suppress_health_check=SUPPRESSED)
@given(st.lists(PIECES, max_size=40).map("".join))
def test_arbitrary_text_raises_no_exception(tmp_path, text):
    path = tmp_path / "compose.yml"
    path.write_text("services:\n  kafka:\n    image: apache/kafka\n    " + text)
    workspace = Files(boundary=Boundary([str(tmp_path)]))
    source = workspace.read(str(path))
    assert compose.read([SourceFile(str(path), source)], workspace) is not None


VALUES = st.recursive(
    st.sampled_from([None, "text", "1", "true", "${X}", "a=b", "9092:9092", "/a:/b", "kafka"]),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.sampled_from(
        ["path", "target", "source", "type", "service", "file", "driver", "placement", "test",
         "condition", "limits", "resources", "mode", "a", "KAFKA_NODE_ID", "constraints"]
    ), inner, max_size=3),
    max_leaves=8,
)  # fmt: skip
KEYS = st.sampled_from(
    "image build extends environment env_file ports volumes tmpfs secrets configs volumes_from "
    "networks network_mode hostname container_name command entrypoint restart deploy healthcheck "
    "logging labels profiles depends_on links mem_limit stop_grace_period scale user".split()
)


@pytest.mark.slow
@settings(max_examples=300, suppress_health_check=SUPPRESSED)
@given(st.dictionaries(KEYS, VALUES, max_size=6), st.dictionaries(KEYS, VALUES, max_size=6))
def test_options_of_any_shape_raise_no_exception(tmp_path, base, over):
    import json

    (tmp_path / "compose.yml").write_text(
        json.dumps(
            {"services": {"kafka": {"image": "apache/kafka:4.1.0", **base}}, "volumes": over}
        )
    )
    (tmp_path / "compose.override.yml").write_text(json.dumps({"services": {"kafka": over}}))
    workspace = Files(boundary=Boundary([str(tmp_path)]))
    files = [
        SourceFile(str(path), workspace.read(str(path))) for path in sorted(tmp_path.glob("*.yml"))
    ]
    compose.read(files, workspace)


REPEATED = ["1@a:1,", "${", "{", "a:1/", "${A}:", "sed ", "test", "/a", ">>"]


def service_full_of(text: str) -> str:
    return f"""\
        services:
          kafka:
            image: apache/kafka:4.1.0
            command: '{text}'
            environment: ['KAFKA_CONTROLLER_QUORUM_VOTERS={text}', 'KAFKA_ZOOKEEPER_CONNECT={text}']
            ports: ['{text}']
            volumes: ['{text}']
        """


@pytest.mark.slow
@pytest.mark.parametrize("piece", REPEATED)
def test_long_texts_take_no_long_time(read, piece):
    with limited_steps(10_000_000):
        reading = read({"compose.yml": service_full_of(piece * 20_000)})

    assert reading.clusters or reading.notices


@pytest.mark.conformance
@pytest.mark.parametrize("piece", REPEATED)
def test_backtracking_is_proportional_to_the_length_of_a_text(read, piece):
    with limited_backtracking(1_500_000) as short:
        read({"compose.yml": service_full_of(piece * 150)})

    with limited_backtracking(short.count * 5 // 2):
        read({"compose.yml": service_full_of(piece * 300)})


@pytest.mark.slow
def test_services_that_share_a_long_file_take_no_long_time(read):
    services = "".join(f"  k{number}: {{build: .}}\n" for number in range(500))
    variables = "".join(f"ENV KAFKA_X{number}=1\n" for number in range(3_000))
    with limited_steps(6_000_000):
        reading = read(
            {
                "compose.yml": f"services:\n{services}",
                "Dockerfile": f"FROM apache/kafka:4.1.0\n{variables}",
            }
        )

    assert "unreadable" in {notice.kind for notice in reading.notices}


@pytest.mark.parametrize("line", ["", "  kafka:"])
def test_a_long_file_of_a_client_takes_no_long_time(read, line):
    mount = "./beat.yml:/usr/share/filebeat/filebeat.yml"
    beat = f"beat: {{image: 'elastic/filebeat:8.15.0', volumes: ['{mount}']}}"
    with limited_backtracking(100_000):
        reading = read(
            {
                "compose.yml": f"services:\n  {SERVICE}\n  {beat}\n",
                "beat.yml": f"{line}\n" * 1_000,
            }
        )

    assert reading.clusters


def test_chart_values_are_not_compose_v1_services(read):
    values = """\
kafka:
  enabled: true
  image: confluentinc/cp-kafka
  imageTag: 7.9.0
  brokers: 3
"""
    assert read({"values.yaml": values}).clusters == []
    old = "kafka:\n  image: confluentinc/cp-kafka:7.9.0\n  ports: ['9092:9092']\n"
    assert read({"docker-compose.yml": old}).clusters


@pytest.mark.parametrize("image", ["lensesio/fast-data-dev:3.6.1", "confluentinc/confluent-local"])
def test_images_without_kafka_in_their_name_are_claimed(read, image):
    (cluster,) = read({"compose.yml": f"services:\n  dev:\n    image: {image}\n"}).clusters
    assert [node.name for node in cluster.nodes] == ["dev"]
