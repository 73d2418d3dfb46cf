algorithm: clocksync/atomic
title: The machine has an atomic clock and asks nobody. Only the 20 ns within the machine remain.
processes: {P1: {clock: 9:59:59.000}}
servers: {atomic: {clock: 10:00:00.000}}
set: {internal: 20ns}
steps:
  - atomic sends the time
expect: {correction: +1s, error: -20ns}
stress: P1 steps
