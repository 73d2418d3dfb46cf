algorithm: ordering/position-must-grow
title: Version 3 overtakes version 2. Shipping takes any higher version, and so skips one.
processes: [orders, shipping]
steps:
  - orders publishes paid
  - shipping receives v1
  - orders publishes shipped
  - orders publishes delivered
  - shipping receives v3
  - stop
expect: {shipping applies: [v1, v3], violates: no version skipped}
stress: shipping applies v3
