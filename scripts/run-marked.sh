#!/usr/bin/env bash
# Runs "go test" on the tests of the current module that belong to one kind of run. The tests' source says which do;
# see package internal/testenv.
# usage: scripts/run-marked.sh KIND [FLAG...]      the flags are for go test
#   long   the tests that FENCE_TESTS=long enables or enlarges
#   race   the tests for the race detector
set -euo pipefail
kind=${1:-}
case $kind in
  long) mark='testenv[.]Long[(]' ;;
  race) mark='^//testenv:race$' ;;
  *) echo "run-marked: want long or race, got \"$kind\"" >&2; exit 2 ;;
esac
shift

# marked FILE... prints the test that each mark belongs to. A mark outside a test, such as in a helper, may affect any
# test of the package, and is printed as "*". The files must be formatted by gofmt.
marked() {
  awk -v mark="$mark" '
    FNR == 1 { test = "" }
    /^(func|var|const|type|package) / {
      test = ""
      if ($1 == "func" && $2 ~ /^(Test|Example|Fuzz)/ && $2 !~ /^TestMain[(]/) {
        test = substr($2, 1, index($2, "(") - 1)
      }
      if (directive) print (test == "" ? "*" : test)
      directive = 0
    }
    $0 !~ mark { next }
    /^\/\/testenv:/ { directive = 1; next }
    !/^[ \t]*\/\// { print (test == "" ? "*" : test) }' "$@"
}

# is_concurrent FOLDER reports whether the package itself, apart from its tests, runs code in another goroutine.
is_concurrent() {
  grep -qE --exclude='*_test.go' '^[[:space:]]*go [[:alnum:]_.]+\(|\.(Go|AfterFunc)\(|signal\.Notify' "$1"/*.go
}

whole=()   # packages of which all tests run
partial=() # packages of which only the marked tests run
names=()   # those tests
module=$(go list -m)
packages=$(go list -find ./...)
shopt -s nullglob
for package in $packages; do
  folder=.${package#"$module"}
  files=("$folder"/*_test.go)
  if ((${#files[@]} == 0)); then
    continue
  fi
  found=$(marked "${files[@]}" | sort -u)
  if [[ $found == *'*'* ]]; then
    whole+=("$folder")
  elif [[ -n $found ]]; then
    partial+=("$folder")
    names+=("${found//$'\n'/|}")
  elif [[ $kind == race ]] && is_concurrent "$folder"; then
    whole+=("$folder")
  fi
done

if ((${#whole[@]} + ${#partial[@]} == 0)); then
  echo "run-marked: found no $kind tests" >&2
  exit 1
fi
status=0
if ((${#whole[@]} > 0)); then
  go test "$@" "${whole[@]}" || status=$?
fi
if ((${#partial[@]} > 0)); then
  pattern=$(IFS='|' && echo "${names[*]}")
  go test "$@" -run "^($pattern)\$" "${partial[@]}" || status=$?
fi
exit "$status"
