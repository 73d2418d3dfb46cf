algorithm: clocksync/berkeley
title: The daemon averages all clocks and sends each a correction. A clock that is ahead is slowed, not set back.
processes:
  daemon: {clock: 3:00}
  A: {clock: 2:50}
  B: {clock: 3:25}
steps:
  - daemon asks
expect:
  correction: [daemon +5min, A +15min, B -20min]
  reading: [daemon 3:05, A 3:05, B 3:05]
stress: daemon mean
