"""Checks of how clients and nodes authenticate, and of the secrets that they use.

Rule files name the checks as `authentication.NAME`, so this module imports them all.
"""

from kafkalint.checks.authentication.oauth import token_verification
from kafkalint.checks.authentication.sasl import sasl_config

__all__ = ["sasl_config", "token_verification"]
