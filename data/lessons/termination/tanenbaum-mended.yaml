algorithm: termination/tanenbaum-mended
title: P3 tells P2 that its marker was not the first. So P2 can answer, and P1 announces the end.
processes: [P1, P2, P3]
set: {graph: [P1>P2, P1>P3, P2>P3]}
steps:
  - P1 finishes
  - P3 receives marker from P1
expect: {announcement: after the end}
stress: P3 not the first
