#!/usr/bin/env bash
# Tests the scripts that judge: each must pass what is good and fail what is not.
# usage: scripts/selftest.sh
set -euo pipefail
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
failed=0

# expect STATUS WORDS NAME COMMAND...: the command must end with the status and print the words.
expect() {
  local status=$1 words=$2 name=$3 got=0
  shift 3
  "$@" >"$work/printed" 2>&1 || got=$?
  if [[ $got != "$status" ]] || ! grep -qF -- "$words" "$work/printed"; then
    echo "selftest: $name: got exit $got, want $status and \"$words\":"
    cat "$work/printed"
    failed=1
  fi
}

# profile FILE COVERED UNCOVERED: a coverage profile of one package, fencekit/lease, with that many statements.
profile() {
  local module
  module=$(go list -m)
  printf 'mode: set\n%s/fencekit/lease/a.go:1.1,2.2 %d 1\n%s/fencekit/lease/b.go:1.1,2.2 %d 0\n' \
    "$module" "$2" "$module" "$3" >"$work/$1"
}
profile enough 95 5
profile little 949 51
expect 0 "95.00 %  (95 of 100)" "coverage at the floor" scripts/cover.sh "$work/enough" 95 fencekit/lease
expect 1 "fencekit/lease is below 95 %" "coverage below the floor" scripts/cover.sh "$work/little" 95 fencekit/lease
expect 1 "fencekit/audit is not in the profile" "coverage of no tests" scripts/cover.sh "$work/enough" 95 fencekit/audit

# judged RACE 'TASK WHO MEDIAN'...: the verdict on three rounds around each median, with single spaces.
judged() {
  printf '%s\n' "${@:2}" | awk '{ print $1, $2, "9e9"; print; print $1, $2, 0.01 }' |
    scripts/race.sh --judge "$1" | tr -s ' '
}
expect 0 "tick 5000.0 2000.0 2000 yes" "times at the ratios" judged lease trial\ {'ours 2.5','tick 5000','simpy 200'}
expect 1 "tick 4990.0 1996.0 2000 no" "the first row lost" judged lease trial\ {'ours 2.5','tick 4990','simpy 400'}
expect 1 "simpy 198.0 79.2 80 no" "the last row lost" judged lease trial\ {'ours 2.5','tick 9000','simpy 198'}
expect 2 "simpy: got 2 figures, want 3" "a round missing" judged lease trial\ {'ours 2.5','tick 1','simpy none'}
# tables MS: the verdict if pandas takes 200 ms for every task but one, Fence 50 ms for all, and polars 25 ms.
tables() {
  local task tasks figures=()
  tasks=$(scripts/race.sh --judge pandas </dev/null | sed -nE 's/^race: (.*), ours: .*/\1/p' | grep -v '^line/200k$' | sort -u)
  for task in $tasks; do figures+=("$task ours 50" "$task pandas 200" "$task polars 25"); done
  judged pandas "${figures[@]}" 'line/200k ours 50' "line/200k pandas $1"
}
expect 0 "pandas 50.0 1.0 1 yes" "as fast as pandas" tables 50
expect 1 "pandas 49.0 1.0 1 no" "lost to pandas" tables 49
expect 0 "geometric mean at 200k rows against pandas: 4.0" "the mean of the steps" tables 200
expect 0 "geometric mean at 200k rows against polars: 0.5" "polars has no limit" tables 200
expect 2 "10^5-groups, ours: got 0 figures" "a task missing" judged pandas 100-groups\ {ours,pandas}\ 50
rates() { # SIMPY SPIN [NS3 [LEADER]]
  judged sim {ping-pong,mm1}\ {'ours 2e6',"simpy $1","ns3 ${3:-1e6}"} total-order\ {'ours 2e6',"spin $2"} \
    {idle,writing}-leader\ {'ours 200',"simpy ${4:-20}"}
}
expect 1 "simpy 21.0 9.5 10 no" "a slow leader" rates 1e5 2e6 1e6 21
expect 1 "ns3 1250000.0 1.6 1.7 no" "too little ahead of ns-3" rates 1e5 2e6 1.25e6
expect 0 "simpy 100000.0 20.0 20 yes" "rates at the ratios" rates 1e5 2e6
expect 1 "simpy 100500.0 19.9 20 no" "a rate below the ratio" rates 100500 2e6
expect 1 "spin 2100000.0 1.0 1 no" "lost to SPIN" rates 1e5 2.1e6
charts() { # SLOW FAST FAST FAST: at the first, matplotlib takes less than twice our time
  judged plots {"$1","$2","$3","$4"}\ {'ours 100','matplotlib-plain 900'} \
    "$1 matplotlib-fastest 199" {"$2","$3","$4"}' matplotlib-fastest 200'
}
expect 0 "900.0 9.0 - -" "a row that is only shown" charts protocol-lanes lease-lanes margin paper
expect 0 "199.0 2.0 1 yes" "lanes of messages" charts protocol-lanes lease-lanes margin paper
expect 1 "199.0 2.0 2 no" "slow lanes" charts lease-lanes margin paper protocol-lanes
expect 1 "199.0 2.0 2 no" "a slow sweep" charts margin paper protocol-lanes lease-lanes
expect 1 "199.0 2.0 2 no" "a slow figure for a paper" charts paper protocol-lanes lease-lanes margin
expect 2 "want lease, pandas, sim or plots" "an unknown race" scripts/race.sh elephant

