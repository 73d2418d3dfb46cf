algorithm: mutex/ricart-agrawala
title: "Ricart-Agrawala: P1 and P3 ask at the same time. The process with the lower timestamp enters first."
processes: [P1, P2, P3]
steps:
  - P1 asks at 8
  - P3 asks at 12
expect: {order of entry: [P1, P3]}
stress: P1 defers
caption: |
  A request carries its sender's timestamp. A process is inside the critical section once all others have replied.
  P1 defers its reply to P3 until it leaves, so the two are never inside together.
