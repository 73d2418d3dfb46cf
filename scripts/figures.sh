#!/usr/bin/env bash
# Draws the figures of the README and the manual, by running every command and snippet of theirs that writes to
# docs/figures. A test says when a picture is out of date.
#
# docs/lab.png and docs/report.png are screenshots, which this script does not take. For the second, run
# fence report, then:
#   chromium --headless --hide-scrollbars --window-size=1100,760 --screenshot=docs/report.png fence-report/index.html
#
# usage: scripts/figures.sh
set -euo pipefail
cd "$(dirname "$0")/.."
mkdir -p docs/figures out
go build -o out/fence ./cmd/fence
grep -hE '^go run \./cmd/fence .* -o docs/figures/' README.md docs/figures.md | sed 's/ *#.*//' | while read -r line; do
  echo "figures: $line"
  eval "out/fence ${line#go run ./cmd/fence }" || [[ $? == 1 && $line == *" audit "* ]] # an audit that finds something
done

# The gallery of package study: each Go snippet that saves into docs/figures becomes a block of one program.
mkdir -p out/gallery
awk -v module="$(go list -m)" '
  BEGIN { print "package main\n\nimport \"" module "/fencekit/study\"\n\nfunc main() {" }
  /^```go$/ { code = ""; next }
  /^```$/ { if (code ~ /Save\("docs\/figures\//) print "{\n" code "}"; code = ""; next }
  { code = code $0 "\n" }
  END { print "}" }
' README.md docs/studies.md >out/gallery/main.go
go run ./out/gallery
rm -r out/gallery
