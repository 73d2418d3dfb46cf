algorithm: locks/consul
title: The holder crashes and its session expires. Consul waits 15 s more (its lock-delay) before B gets the lock.
processes: [A, B]
servers: [store, consul]
set: {writes: 1, B.work: 10s}
steps:
  - A asks
  - B asks at 1s
  - A crashes at 10s
expect: {holders: [A, B], applied writes: [B]}
stress: consul lock-delay
