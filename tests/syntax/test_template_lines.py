"""Parsing YAML that contains template tags by masking the tags, which preserves all locations."""

import pytest
from nodes import plain
from spans import text_at

from kafkalint.core.errors import LimitExceeded, SyntaxProblem
from kafkalint.syntax import yaml
from kafkalint.syntax.placeholders import conditional_lines, mask_tags, placeholder
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping

HELM = """\
{{- if .Values.enabled }}
{{- /* brokers
  { of this: release } */}}
metadata:
  name: {{ include "kafka.name" . }}-broker
  labels:
    {{- include "kafka.labels" . | nindent 4 }}
    tier: "{{ .Values.tier | default("a: b") }}"
  annotations:
    {{- toYaml .Values.annotations | nindent 4 }}
spec:
  {{- range $i := until 3 }}
  - id: {{ $i }}
    {{- with .Values.rack }}
    rack: {{ . }}
    {{- end }}
  {{- end }}
  - {{ tpl .Values.more . }}
  - port: 9092  # {{ not: needed }}
{{- end }}
"""


def read(content: str) -> Mapping:
    (document,) = yaml.read(mask_tags(Text("t.yml", content)))
    assert isinstance(document.root, Mapping)
    return document.root


def test_raw_template_is_not_valid_yaml() -> None:
    with pytest.raises(SyntaxProblem):
        yaml.read(Text("t.yml", HELM))


def test_control_tags_are_removed_and_placeholders_kept() -> None:
    assert plain(read(HELM)) == {
        "metadata": {
            "name": '{{ include "kafka.name" . }}-broker',
            "labels": {"tier": '{{ .Values.tier | default("a: b") }}'},
            "annotations": "{{- toYaml .Values.annotations | nindent 4 }}",
        },
        "spec": [
            {"id": "{{ $i }}", "rack": "{{ . }}"},
            "{{ tpl .Values.more . }}",
            {"port": "9092"},
        ],
    }


def test_locations_are_preserved() -> None:
    metadata = read(HELM).mapping("metadata")
    assert metadata is not None

    assert text_at(HELM, metadata.entries["name"].origin) == (
        'name: {{ include "kafka.name" . }}-broker'
    )
    assert len(mask_tags(Text("t.yml", HELM)).content) == len(HELM)


def test_a_value_that_depends_on_a_condition_is_a_placeholder() -> None:
    root = read("a: {% if dev %}1{% else %}3{% endif %}\n")

    scalar = root.scalar("a")
    assert scalar is not None
    assert placeholder(scalar.text) == "{% if dev %}"


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        ("{% if x %}\na: 1\n{% endif %}\n", {"a": "1"}),
        ("{# why: { #}a: 1\n", {"a": "1"}),
        ("<#if x>\na: 1\n</#if>\nb: ${c}\n", {"a": "1", "b": "${c}"}),
        ("<% if x %>\na: <%= x['y: z'] %>\n<% end %>\n", {"a": "<%= x['y: z'] %>"}),
        ("a: %BROKER%\nb: @id@\n", {"a": "%BROKER%", "b": "@id@"}),
        ("{{ key }}-x: {{ a }}:{{ b }}\n", {"{{ key }}-x": "{{ a }}:{{ b }}"}),
        ("{{ if x }}a: 1{{ end }}\n", {"a": "1{{ end }}"}),
        ("a: [${x, y}, {{ z }}]\n", {"a": ["${x, y}", "{{ z }}"]}),
        ("a:\n  {{ first }}\n  b: 1\n", {"a": {"b": "1"}}),
        ("a:\n  {{ first }}\nb: 1\n", {"a": "{{ first }}", "b": "1"}),
        ("a: |\n  x={{ y }}\n  {% if z %}\n  w=1\n", {"a": "x={{ y }}\n          \nw=1\n"}),
        ('a: "{{ x["k"] }}"\n', {"a": '{{ x["k"] }}'}),
    ],
)
def test_the_common_template_languages_are_read_around(
    content: str, expected: dict[str, object]
) -> None:
    assert plain(read(content)) == expected


def test_a_tag_that_never_ends_is_text() -> None:
    assert mask_tags(Text("t.yml", "a: '{{ b'\n")).content == "a: '{{ b'\n"


def test_conditional_lines_are_marked() -> None:
    assert sorted(conditional_lines(Text("t.yml", HELM))) == [12, 13, 14, 15, 16, 17]


def test_both_branches_of_a_condition_count() -> None:
    content = "a: 1\n{% if x %}\nb: 1\n{% else %}\nb: 2\n{% endif %}\nc: 1\n"

    assert sorted(conditional_lines(Text("t.yml", content))) == [2, 3, 4, 5, 6]
    assert [plain(e.value) for e in read(content).duplicates] == ["1"]


def test_a_template_of_any_size_is_not_taken() -> None:
    with pytest.raises(LimitExceeded, match="read up to 1 MB"):
        mask_tags(Text("t.yml", "{{ x }}\n" * 200_000))
