algorithm: ordering/arrival-order
title: Version 1 arrives last and is applied. The shipped order goes back to “paid”.
processes: [orders, shipping]
steps:
  - orders publishes paid
  - orders publishes shipped
  - shipping receives v2
  - shipping receives v1
expect:
  versions that shipping applies: [v2, v1]
  final value at the process shipping: paid
  violates: [no old version over a newer one]
