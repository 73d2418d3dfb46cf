algorithm: ordering/snapshots
title: Each version carries the whole state, so version 3 is applied at once and version 2 is skipped.
processes: [orders, shipping]
steps:
  - orders publishes paid
  - shipping receives v1
  - orders publishes shipped
  - orders publishes delivered
  - shipping receives v3
  - shipping receives v2
expect:
  shipping applies: [v1, v3]
  shipping ends with: delivered
  violates: [no version skipped]
stress: shipping whole state
