"""The environments for which a cluster can be audited."""

from collections.abc import Mapping
from typing import Literal, get_args

from kafkalint.core.closed_sets import parse_member

EnvironmentName = Literal[
    "production",
    "test",  # a shared environment before production, such as staging
    "development",  # a developer's machine, a CI job or an example
    "large-scale",  # production, with severities of its own in some rules
]
"""What a cluster is used for, which decides severities and requirements."""

EnvironmentChoice = Literal["auto", EnvironmentName]
"""What the user can ask for: "auto" detects the environment of each cluster."""

ENVIRONMENTS: tuple[EnvironmentName, ...] = get_args(EnvironmentName)
ENVIRONMENT_CHOICES: tuple[EnvironmentChoice, ...] = get_args(EnvironmentChoice)

SHORT_NAMES: Mapping[str, EnvironmentName] = {
    "prod": "production",
    "staging": "test",
    "dev": "development",
}
"""The other words that users may write for an environment."""


def environment_named(word: str) -> EnvironmentName:
    """Return the environment for its name or short name. Raises ValueError for another word."""
    return SHORT_NAMES.get(word) or parse_member(word, ENVIRONMENTS)


def without_detection(choice: EnvironmentChoice) -> EnvironmentName:
    """Return the chosen environment where none was detected, so that "auto" means production."""
    return "production" if choice == "auto" else choice
