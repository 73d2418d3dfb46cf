algorithm: clocksync/cristian-any-answer
title: A late reply is taken for that to the second request. The client promises ±1 ms and is 26 ms behind.
processes: {client: {clock: 9:59:59.000}}
servers: {server: {clock: 10:00:00.000}}
steps:
  - client asks
  - client asks at 30ms
  - client receives reply at 32ms
  - stop
expect: {correction: +974ms, reading: 10:00:00.006, bound: ±1ms, error: -26ms, violates: error within the promised bound}
stress: client takes it
