#!/usr/bin/env bash
# Races Fence against the programs of test/bench/peers: in turn, three times over, on one core, one thread each. Prints the
# medians and how many times as fast Fence is. Exit 1 when that is less than the table wants, 2 when a race is broken.
# usage: scripts/race.sh RACE...                   lease, pandas, sim, plots; with OUT=DIR the pictures are kept there
#        scripts/race.sh --judge RACE... <FIGURES  only the verdict, on lines "TASK ours|PEER FIGURE"
set -Eeuo pipefail
trap 'exit 2' ERR

# A unit is a time, or a count for each second. A row that wants 0 is only shown.
table='
#race   task            unit        peer                at least
lease   trial           us          tick                2000
lease   trial           us          simpy               80
pandas  100-groups      ms          pandas              1
pandas  10^5-groups     ms          pandas              1
pandas  100-groups      ms          polars              0
pandas  10^5-groups     ms          polars              0
sim     ping-pong       messages/s  simpy               20
sim     ping-pong       messages/s  ns3                 1.7
sim     mm1             customers/s simpy               20
sim     mm1             customers/s ns3                 1
sim     idle-leader     hours/s     simpy               10
sim     writing-leader  hours/s     simpy               10
sim     total-order     states/s    spin                1
plots   lease-lanes     ms          matplotlib-plain    0
plots   lease-lanes     ms          matplotlib-fastest  2
plots   protocol-lanes  ms          matplotlib-plain    0
plots   protocol-lanes  ms          matplotlib-fastest  1
plots   margin          ms          matplotlib-plain    0
plots   margin          ms          matplotlib-fastest  2
plots   paper           ms          matplotlib-plain    0
plots   paper           ms          matplotlib-fastest  2'

# The steps of a study.Table. Floats is only shown: pandas divides, and Fence also rounds to 15 digits.
steps='read-csv read-json read-saved save-csv sort-number sort-text sort-date where-text where-number where-date filter
filter-date join rows derive describe mean-10 mean-10000 mean-joined summarise-10 summarise-10000 print'
not_in_polars='read-columns histogram histogram-by cdf points line'
for rows in 20k 200k; do
  for step in $steps $not_in_polars; do table+=$'\n'"pandas $step/$rows ms pandas 1"; done
  table+=$'\n'"pandas floats/$rows ms pandas 0"
  for step in $steps floats; do table+=$'\n'"pandas $step/$rows ms polars 0"; done
done

# Each race has two functions: one builds its programs, the other runs each once and prints "TASK ours|PEER FIGURE".

build_lease() { scripts/needs.sh node peers; go test -c -o "$work/lease" ./fencekit/lease; }
round_lease() {
  bench lease 'BenchmarkCompare$' |
    awk '{ for (i = 3; i <= NF; i++) if ($i == "ns/trial") print "trial ours", $(i - 1) / 1000 }'
  run node test/bench/peers/tick.mjs 150 | sed -nE 's/.* ([0-9.]+) us per trial$/trial tick \1/p'
  python simpy_fence.py 2000 | sed -nE 's/.* ([0-9.]+) us per trial$/trial simpy \1/p'
}

build_pandas() {
  scripts/needs.sh peers
  go test -c -o "$work/frame" ./fencekit/frame
  go build -o "$work/table" ./test/bench/peers/tablerace
  for rows in 20 200; do "$work/table" data "$work/${rows}k" ${rows}000; done
}
round_pandas() {
  bench frame 'BenchmarkSummarise$' -test.benchtime=10x |
    sed -nE 's/^BenchmarkSummarise\/([^ \t]+).*[ \t]([0-9.]+) best-ms.*/\1 ours \2/p'
  python pandas_groupby.py 5 | sed -nE 's/^(.*) best: ([0-9.]+) ms$/\1 pandas \2/p'
  python polars_groupby.py | sed -nE 's/^(.*) best: ([0-9.]+) ms$/\1 polars \2/p'
  for rows in 20k 200k; do
    run "$work/table" times "$work/$rows" | step_times ours $rows
    python pandas_table.py "$work/$rows" | step_times pandas $rows
    python polars_table.py "$work/$rows" | step_times polars $rows
  done
}
step_times() { awk -v who="$1" -v rows="$2" '$1 == "step" { print $2 "/" rows, who, $3 }'; }

