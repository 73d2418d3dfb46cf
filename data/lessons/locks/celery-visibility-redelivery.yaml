algorithm: locks/celery-visibility-redelivery
title: The task outlasts the visibility timeout of one hour, so a second worker gets it while the first still runs.
# What the file does not set is as the preset has it.
processes: [A, B]
servers: [store, broker]
set: {A.start-delay: 0s, work: 70m, B.start: 5m, B.work: 30m, quit: 0s}
steps:
  - stop at 95m
expect:
  violates: [mutual exclusion, no unlocked write applied]
stress: broker expires
