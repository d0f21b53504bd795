"""Compare schemas/data/images/distribution.json with the sample files of unpacked Kafka releases.

    python maintenance/compare_sample_files.py kafka_2.13-4.4.0 [DIRECTORY ...]

Each directory has the release's config/, and a name that ends with the version. The conformance
tests cannot compare these files, because Kafka's Maven artifacts lack them.
The exit status is 1 if a file or a line differs.
"""

import difflib
import re
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

from kafkalint.knowledge.images import distribution

SAMPLE_NAME = re.compile(r"server|broker|controller|zookeeper")
SETTING = re.compile(r"#*\s*[\w.-]+\s*=")


def real_files(directory: Path) -> dict[str, list[str]]:
    """Return the settings of each sample file in a release, also the commented-out ones."""
    files = {}
    for path in directory.glob("config/**/*.properties"):
        if SAMPLE_NAME.search(path.name):
            lines = path.read_text(encoding="utf-8").splitlines()
            files[path.relative_to(directory).as_posix()] = list(filter(SETTING.match, lines))
    return files


def listing(files: Mapping[str, Sequence[str]]) -> list[str]:
    """Return the lines of all files, each after its path."""
    return [f"{path}: {line}" for path in sorted(files) for line in files[path]]


def main(directories: Sequence[str]) -> int:
    """Print the differences, and return the exit status."""
    differences: list[str] = []
    for directory in map(Path, directories):
        release = directory.name.rpartition("-")[2]
        recorded = listing(distribution.sample_files(release))
        real = listing(real_files(directory))
        if not real:
            sys.exit(f"{directory} has no sample files.")
        differences += difflib.unified_diff(recorded, real, "recorded", release, lineterm="")
    print("\n".join(differences) or "No differences.")
    return 1 if differences else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]) if sys.argv[1:] else __doc__)
