algorithm: clocksync/ntp-broadcast
title: Clients take the time as it arrives. Each is then behind by the delay of its message.
processes: {P1: {clock: 9:59:59.000}, P2: {clock: 9:59:59.500}}
servers: {server: {clock: 10:00:00.000}}
set: {back: 20ms}
steps:
  - server sends the time
  - P1 receives broadcast at 3ms
expect: {error: [P1 -3ms, P2 -20ms]}
stress: P2 steps
