algorithm: ordering/position-must-grow
title: Version 2 arrives after version 3 and is taken for a replay. It is never applied.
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
  violates: [no new version dropped, no version skipped]
stress: shipping drops
