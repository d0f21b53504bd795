"""Access to the files that `kafkalint plan` writes."""

import json
import re
from pathlib import Path

type Assignment = dict[tuple[str, int], list[int]]


def assignment(directory: Path, kind: str = "reassign") -> Assignment:
    """Return each partition's final replicas in the `*{kind}*.json` files of `kafkalint plan`."""
    return {
        (entry["topic"], entry["partition"]): entry["replicas"]
        for path in sorted(directory.glob(f"*{kind}*.json"))
        for entry in json.loads(path.read_text())["partitions"]
    }


def scripts(directory: Path, *labels: str) -> list[str]:
    """Return the shell blocks of a plan's README that follow one of `labels`, such as "Run"."""
    readme = (directory / "README.md").read_text("utf-8")
    return [script for label, script in labelled_scripts(readme) if label in labels]


def labelled_scripts(text: str) -> list[tuple[str, str]]:
    """Return the bold label, such as "Run", and the commands of each shell block in Markdown."""
    return re.findall(r"\*\*([\w ]+):\*\*[^\n]*\n\n```sh\n(.*?)\n```\n", text, re.DOTALL)


def steps(directory: Path) -> list[str]:
    """Return the numbered sections of the README that `kafkalint plan` wrote, without numbers."""
    return re.split(r"(?m)^## \d+\. ", (directory / "README.md").read_text("utf-8"))[1:]
