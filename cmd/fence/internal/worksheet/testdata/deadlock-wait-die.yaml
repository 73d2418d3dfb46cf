# Wait-die, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - Operations are submitted in the order of the schedule: r1(x) means that T1 reads x, w1(x) that
#   it writes x, and c1 that it commits. A smaller timestamp (ts) means an older transaction.
# - A read needs a shared lock and a write an exclusive one, taken just before the operation. The
#   only holder of a shared lock can upgrade it. A transaction holds all its locks until it commits
#   or aborts.
# - Conflicts are resolved by wait-die. A transaction is compared with every holder of a conflicting
#   lock. It waits only if wait-die allows that for every holder; otherwise it dies (aborts). An
#   aborted transaction is not restarted, and its remaining operations are skipped.
# - While a transaction waits, its later operations are put off. When the wait ends, it performs
#   them at once, before the schedule goes on. List only the operation that blocks, not those queued
#   behind it.

variant: 1
algorithm: deadlock/wait-die
processes:
  T1: {ts: 40}
  T2: {ts: 30}
  T3: {ts: 80}
schedule: w2(y) w3(x) r1(x) r2(z) w3(z) c3 c2 r1(y) c1

answers:
  # operations as in the schedule, or none
  operations that wait: r1(x)
  operations at which a transaction dies: w3(z)
  # transactions, in order
  order of commits: T2, T1
