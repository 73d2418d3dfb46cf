algorithm: snapshot/lai-yang
title: A transfer is marked red because its sender has saved its state. P2 sees the colour, and saves first.
processes: {P1: {balance: 70}, P2: {balance: 50}}
steps:
  - P1 starts a snapshot
  - P2 sends 10 to P1
  - P1 sends 20 to P2
  - P2 receives 20
  - P2 receives marker
  - P1 receives marker
  - P1 receives 10
expect:
  P1 saved: 70
  P2 saved: 40
  in transit: 10 from P2 to P1
  total: 120
stress: P2 must save first
