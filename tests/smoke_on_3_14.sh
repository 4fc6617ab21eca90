#!/usr/bin/env bash
# Run the test of `make smoke` on conda-forge's Python 3.14, which the Windows bundle brings. Needs micromamba.
set -euo pipefail
cd "$(dirname "$0")/.."

if ! grep -q '"win-64/python-3\.14\.' python.lock; then
  echo "The Windows bundle no longer brings Python 3.14: delete $0 and its uses." >&2
  exit 1
fi

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# The tests keep compiled templates and a database beside the code, so this Python gets a copy of it.
cp -R pyproject.toml requirements-dev.txt vendor.lock docs static templates tests tools xiqiao "$scratch"
cd "$scratch"

micromamba create --quiet --yes --root-prefix "$scratch/mamba" --name smoke \
  --override-channels --channel conda-forge python=3.14 pip
python="$scratch/mamba/envs/smoke/bin/python"
"$python" --version
"$python" -m pip install --quiet --no-compile --root-user-action ignore \
  --require-hashes --only-binary :all: -r requirements-dev.txt
"$python" -m compileall -q xiqiao # also the modules that the test does not import
"$python" -m pytest -q tests/town_year/test_year.py
