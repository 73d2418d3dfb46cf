algorithm: locks/jepsen-etcd
title: A's renewals are held up, so its lease expires between its read and its write. B's update is lost.
# What the file does not set is as the preset has it.
processes: [A, B]
servers: [store, etcd]
set: {outages: 0, A.work: 4s, B.work: 1s}
steps:
  - A asks
  - B asks at 200ms
  - hold A <-> etcd at 500ms
  - release at 5s
expect:
  violates: [mutual exclusion, no unlocked write applied, no work destroyed, no newer grant's work overwritten, no lost update]
stress: store has no fence
