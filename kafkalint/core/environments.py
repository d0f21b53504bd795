"""The environments for which a cluster can be audited."""

from typing import Literal, get_args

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


def without_detection(choice: EnvironmentChoice) -> EnvironmentName:
    """Return the chosen environment where none was detected, so that "auto" means production."""
    return "production" if choice == "auto" else choice
