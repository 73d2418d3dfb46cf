program: our scheduler
lease: 20s
acquires: became leader of {lock}
loses:
  - lost leadership of {lock}
  - session * expired
fails: 'cannot reach ZooKeeper:'
never logs: its renewals
