#!/usr/bin/env bash
# Runs every fuzz target of the module for a while, one after the other, and names those that failed at the end.
# usage: scripts/fuzz.sh [TIME]      TIME for each target, 10s by default
set -euo pipefail
export FENCE_TESTS=normal

cd "$(dirname "$0")/.."
time=${1:-10s}
# By default Go spends up to a minute minimizing each new input, which can use up -fuzztime. Limit that to 20 runs.
flags=(-vet=off -run=NONE -fuzztime="$time" -fuzzminimizetime=20x)
count=0
failed=()
# The targets are read from the source, because "go test -list" would link every package's tests.
packages=$(go list -find -f '{{.ImportPath}} {{join .TestGoFiles " "}} {{join .XTestGoFiles " "}}' ./...)
module=$(go list -m)
while read -r package files; do
  [[ -n $files ]] || continue
  targets=$(cd ".${package#"$module"}" && sed -nE 's/^func (Fuzz[^(]*)\(.*testing\.F\).*/\1/p' $files)
  for target in $targets; do
    echo "fuzz: $target of $package for $time"
    count=$((count + 1))
    go test "${flags[@]}" -fuzz="^$target\$" "$package" </dev/null 2>&1 || failed+=("$target of $package")
  done
done <<<"$packages"
echo "fuzz: $count targets, ${#failed[@]} failed"
for f in "${failed[@]}"; do echo "fuzz: failed: $f"; done
((count > 0 && ${#failed[@]} == 0))
