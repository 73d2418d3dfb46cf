algorithm: ordering/gap-buffer-read
title: Shipping is down when version 2 comes. Version 3 shows the gap, and it reads the whole state.
processes: [orders, shipping]
steps:
  - orders publishes paid
  - shipping receives v1
  - shipping crashes
  - orders publishes shipped
  - shipping restarts after 10ms
  - orders publishes delivered
expect:
  shipping applies: [v1, v3]
  shipping ends with: delivered
stress: shipping jumps
