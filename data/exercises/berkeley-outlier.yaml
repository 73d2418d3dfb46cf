# The Berkeley algorithm with a faulty clock: the daemon leaves it out of the mean, and corrects it all the same.
algorithm: clocksync/berkeley
processes:
  daemon: {clock: 3:00}
  A: {clock: 2:50}
  B: {clock: 3:25}
  C: {clock: 1:00}
set: {tolerance: 40m}
steps:
  - daemon asks
expect:
  correction: [daemon +5min, A +15min, B -20min, C +125min]
  reading: [daemon 3:05, A 3:05, B 3:05, C 3:05]
