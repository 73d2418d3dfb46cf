# Two-phase locking, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - Operations are submitted in the order of the schedule: r1(x) means that T1 reads x, w1(x) that
#   it writes x, and c1 that it commits.
# - A read needs a shared lock and a write an exclusive one, taken just before the operation. The
#   only holder of a shared lock can upgrade it.
# - A transaction reaches its lock point with the operation that takes or upgrades the last lock
#   that it needs. From then on it releases each lock as soon as it has no operation left on that
#   item.
# - While a transaction waits, its later operations are put off. When the wait ends, it performs
#   them at once, before the schedule goes on. List only the operation that blocks, not those queued
#   behind it.

variant: 1
algorithm: txn/2pl
schedule: w1(z) w3(y) r3(y) w1(y) r2(x) w2(y) c3 r1(x) r2(y) c2 c1

answers:
  # operations as in the schedule, or none
  operations that wait: w2(y)
  # an operation as in the schedule
  lock point of T1: r1(x)
  lock point of T2: w2(y)
  lock point of T3: w3(y)
  # transactions, in order
  order of the lock points: T3, T1, T2
