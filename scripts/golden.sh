#!/usr/bin/env bash
# Rewrites the golden files and transcripts of every package whose tests import internal/golden, and the output that the
# manual quotes. Then it shows what changed. The tests' other checks still run, so a wrong result fails.
# The lists of what is released are left alone: adding to them is a decision (CONTRIBUTING.md).
# usage: scripts/golden.sh
set -euo pipefail
cd "$(dirname "$0")/.."
packages=$(grep -rl --include='*_test.go' '/internal/golden"' . | xargs -n 1 dirname | sort -u)
go test -vet=off -count=1 -timeout 30m $packages -skip '^TestReleased' -update
echo "golden: commit only differences that you can explain"
git --no-pager diff --stat
