"""Messages and advice for AWS profiles, credentials and regions that botocore cannot use."""

from collections.abc import Iterator
from contextlib import contextmanager
from traceback import walk_tb

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import phrase

_CHECK_PROFILE = (
    "Check the profile in ~/.aws/config and ~/.aws/credentials, and the AWS_ variables."
)
_REMEDIES = {
    "ConfigParseError": "Correct the syntax of that file.",
    "InvalidConfigError": _CHECK_PROFILE,
    "PartialCredentialsError": _CHECK_PROFILE,
    "InvalidRegionError": "Set --region or AWS_REGION to a name such as eu-west-1.",
    "LoginError": "Run `aws login` for this profile.",
    "SSOError": "Run `aws sso login` for this profile.",
    "TokenRetrievalError": "Run `aws sso login` for this profile.",
}
"""By the name of botocore's exception class, because older releases lack some of them."""


class AwsProblem(InputError):
    """AWS is inaccessible, for example because credentials are missing."""


@contextmanager
def checked_set_up() -> Iterator[None]:
    """Raise AwsProblem for any failure to load a profile, its credentials or a client."""
    from botocore import exceptions, session

    try:
        yield
    except AwsProblem:
        raise
    except exceptions.ProfileNotFound as error:
        known = ", ".join(session.Session().available_profiles) or "none"
        raise AwsProblem(
            phrase("aws.missing-profile", profile=error.kwargs["profile"]),
            remedy=f"Available profiles: {known}",
        ) from None
    except (exceptions.ClientError, exceptions.ConnectionError) as error:  # of STS or SSO
        reason = phrase("aws.unusable-set-up", problem=error)
        raise AwsProblem(reason, remedy=_CHECK_PROFILE) from None
    except Exception as error:  # botocore does not wrap the errors of a `credential_process`.
        raise known_problem(error) or _provider_problem(error) from None


def known_problem(error: Exception) -> AwsProblem | None:
    """Convert an error that botocore raises for the user's set-up; return None for any other."""
    classes = {base.__name__ for base in type(error).__mro__}
    if "NoCredentialsError" in classes:
        return AwsProblem(phrase("aws.no-credentials"), remedy="Set AWS_PROFILE or --profile NAME")
    if "MissingDependencyException" in classes:
        return AwsProblem(
            phrase("aws.needs-crt"),
            remedy="Install it beside kafkalint: pip install 'botocore[crt]', or with pipx: "
            "pipx inject kafkalint 'botocore[crt]'",
        )
    if "CredentialRetrievalError" in classes:
        return _provider_problem(error)
    for name, remedy in _REMEDIES.items():
        if name in classes:
            return AwsProblem(phrase("aws.unusable-set-up", problem=str(error)), remedy=remedy)
    modules = {frame.f_globals.get("__name__") for frame, _ in walk_tb(error.__traceback__)}
    is_of_provider = "botocore.credentials" in modules and "BotoCoreError" not in classes
    return _provider_problem(error) if is_of_provider else None


def _provider_problem(error: Exception) -> AwsProblem:
    """Convert an error without its text, which may be the output of a `credential_process`."""
    return AwsProblem(
        phrase("aws.credentials-not-loaded", error=type(error).__name__),
        remedy="Run `aws sts get-caller-identity` with this profile to see the cause. A "
        "credential_process must exit with 0 and print unexpired credentials as JSON.",
    )
