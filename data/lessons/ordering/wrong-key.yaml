algorithm: ordering/wrong-key
title: The versions go through two partitions. Version 3 overtakes, and version 2 is taken for a replay.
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
