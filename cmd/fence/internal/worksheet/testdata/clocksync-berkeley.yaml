# The Berkeley algorithm, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - P1 is the time daemon. Clocks show hours and minutes. Ignore the delays of messages.
# - The daemon averages the clocks, including its own, but leaves out any that differs from all
#   others by more than the tolerance. Then every clock is corrected to that average. A positive
#   correction moves it forward.

variant: 1
algorithm: clocksync/berkeley
processes:
  P1: {clock: 7:49}
  P2: {clock: 7:42}
  P3: {clock: 7:43}
  P4: {clock: 7:50}
  P5: {clock: 6:59}
set: {tolerance: 30min}
steps:
  - P1 asks

answers:
  # processes, or none
  left out of the average: P5
  # a time of day, hh:mm
  average: 7:46
  # minutes, with a sign
  correction of P1: −3min
  correction of P2: +4min
  correction of P3: +3min
  correction of P4: −4min
  correction of P5: +47min