build_sim() {
  scripts/needs.sh gcc peers ns3 spin
  go test -c -o "$work/sim" ./fencekit/sim
  go test -c -o "$work/locks" ./fencekit/locks
  g++ -O2 -o "$work/ns3" test/bench/peers/ns3-queue.cc -lns3-core
  cp test/bench/peers/total.pml "$work"
  (cd "$work" && spin -a total.pml && gcc -O2 -w -DSAFETY -o pan pan.c)
}
round_sim() {
  local both='.*ping-pong ([0-9.]+) .*M.M.1 ([0-9.]+) .*'
  rate 'ping-pong ours' $((50 * 200000)) bench sim 'BenchmarkPingPong$' -test.benchtime=50x
  rate 'mm1 ours' $((20 * 200000)) bench sim 'BenchmarkMM1$' -test.benchtime=20x
  python simpy_events.py 200000 | sed -nE "s/$both/ping-pong simpy \1\nmm1 simpy \2/p"
  run "$work/ns3" 5000000 | sed -nE "s/$both/ping-pong ns3 \1\nmm1 ns3 \2/p"
  # A run simulates 1.1 hours.
  rate 'idle-leader ours' 330 bench locks 'BenchmarkLeader/idle' -test.benchtime=300x
  rate 'writing-leader ours' 330 bench locks 'BenchmarkLeader/writing' -test.benchtime=300x
  python simpy_leader.py 20 | sed -nE 's,^(.*): ([0-9.]+) hours/s$,\1-leader simpy \2,p'
  rate 'total-order ours' 592609 bench sim 'BenchmarkExplore$/total-3$' -test.benchtime=1x
  rate 'total-order spin' 592609 run "$work/pan" -m100000 -w24
}

build_plots() {
  scripts/needs.sh peers
  go build -o "$work/plots" ./test/bench/peers/plotsrace
  mkdir -p "$work/data" ${OUT:+"$OUT/ours" "$OUT/matplotlib"}
  "$work/plots" data "$work/data"
}
round_plots() {
  run "$work/plots" times 7 ${OUT:+"$OUT/ours"} | awk '{ print $1, "ours", $2 * 1000 }'
  python matplotlib_plots.py "$work/data" 7 ${OUT:+"$OUT/matplotlib"} | awk '{ print $1, "matplotlib-" $2, $3 * 1000 }'
}

# run COMMAND...: all that it prints, on the first processor that we may use, where taskset is there to say so.
run() {
  local pin=()
  if command -v taskset >/dev/null; then pin=(taskset -c "$(taskset -cp $$ | sed -E 's/.*: *([0-9]+).*/\1/')"); fi
  GOGC=100 GOMAXPROCS=1 OMP_NUM_THREADS=1 OPENBLAS_NUM_THREADS=1 MKL_NUM_THREADS=1 NUMEXPR_NUM_THREADS=1 \
    POLARS_MAX_THREADS=1 "${pin[@]}" "$@" >"$work/printed" 2>&1 || { cat "$work/printed" >&2; return 2; }
  cat "$work/printed"
}
python() { run out/_peers/bin/python -B "test/bench/peers/$1" "${@:2}"; }
bench() { (cd "fencekit/$1" && run "$work/$1" -test.run=NONE -test.bench="$2" "${@:3}"); }

# rate WHO COUNT COMMAND...: the command does COUNT things; how many is that in a second of processor time?
rate() {
  local TIMEFORMAT='%U %S'
  { time "${@:3}" >/dev/null 2>&3; } 3>&2 2>&1 | awk -v who="$1" -v count="$2" '{ print who, count / ($1 + $2) }'
}

judge() { # RACE... <FIGURES
  LC_ALL=C sort -k3,3g | awk -v races=" $* " '
    function median(who) {
      if (count[$2, who] != 3) { printf "race: %s, %s: got %d figures, want 3\n", $2, who, count[$2, who]; broken = 1 }
      return figure[$2, who, 2]
    }
    BEGIN {
      row = "%-21s %-12s %12s  %-18s %12s %7s %9s  %s\n"
      printf row, "medians of 3", "unit", "Fence", "peer", "", "ratio", "at least", "holds"
    }
    FILENAME == "-" { if ($3 + 0 > 0) figure[$1, $2, ++count[$1, $2]] = $3 + 0; next }
    NF && index(races, " " $1 " ") {
      rows++
      ours = median("ours")
      theirs = median($4)
      if (!ours || !theirs) next
      ratio = $3 ~ /\/s$/ ? ours / theirs : theirs / ours
      if (ratio < $5) slow = 1
      if (split($2, parts, "/") == 2) {
        group = parts[2] " rows against " $4
        if (!steps[group]++) groups[++kinds] = group
        logs[group] += log(ratio)
      }
      printf row, $2, $3, sprintf("%.1f", ours), $4, sprintf("%.1f", theirs), sprintf("%.1f", ratio),
        ($5 ? $5 : "-"), (!$5 ? "-" : ratio < $5 ? "no" : "yes")
    }
    END {
      for (i = 1; i <= kinds; i++)
        printf "geometric mean at %s: %.1f\n", groups[i], exp(logs[groups[i]] / steps[groups[i]])
      exit broken || !rows ? 2 : slow
    }' - <(echo "$table") || exit
}

if [[ ${1:-} == --judge ]]; then judge "${@:2}"; exit; fi
[[ -z ${OUT:-} || $OUT == /* ]] || OUT=$PWD/$OUT
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
for race in "${@:-}"; do
  declare -F "build_$race" >/dev/null || { echo "race: want lease, pandas, sim or plots, got \"$race\"" >&2; exit 2; }
  "build_$race"
done
echo "race: $(python versions.py)"
for race; do
  for round in 1 2 3; do
    echo "race: $race, round $round of 3"
    "round_$race" | tee -a "$work/figures"
  done
done
judge "$@" <"$work/figures"
