#!/usr/bin/env bash
# Run all tests with each of the given interpreters, in a temporary environment with the locked packages.
set -euo pipefail
cd "$(dirname "$0")/.."
make --silent setup-dev # the front-end files

environment=$(mktemp -d)
trap 'rm -rf "$environment"' EXIT
for python; do
  "$python" --version
  "$python" -m venv --clear "$environment"
  "$environment/bin/python" -m pip install --quiet --require-hashes --only-binary :all: -r requirements-dev.txt
  sed "s|$PWD/.venv/|$environment/|g" .venv/bin/xiqiao | install /dev/stdin "$environment/bin/xiqiao"
  "$environment/bin/python" -m tests.run
done
