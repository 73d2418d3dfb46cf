# Coulouris, Dollimore, Kindberg and Blair, Distributed Systems: two processes that trade in widgets.
algorithm: snapshot/chandy-lamport
processes:
  p1: {balance: [$1000, 0 widgets]}
  p2: {balance: [$50, 2000 widgets]}
steps:
  - p1 starts a snapshot
  - p1 sends $100 to p2
  - p2 sends 5 widgets to p1
  - p1 receives 5 widgets
  - p2 receives marker
expect: {p1 saved: [$1000, 0 widgets], p2 saved: [$50, 1995 widgets], in transit: 5 widgets from p2 to p1}
