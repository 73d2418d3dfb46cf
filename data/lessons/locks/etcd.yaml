algorithm: locks/etcd
title: The holder crashes. Its session expires a lease after its last renewal, and the next in the queue has the lock.
processes: [A, B]
servers: [store, etcd]
set: {writes: 1, B.work: 15s}
steps:
  - A asks
  - B asks at 1s
  - A crashes at 30s
expect: {holders: [A, B], applied writes: [B]}
stress: etcd expires
