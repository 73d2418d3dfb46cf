#!/usr/bin/env bash
# Prints the table of holders in data/live/README.md.
# It builds the holders of live/examples and drills each, which takes six minutes.
# Two holders are a result; any other trouble fails. The whole report and the logs of each drill stay in out/drills.
# usage: scripts/live-table.sh
set -euo pipefail
cd "$(dirname "$0")/.."
scripts/needs.sh etcd etcdctl redis-server redis-py node npm >&2
go build -C live -o ../out/fence-live ./cmd/fence-live
go build -C live/examples/goholders -o "$PWD/out/holders/" ./...
npm ci --prefix live/examples/redlock --no-audit --no-fund --loglevel=error >&2
rm -rf out/drills
mkdir out/drills

of_go() { go list -C live/examples/goholders -m -f '{{slice .Version 1}}' "$1"; }
of_npm() { node -p "require('./live/examples/redlock/node_modules/$1/package.json').version.replace(/^v/, '')"; }

# row NAME LABEL SERVICE COMMAND...
row() {
  local name=out/drills/$1 label=$2 service=$3
  shift 3
  echo "live-table: $label" >&2
  out/fence-live drill --service "$service" --lease 3s --strict=false --logs "$name" -o "$name.md" -- "$@" \
    >"$name.txt" || [[ $? == 1 ]]
  awk -F ' *[|] *' -v label="$label" '
    # The columns of a drill: fault, outcome, takeover, margin, stale writes, tokens.
    $2 == "crash" { cell[$2] = $4 }
    $2 ~ /^(partition|reset|late-grant|freeze|restart)$/ {
      cell[$2] = $5 == "-" ? $3 : $5
      if ($3 ~ /two holders/) cell[$2] = "**" cell[$2] "**"
      if ($6 != "0" && $6 != "-") cell[$2] = cell[$2] " (" $6 ")"
      if ($5 != "-" && $3 ~ /not tested|no takeover/) cell[$2] = cell[$2] "; " $3
    }
    $2 == "partition" { tokens = $7 }
    END {
      if (!("crash" in cell)) { print "live-table: no table of faults in " FILENAME > "/dev/stderr"; exit 1 }
      printf "| %s |", label
      for (i = 1; i <= split("partition reset late-grant freeze restart crash", faults, " "); i++)
        printf " %s |", cell[faults[i]]
      print " " tokens " |"
    }' "$name.md"
}

echo '| holder | partition | reset | late-grant | freeze | restart | crash: takeover | tokens |'
echo '|---|---|---|---|---|---|---|---|'
row redsync "redsync $(of_go github.com/go-redsync/redsync/v4)" redis out/holders/redsync
row redsync-until 'the same, checking `Until()`' redis out/holders/redsync -until
row redislock "redislock $(of_go github.com/bsm/redislock)" redis out/holders/redislock
row redis-py "redis-py $(/usr/bin/python3 -c 'import redis; print(redis.__version__)')" redis \
  /usr/bin/python3 live/examples/redis-py/holder.py
row redlock "redlock $(of_npm redlock)" redis node live/examples/redlock/holder.mjs
row etcd "etcd's Mutex $(of_go go.etcd.io/etcd/client/v3)" etcd out/holders/etcd
row etcdctl "etcdctl lock $(etcdctl version | awk 'NR == 1 { print $NF }')" etcd \
  etcdctl --endpoints '{address}' lock --ttl 3 '{name}' sh live/examples/etcdctl/holder.sh
printf '\nDrivers: go-redis %s, ioredis %s.\n' "$(of_go github.com/redis/go-redis/v9)" "$(of_npm ioredis)"
