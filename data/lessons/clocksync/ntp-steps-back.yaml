algorithm: clocksync/ntp-steps-back
title: The clock is 500 ms ahead and is set back. It will show the same times again.
processes: {client: {clock: 800ms}}
servers: {server: {clock: 300ms}}
set: {servers: 1, handling: 4ms}
steps:
  - client asks
expect: {correction: -500ms, reading: 314ms, bound: ±5ms, error: 0, violates: no clock is set back}
