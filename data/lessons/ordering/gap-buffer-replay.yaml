algorithm: ordering/gap-buffer-replay
title: Shipping is down when version 2 comes. Version 3 shows the gap, and a replay fills it.
processes: [orders, shipping]
steps:
  - orders publishes paid
  - shipping receives v1
  - shipping crashes
  - orders publishes shipped
  - shipping restarts after 10ms
  - orders publishes delivered
expect:
  shipping applies: [v1, v2, v3]
  shipping ends with: delivered
stress: shipping asks
