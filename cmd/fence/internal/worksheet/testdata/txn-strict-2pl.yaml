# Strict two-phase locking, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - Operations are submitted in the order of the schedule: r1(x) means that T1 reads x, w1(x) that
#   it writes x, and c1 that it commits.
# - A read needs a shared lock and a write an exclusive one, taken just before the operation. The
#   only holder of a shared lock can upgrade it. A transaction holds all its locks until it commits
#   or aborts.
# - While a transaction waits, its later operations are put off. When the wait ends, it performs
#   them at once, before the schedule goes on. List only the operation that blocks, not those queued
#   behind it.
# - If a wait would close a cycle of waiting transactions, the transaction that asks aborts instead
#   of waiting. An aborted transaction is not restarted, and its remaining operations are skipped.

variant: 1
algorithm: txn/strict-2pl
schedule: r2(y) w3(x) w3(y) r2(x) r1(y) w2(y) r1(x) c3 c2 c1

answers:
  # operations as in the schedule, or none
  operations that wait: w3(y), r1(y)
  operations at which a transaction aborts: r2(x)
  # transactions, in order
  order of commits: T3, T1
