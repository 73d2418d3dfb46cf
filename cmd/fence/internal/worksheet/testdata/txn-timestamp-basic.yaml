# Basic timestamp ordering, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - Operations are submitted in the order of the schedule: r1(x) means that T1 reads x, w1(x) that
#   it writes x, and c1 that it commits.
# - Each item has a read timestamp and a write timestamp, both 0 at first. An accepted read raises
#   the read timestamp to the transaction's timestamp (ts), if that is higher. An abort does not
#   lower it.
# - Use basic timestamp ordering, without Thomas's write rule. An operation that comes too late
#   aborts its transaction. An aborted transaction is not restarted, and its remaining operations
#   are skipped.
# - An accepted write sets the write timestamp at once, and no read or write waits. A transaction
#   that has read an uncommitted value commits only after its writer.

variant: 1
algorithm: txn/timestamp-basic
processes:
  T1: {ts: 80}
  T2: {ts: 30}
  T3: {ts: 10}
schedule: r1(x) r3(y) r2(x) r3(x) w1(x) w3(y) c1 c3 r2(y) w2(x) c2

answers:
  # operations as in the schedule, or none
  operations at which a transaction aborts: w2(x)
  # transactions, or none
  transactions that commit: T1, T3
  # a number
  final read timestamp of x: 80
  final write timestamp of x: 80
  final read timestamp of y: 30
  final write timestamp of y: 10
