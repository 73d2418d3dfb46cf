#!/usr/bin/env bash
# Writes the golden files of every package anew whose tests define the flag -update, then shows what changed.
# The lists of what is released are left alone: adding to them is a decision (CONTRIBUTING.md).
# usage: scripts/golden.sh
set -euo pipefail
cd "$(dirname "$0")/.."
packages=$(grep -rlE --include='*_test.go' --exclude=released_test.go -e 'flag\.Bool(Var)?\(.*"update"' \
  -e '\bGolden\(t|\*Update\b' . | xargs -r -n 1 dirname | sort -u)
for package in $packages; do
  echo "golden: $package"
  go test -count=1 "$package" -skip '^TestReleased' -update
done
echo "golden: commit only differences that you can explain"
git --no-pager diff --stat
