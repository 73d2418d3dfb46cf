#!/usr/bin/env bash
# Updates the figures and the quoted output in the README and the manual, by running the tests that check them.
#
# A page gets a figure if it shows figures/NAME.svg and has a command with -o NAME.svg, or a Go snippet that saves
# NAME.svg. A console block gets the whole screen of its command; this part needs Linux. A text block directly below a Go
# snippet gets the snippet's output.
#
# docs/lab.png and docs/report.png are screenshots, which this script does not take. For the second, run
# fence report, then:
#   chromium --headless --hide-scrollbars --window-size=1100,760 --screenshot=docs/report.png fence-report/index.html
#
# usage: scripts/figures.sh
set -euo pipefail
cd "$(dirname "$0")/.."
go test -vet=off -count=1 ./cmd/fence -run 'OfTheManualAreCurrent$' -update
