algorithm: snapshot/incremental
title: Only money has moved since the first snapshot, so the second does not save the widgets again.
processes:
  P1: {balance: [$70, 3 widgets]}
  P2: {balance: [$50, 8 widgets]}
steps:
  - P1 starts a snapshot
  - P1 receives marker
  - P1 sends $20 to P2
  - P2 receives $20
  - P1 starts a snapshot
expect:
  P1 saved: $70, 3 widgets; then $50, 3 widgets
  total: $120, 11 widgets; then $120, 11 widgets
stress: P1 saves only
