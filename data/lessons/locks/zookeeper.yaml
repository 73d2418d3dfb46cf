algorithm: locks/zookeeper
title: The holder is cut off. It gives up after two thirds of the session timeout, well before the session expires.
processes: [A, B]
servers: [store, zookeeper]
set: {writes: 1, B.work: 10s}
steps:
  - A asks
  - B asks at 1s
  - partition A <-> zookeeper at 20s
expect: {holders: [A, B], applied writes: [B]}
stress: A deadline
