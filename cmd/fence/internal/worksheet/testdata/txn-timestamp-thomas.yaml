# Timestamp ordering with Thomas's write rule, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - Operations are submitted in the order of the schedule: r1(x) means that T1 reads x, w1(x) that
#   it writes x, and c1 that it commits.
# - Each item has a read timestamp and a write timestamp, both 0 at first. An accepted read raises
#   the read timestamp to the transaction's timestamp (ts), if that is higher. An abort does not
#   lower it.
# - Use basic timestamp ordering with Thomas's write rule: a write is ignored if ts is below the
#   write timestamp but not below the read timestamp. Any other operation that comes too late aborts
#   its transaction. An aborted transaction is not restarted, and its remaining operations are
#   skipped.
# - An accepted write sets the write timestamp at once, and no read or write waits. A transaction
#   that has read an uncommitted value commits only after its writer.

variant: 1
algorithm: txn/timestamp-thomas
processes:
  T1: {ts: 10}
  T2: {ts: 50}
  T3: {ts: 70}
schedule: r1(x) r2(y) w3(y) w2(x) r1(y) w1(x) w2(y) c2 c1 r3(x) w3(x) c3

answers:
  # operations as in the schedule, or none
  writes that are ignored: w2(y)
  operations at which a transaction aborts: r1(y)
  # transactions, or none
  transactions that commit: T2, T3
  # a number
  final read timestamp of x: 70
  final write timestamp of x: 70
  final read timestamp of y: 50
  final write timestamp of y: 70
