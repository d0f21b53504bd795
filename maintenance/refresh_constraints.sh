#!/usr/bin/env bash
# Writes constraints.txt: the newest versions of all that the test command installs. Then
# runs the checks with them and lists what fails.
#
#     maintenance/refresh_constraints.sh [arguments of pytest]
#
# Where something fails, repair it, or give the package an upper bound in pyproject.toml and run
# this again.
set -euo pipefail
cd "$(dirname "$0")/.."
constraints=constraints.txt
unset PIP_CONSTRAINT

venv=$(mktemp -d)
trap 'rm -rf "$venv"' EXIT
"$(command -v python3.11 || command -v python3)" -m venv "$venv"
# shellcheck disable=SC1091
. "$venv/bin/activate"
pip install --quiet -e '.[test,kerberos]' # needs krb5-config on PATH

# Each `sed` expression lifts one pin where its version cannot be installed. On Intel Macs,
# pyproject.toml selects the last cryptography that has wheels.
{
  echo "# The versions that the tests run with, written by maintenance/refresh_constraints.sh."
  pip freeze --exclude-editable | sed \
    -e "/^cryptography==/s/$/; sys_platform != 'darwin' or platform_machine != 'x86_64'/" \
    -e "/^pymdown-extensions==/s/$/; python_full_version >= '3.11.5'/"
} > "$venv/constraints.txt"
mv "$venv/constraints.txt" "$constraints"
git --no-pager diff --unified=0 -- "$constraints"

failed=()
ruff check || failed+=("ruff check")
ruff format --check || failed+=("ruff format")
mypy || failed+=(mypy)
pytest "$@" || failed+=("pytest: the tests listed above")
if [ ${#failed[@]} -gt 0 ]; then
  printf 'Fails with the newest versions: %s\n' "${failed[@]}"
  exit 1
fi
echo "Everything passes with the newest versions: commit $constraints"
