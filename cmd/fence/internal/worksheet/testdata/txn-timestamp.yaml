# Timestamp ordering with tentative versions, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - Operations are submitted in the order of the schedule: r1(x) means that T1 reads x, w1(x) that
#   it writes x, and c1 that it commits.
# - Each item has a read timestamp and a write timestamp, both 0 at first. An accepted read raises
#   the read timestamp to the transaction's timestamp (ts), if that is higher. An abort does not
#   lower it.
# - A write aborts its transaction if ts is below the item's read or write timestamp. Otherwise it
#   makes a tentative version. The commit makes that version permanent, and sets the write timestamp
#   to ts.
# - A read aborts its transaction if ts is below the item's write timestamp. Otherwise it chooses
#   the version with the highest timestamp up to ts. If that is tentative, the read waits until its
#   writer ends, and is then tried again. An aborted transaction is not restarted, and its remaining
#   operations are skipped.
# - While a transaction waits, its later operations are put off. When the wait ends, it performs
#   them at once, before the schedule goes on. List only the operation that blocks, not those queued
#   behind it.

variant: 1
algorithm: txn/timestamp
processes:
  T1: {ts: 90}
  T2: {ts: 60}
  T3: {ts: 10}
schedule: w1(x) r2(y) w2(y) r2(x) r1(y) w3(x) c2 r3(y) w1(y) c3 c1

answers:
  # operations as in the schedule, or none
  operations that wait: r1(y)
  operations at which a transaction aborts: w3(x)
  # transactions, or none
  transactions that commit: T2, T1
  # a number
  final read timestamp of x: 60
  final write timestamp of x: 90
  final read timestamp of y: 90
  final write timestamp of y: 90
