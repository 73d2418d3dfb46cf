algorithm: locks/patroni
title: The primary is cut off from etcd. It demotes itself after 10 s of retries, before its key expires.
processes: [A, B]
servers: [store, etcd]
set: {writes: 1, B.work: 10s}
steps:
  - A asks
  - B asks at 1s
  - partition A <-> etcd at 15s
expect: {holders: [A, B], applied writes: [B]}
stress: A deadline
