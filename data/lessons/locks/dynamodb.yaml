algorithm: locks/dynamodb
title: "The holder crashes. B compares no clocks: it takes over when the record has not changed for a whole lease."
processes: [A, B]
servers: [store, dynamodb]
set: {writes: 1, B.work: 5s}
steps:
  - A asks
  - B asks at 1s
  - A crashes at 7s
expect: {holders: [A, B], applied writes: [B]}
stress: B takes over
