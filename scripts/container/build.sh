#!/usr/bin/env bash
# Builds what the image needs beside Jupyter: the kernel and the programs it calls, the command, and what cells import.
# usage: scripts/container/build.sh        in the image, as the user who runs the cells
set -euo pipefail
cd "$(dirname "$0")/../.."

go build -o /go/bin/fence ./cmd/fence

# goimports leaves neither its modules nor its build behind, since no cell needs them.
aside=$(mktemp -d)
GOCACHE=$aside/cache GOMODCACHE=$aside/modules fence lab --setup-only
chmod -R u+w "$aside"
rm -rf "$aside"

fence lab --setup-only
