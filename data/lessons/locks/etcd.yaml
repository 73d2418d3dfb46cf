algorithm: locks/etcd
title: The holder crashes. Its session expires 60 s after the last renewal, and the next waiting client gets the lock.
processes: [A, B]
servers: [store, etcd]
set: {writes: 1, B.work: 15s}
steps:
  - A asks
  - B asks at 1s
  - A crashes at 30s
expect: {holders: [A, B], applied writes: [B]}
stress: etcd expires
