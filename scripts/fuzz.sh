#!/usr/bin/env bash
# Runs every fuzz target of the module for a while, one after the other, and names those that failed at the end.
# usage: scripts/fuzz.sh [TIME]      TIME for each target, 10s by default
#        scripts/fuzz.sh --judge LOG  exit 0 if the output of a failed run shows nothing but the Go bug described below
set -euo pipefail
export FENCE_TESTS=normal

# Go 1.26 sometimes reports the end of -fuzztime as a failure (go.dev/issue/75804). The report is then this one line,
# without the file and line that a test's own error has, and no failing input is written.
only_ran_out_of_time() {
  local report
  report=$(sed -n '/^--- FAIL: /,/^FAIL$/p' "$1" | sed '1d;$d')
  [[ $report == '    context deadline exceeded' ]]
}

if [[ ${1:-} == --judge ]]; then
  only_ran_out_of_time "$2"
  echo "fuzz: only the time limit"
  exit
fi

cd "$(dirname "$0")/.."
time=${1:-10s}
# By default Go spends up to a minute minimizing each new input, which can use up -fuzztime. Limit that to 20 runs.
flags=(-vet=off -run=NONE -fuzztime="$time" -fuzzminimizetime=20x)
log=$(mktemp)
trap 'rm -f "$log"' EXIT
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
    if go test "${flags[@]}" -fuzz="^$target\$" "$package" </dev/null 2>&1 | tee "$log"; then
      continue
    fi
    if only_ran_out_of_time "$log"; then
      echo "fuzz: $target passed: Go reported the end of its time as a failure"
    else
      failed+=("$target of $package")
    fi
  done
done <<<"$packages"
echo "fuzz: $count targets, ${#failed[@]} failed"
for f in "${failed[@]}"; do echo "fuzz: failed: $f"; done
((count > 0 && ${#failed[@]} == 0))
