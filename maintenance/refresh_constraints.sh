#!/usr/bin/env bash
# Writes constraints.txt: the newest versions of all that the test command installs. Derives from
# it action/requirements.txt: what the Action installs, with hashes. Then runs the checks with
# these versions and lists what fails.
#
#     maintenance/refresh_constraints.sh [arguments of pytest]
#
# Where something fails, repair it, or give the package an upper bound in pyproject.toml and run
# this again.
set -euo pipefail
cd "$(dirname "$0")/.."
constraints=constraints.txt
requirements=action/requirements.txt
unset PIP_CONSTRAINT

venv=$(mktemp -d)
trap 'rm -rf "$venv"' EXIT
"python$(cat .python-version)" -m venv "$venv"
# shellcheck disable=SC1091
. "$venv/bin/activate"
pip install --quiet -e '.[test,kerberos]' # needs krb5-config on PATH

# On Intel Macs, pyproject.toml selects the last cryptography that has wheels, so its pin is lifted.
{
  echo "# The versions that the tests run with, written by maintenance/refresh_constraints.sh."
  pip freeze --exclude-editable | sed \
    -e "/^cryptography==/s/$/; sys_platform != 'darwin' or platform_machine != 'x86_64'/"
} > "$venv/constraints.txt"
mv "$venv/constraints.txt" "$constraints"
git --no-pager diff --unified=0 -- "$constraints"

# The dependencies and the build backend, for every system and Python version.
pip install --quiet uv
python - > "$venv/build.txt" <<'PYTHON'
import pathlib, tomllib
project = tomllib.loads(pathlib.Path("pyproject.toml").read_text(encoding="utf-8"))
print(*project["build-system"]["requires"], sep="\n")
PYTHON
{
  echo "# What the Action installs, written by maintenance/refresh_constraints.sh."
  uv pip compile --quiet --universal --python-version 3.14 --only-binary :all: --generate-hashes \
    --no-header --no-annotate --constraints "$constraints" pyproject.toml "$venv/build.txt"
} > "$venv/requirements.txt"
mv "$venv/requirements.txt" "$requirements"

failed=()
ruff check || failed+=("ruff check")
ruff format --check || failed+=("ruff format")
mypy || failed+=(mypy)
pytest "$@" || failed+=("pytest: the tests listed above")
if [ ${#failed[@]} -gt 0 ]; then
  printf 'Fails with the newest versions: %s\n' "${failed[@]}"
  exit 1
fi
echo "Everything passes with the newest versions: commit $constraints and $requirements"
