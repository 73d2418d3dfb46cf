algorithm: locks/consul
title: The holder crashes and its session expires. Consul waits a further lock-delay of 15 s before it lets B in.
processes: [A, B]
servers: [store, consul]
set: {writes: 1, B.work: 10s}
steps:
  - A asks
  - B asks at 1s
  - A crashes at 10s
expect: {holders: [A, B], applied writes: [B]}
stress: consul lock-delay
