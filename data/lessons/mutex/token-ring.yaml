algorithm: mutex/token-ring
title: P3 asks first, but the token reaches P2 first. The ring decides the order.
processes: [P1, P2, P3]
steps:
  - P3 asks
  - P2 asks
  - P1 asks after P2 enters
expect: {order of entry: [P2, P3, P1]}
stress: P2 enters
