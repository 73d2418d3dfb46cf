#!/usr/bin/env bash
# Clones the working tree with core.autocrlf=true, the default of Git for Windows. Checks that every file keeps its
# bytes, including the golden and embedded ones, and that the scripts run.
# usage: scripts/windows-test.sh
set -euo pipefail
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# A new repository includes the changes that are not committed yet.
export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
git init -q --bare "$work/origin"
origin() { git --git-dir="$work/origin" --work-tree=. -c core.compression=0 -c gc.auto=0 "$@"; }
origin add -A
origin -c user.name=test -c user.email=test@example.net commit -qm test
git clone -q -c core.autocrlf=true "$work/origin" "$work/clone"

checksums() { git -C "$work/clone" ls-files -z | (cd "$1" && xargs -0 cksum); }
checksums . >"$work/want"
checksums "$work/clone" >"$work/got"
if ! diff "$work/want" "$work/got" >"$work/differences"; then
  echo "windows-test: the clone changed $(grep -c '^>' "$work/differences") files; check .gitattributes" >&2
  exit 1
fi

# Run the Dockerfile's script with stand-ins for its programs, since the real ones write to /go.
mkdir "$work/bin"
for program in go fence; do
  printf '#!/bin/sh\necho "%s $*"\n' "$program" >"$work/bin/$program"
  chmod +x "$work/bin/$program"
done
PATH=$work/bin:$PATH "$work/clone/scripts/container/build.sh" >"$work/calls"
grep -qx 'fence lab --setup-only' "$work/calls"
make -C "$work/clone" help >/dev/null
echo "windows-test: $(wc -l <"$work/got") files are unchanged, and the scripts run"
