algorithm: ordering/gap-buffer
title: "A buffer restores the sequence: version 2 arrives first and waits for version 1."
processes: [orders, shipping]
steps:
  - orders publishes paid
  - orders publishes shipped
  - shipping receives v2
  - orders retries v2
  - shipping receives v1
expect:
  shipping applies: [v1, v2]
  shipping ends with: shipped
stress: shipping holds v2
caption: |
  The receiver applies versions in sequence, buffers one that is early, and ignores one that it already has.
  So the status never goes back from “shipped” to “paid”.
