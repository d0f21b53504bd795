"""Version constraints, and their agreement with Helm's `semverCompare`."""

import json
import random
import subprocess
from itertools import product
from pathlib import Path

import pytest
from directories import write
from tools import require

from kafkalint.knowledge.strimzi_operator import matching_releases
from kafkalint.syntax.semver import InvalidError, PrereleaseError, meets, parse_version

OPERATORS = ["", "=", "!=", ">", "<", ">=", "=>", "<=", "=<", "~", "~>", "^"]
BOUNDS = [
    *(".".join(parts) for length in (1, 2, 3) for parts in product("012x", repeat=length)),
    *("*", "X", "1.*", "1.X.X", "1.x.xx", "v1.2", "01.02.00", "1.10", "10"),
]
SUFFIXES = ["", "-0", "-rc.1", "+build-5"]
CONDITIONS = ["".join(parts) for parts in product(OPERATORS, BOUNDS, SUFFIXES)]
RANGES = [
    *(f"{first} - {last}" for first, last in product(BOUNDS[::2], BOUNDS[::3])),
    *("1-0 - 2.1.0-0", "1  -\t2", "0 || 2 - 3", "1 - 2 !=1.1", "!=1.1, 1 - 2", "0 - 0.1 || 2 - 3"),
    *("1||2 - 2.1", "1 - 1.1||3", "1-2"),
]
SEPARATORS = [" ", ",", ", ", " , ", "\t", "||", " || "]
VERSIONS = [
    *(".".join(parts) for parts in product("0123", repeat=3)),
    *("0", "1", "1.2", "v1.2.1", "01.02.01", "1.10.0", "10.0.0", "1.2+7", "1.2.1+k3s-1"),
    "1.2.12345678901",
]
INVALID_CONSTRAINTS = [
    *("", " ", "latest", ">=", "1 ||", "|| 1", "1 | 2", "1,", ",1", "1,,2", ">=1<2", "==1", "<>1"),
    *("> =1", "1.2.3.4", "1.", "1x", "1.2x", "V1", "1.2.3-", "1.2.3-01", "1.2.3_1", ">=1 && <2"),
    *("1 -", "1 -2", "1 - 2 - 3", ">=1 - 2", "!=1.1 1 - 2"),
    *("* || latest", str(2**64), "||".join("1" * 33), "1" + " " * 512),
]
INVALID_VERSIONS = [
    *("", "latest", "V1", " 1", "1\n", "1.", "1.x", "1.2.3.4", "1.2.3+", "3.7.0_1", "kafka3.7"),
    *(str(2**64), "1+" + "a" * 255),
]
INVALID = [
    *((constraint, "1.2.3") for constraint in INVALID_CONSTRAINTS),
    *(("*", version) for version in INVALID_VERSIONS),
]


@pytest.mark.parametrize(
    ("constraint", "version", "expected"),
    [
        (">=1.2, <2 || ^3.1", "3.4.0", True),
        (">=1.2, <2 || ^3.1", "2.0.0", False),
        (">1.4", "1.4.7", False),
        (">=1.21.0", "1.21", True),
        (">1.21.0-0", "1.21.0", True),
        ("1.21.0-rc.1", "1.21.0", False),
        ("1.x.3", "1.5.0", True),
        ("1.2 - 1.4", "1.4.7", True),
        ("~1", "1.5.0", True),
        ("^0", "0.45.0", True),
        ("^0.0.3", "0.0.4", False),
    ],
)
def test_meets(constraint: str, version: str, expected: bool) -> None:
    assert meets(constraint, version) is expected


@pytest.mark.parametrize(("constraint", "version"), INVALID)
def test_malformed_input_is_rejected(constraint: str, version: str) -> None:
    with pytest.raises(InvalidError):
        meets(constraint, version)


def test_prerelease_is_not_compared() -> None:
    with pytest.raises(PrereleaseError):
        meets(">=1-0", "1.5.0-gke.1")


def test_malformed_pin_allows_every_strimzi_release() -> None:
    assert matching_releases(["0.45.0"]) == ("0.45",)
    assert matching_releases(["0.45.0", "0.44.0.1"]) == matching_releases()


def helm_template(directory: Path, body: str, values: object) -> subprocess.CompletedProcess[str]:
    """Render a chart whose only document has `body` as the text of its key `result`."""
    require("helm")
    files = {
        "Chart.yaml": "apiVersion: v2\nname: versions\nversion: 1.0.0\n",
        "values.yaml": json.dumps(values),
        "templates/result.yaml": f"result: {body}\n",
    }
    write(directory, files)
    command = ["helm", "template", str(directory)]
    return subprocess.run(command, capture_output=True, text=True, timeout=300, check=False)


def rendered_words(directory: Path, body: str, values: object) -> list[str]:
    done = helm_template(directory, body, values)
    assert done.returncode == 0, done.stderr
    return done.stdout.partition("result: ")[2].split()


def compound_constraints(count: int) -> list[str]:
    generator = random.Random(0)
    constraints = []
    for _ in range(count):
        constraint = generator.choice(["", " "]) + generator.choice(CONDITIONS)
        for _ in range(generator.randint(1, 3)):
            pieces = (SEPARATORS, OPERATORS, ["", " "], BOUNDS, SUFFIXES)
            constraint += "".join(map(generator.choice, pieces))
        constraints.append(constraint)
    return constraints


@pytest.mark.conformance
class TestAgreesWithHelm:
    def test_generated_constraints(self, tmp_path: Path) -> None:
        constraints = [*CONDITIONS, *RANGES, *compound_constraints(1000)]
        body = (
            "{{ range $constraint := .Values.constraints }}{{ range $.Values.versions }}"
            "{{ semverCompare $constraint . }} {{ end }}{{ end }}"
        )

        answers = rendered_words(tmp_path, body, {"constraints": constraints, "versions": VERSIONS})

        cases = zip(product(constraints, VERSIONS), answers, strict=True)
        disagreements = [case for case, answer in cases if meets(*case) != (answer == "true")]
        assert disagreements[:20] == []

    def test_numbers_of_versions(self, tmp_path: Path) -> None:
        versions = [*VERSIONS, "1.2-rc.3", "v1-5", "1.30.2-gke.100+7"]
        body = (
            "{{ range .Values.versions }}{{ with semver . }}"
            "{{ .Major }}.{{ .Minor }}.{{ .Patch }} {{ end }}{{ end }}"
        )

        answers = rendered_words(tmp_path, body, {"versions": versions})

        assert ["{}.{}.{}".format(*parse_version(version)) for version in versions] == answers

    @pytest.mark.parametrize(("constraint", "version"), INVALID)
    def test_malformed_input(self, constraint: str, version: str, tmp_path: Path) -> None:
        body = "{{ semverCompare .Values.constraint .Values.version }}"
        done = helm_template(tmp_path, body, {"constraint": constraint, "version": version})
        assert "error calling semverCompare" in done.stderr
