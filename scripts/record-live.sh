#!/usr/bin/env bash
# Records the logs in data/live anew, on real servers. Afterwards: make notebooks NAME=70-real-services
# usage: scripts/record-live.sh
set -euo pipefail
cd "$(dirname "$0")/.."
go build -C live -o ../out/fence-live ./cmd/fence-live
record() { out/fence-live --logs data/live "$@" >/dev/null; }

for posture in unprotected fencing; do
  record --service etcd --posture "$posture" --schedule data/schedules/stale-write.json --lease 3s --pace 1
done
record --service redis --store file --schedule data/live/slow-wire.json --lease 3s --pace 1
record --service etcd --seed 7
record --service redis --seed 7
record --service postgres --store postgres --seed 7
rm data/live/*.simulated.ndjson # the notebook simulates for itself

# worst NAME SERVICE COMMAND...: keeps the run with the smallest margin among five partitions.
worst() {
  local name=$1 service=$2 logs=out/recorded-drill run
  shift 2
  rm -rf "$logs"
  out/fence-live drill --service "$service" --faults partition --logs "$logs" -o "$logs.csv" -- "$@" || [[ $? == 1 ]]
  run=$(awk -F, '$1 == "partition" && $6 != "" && (!run || $6 < least) { run = $2; least = $6 } END { print run }' "$logs.csv")
  cp "$logs/partition-$run.ndjson" "data/live/partition.$name.ndjson"
}
go build -C live/examples/goholders -o "$PWD/out/holders/" ./redsync
worst redsync redis out/holders/redsync
worst redsync-until redis out/holders/redsync -until
worst etcdctl etcd etcdctl --endpoints '{address}' lock --ttl 3 '{name}' sh live/examples/etcdctl/holder.sh
