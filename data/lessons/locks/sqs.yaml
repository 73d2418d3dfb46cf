algorithm: locks/sqs
title: A worker crashes. Its task stays invisible for the whole visibility timeout, and only then goes to B.
processes: [A, B]
servers: [store, queue]
set: {writes: 1, work: 5m, look: 1m}
steps:
  - A asks
  - B asks at 1m
  - A crashes at 3m
expect: {holders: [A, B], applied writes: [B]}
stress: queue expires
