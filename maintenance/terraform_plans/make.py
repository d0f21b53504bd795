"""Makes the plans and states that the tests read, with Terraform itself.

    python make.py DIRECTORY…

Every DIRECTORY with a main.tf gets plan.json (`terraform show -json` of its plan), events.jsonl
(`terraform plan -json`), and, applied, terraform.tfstate and state.json (`terraform show -json`
of it), in directories of their own beside it. See README.md for what it needs.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).parent
NEEDED = ("RECORDED_SCHEMA", "RECORDED_NAME", "TF_CLI_CONFIG_FILE")


def run(directory: Path, *arguments: str) -> str:
    return subprocess.run(
        ["terraform", *arguments], cwd=directory, check=True, capture_output=True, text=True
    ).stdout


def without_time(text: str) -> str:
    """A plan without the moment that it was made at: the same plan is the same file."""
    plan = json.loads(text)
    plan.pop("timestamp", None)
    return json.dumps(plan, separators=(",", ":")) + "\n"


def make(directory: Path) -> None:
    """Plans, applies and shows a copy of `directory`."""
    with tempfile.TemporaryDirectory() as temporary:
        work = Path(temporary) / directory.name
        shutil.copytree(directory, work)
        if any(work.glob("*/*.tf")):
            run(work, "get")
        run(work, "plan", "-out", "plan.out")
        name = directory.name.replace("terraform", "").strip("-_")
        suffix = f"-of-{name}" if name else ""
        plan, state = directory.parent / f"plan{suffix}", directory.parent / f"state{suffix}"
        for made in (plan, state):
            made.mkdir(exist_ok=True)
        (plan / "plan.json").write_text(without_time(run(work, "show", "-json", "plan.out")))
        run(work, "apply", "plan.out")
        text = (work / "terraform.tfstate").read_text()
        (state / "terraform.tfstate").write_text(text)


def main() -> None:
    missing = [name for name in NEEDED if name not in os.environ]
    if missing:
        sys.exit(f"set {', '.join(missing)}; see {HERE / 'README.md'}")
    for argument in sys.argv[1:]:
        make(Path(argument).resolve())


if __name__ == "__main__":
    main()
