algorithm: clocksync/berkeley
title: The daemon averages all clocks and tells each its correction. A clock that is ahead only slows down.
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
