algorithm: locks/redisson
title: The job outlasts the lease of 30 s. The watchdog renews it every 10 s, so B has to wait for the unlock.
processes: [A, B]
servers: [store, redis]
set: {writes: 1, A.work: 50s}
steps:
  - A asks
  - B asks at 5s
expect: {holders: [A, B], applied writes: [A, B]}
stress: A renews
