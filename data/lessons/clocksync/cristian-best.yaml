algorithm: clocksync/cristian-best
title: The client keeps the estimate with the shortest round trip, which has the least room for error.
processes: {client: {clock: 9:59:59.000}}
servers: {server: {clock: 10:00:00.000}}
steps:
  - client asks
  - server receives request at 2ms
  - client receives reply at 30ms
  - client asks at 100ms
  - server receives request at 104ms
  - client receives reply at 110ms
expect: {correction: +999ms, reading: 10:00:00.109, bound: ±5ms, error: -1ms}
stress: client shortest
