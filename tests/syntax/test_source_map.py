"""Mapping positions in rendered text back to locations in the source file."""

from kafkalint.syntax import yaml
from kafkalint.syntax.source_map import Marks
from kafkalint.syntax.text import Text


def test_rendered_text_without_marks_is_located_in_its_template() -> None:
    content, places = Marks().read("kind: Service\n")
    (root,) = yaml.roots(Text("templates/service.yaml", content, places=places))
    assert root.origin.path == "templates/service.yaml"