# A module with each kind of mark, and a go command that only prints which tests it is asked to run.
mkdir -p "$work"/marks/{bin,plain,own,helper,spawns,narrowed,joins}
(
  cd "$work/marks"
  printf 'module marks\n' >go.mod
  for name in plain own helper joins; do printf 'package p\n' >"$name/p.go"; done
  for name in spawns narrowed; do printf 'package p\nfunc f() {\n\tgo f()\n}\n' >"$name/p.go"; done
  for name in plain spawns; do printf 'package p\n// No testenv.Long() here.\nfunc TestA() {}\n' >"$name/p_test.go"; done
  printf '%s\n' 'package p' 'func TestA() {' 'testenv.Long()' '}' 'func TestB() {' 'testenv.Slow(t)' '}' \
    'func TestC() {' 'testenv.Long()' '}' >own/p_test.go
  printf '%s\n' 'package p' 'func TestA() {}' 'func size() {' 'testenv.Long()' '}' >helper/p_test.go
  printf '%s\n' 'package p' 'func TestA() {}' '//testenv:race' 'func TestB() {}' >narrowed/p_test.go
  printf '%s\n' '//testenv:race' 'package p' 'func TestA() {}' >joins/p_test.go
  printf '#!/bin/sh\n[ "$1" = test ] || exec "%s" "$@"\nprintf "[%%s]" "$*"\nexit "${STATUS:-0}"\n' \
    "$(command -v go)" >bin/go
  chmod +x bin/go
)
marked() (
  script=$PWD/scripts/run-marked.sh
  cd "$work/marks"
  PATH=$PWD/bin:$PATH "$script" "$@"
)
expect 0 '[test -v ./helper][test -v -run ^(TestA|TestC)$ ./own]' "long tests" marked long -v
expect 0 '[test ./joins ./spawns][test -run ^(TestB)$ ./narrowed]' "tests for the race detector" marked race
STATUS=1 expect 1 './own]' "a marked test that fails" marked long
rm -r "$work"/marks/{own,helper}
expect 1 "found no long tests" "no marked test" marked long

expect 2 "MODULE is empty" "rename to nothing" scripts/rename.sh ""
expect 2 "is no module path" "rename to nonsense" scripts/rename.sh "a b"
expect 2 "unknown tool: elephant" "an unknown tool" scripts/needs.sh elephant

# A machine without any tools. Nothing is installed unasked, even by root; nor by a person who may not.
mkdir "$work/bare"
printf '#!/bin/sh\necho $WHO\n' >"$work/bare/id"
printf '#!/bin/sh\necho "called apt-get $*"; exit 9\n' >"$work/bare/apt-get"
chmod +x "$work/bare/"*
bare() { WHO=$1 PATH="$work/bare" "$BASH" scripts/needs.sh "${@:2}"; }
expect 1 'make install-tools TOOLS="zip"' "a missing tool" bare 0 zip
expect 1 "apt-get install zip" "installing without the right to" bare 1000 --install zip
expect 9 "called apt-get" "installing as root" bare 0 --install zip
expect 1 "install Node.js 26" "a tool that Debian lacks" bare 0 --install node

((failed == 0)) && echo "selftest: the scripts judge as they should"
exit "$failed"
