algorithm: locks/dynamodb
title: The holder crashes. B takes over once the lock's record has stayed unchanged for a whole lease on B's clock.
processes: [A, B]
servers: [store, dynamodb]
set: {writes: 1, B.work: 5s}
steps:
  - A asks
  - B asks at 1s
  - A crashes at 7s
expect: {holders: [A, B], applied writes: [B]}
stress: B takes over
