"""The preset kubernetes of the family locks in plain SimPy: the same messages and timeouts, without log or audit.

usage: simpy_leader.py HOURS
"""

import random
import sys
import time
from collections.abc import Generator
from typing import Any, TypeVar

import simpy

LEASE, RENEW, TIMEOUT, WRITE_EVERY = 15.0, 2.0, 5.0, 1.0
CLIENTS = 3

Result = TypeVar("Result")
Process = Generator[simpy.Event, Any, Result]


class Cluster:
    """Clients that compete for a lease, the lock service and the store."""

    def __init__(self, seed: int, writing: bool) -> None:
        self.env = simpy.Environment()
        self.random = random.Random(seed)
        self.writing = writing
        self.holder: int | None = None
        self.version = 0
        self.renewals = 0
        self.writes = 0
        for me in range(CLIENTS):
            self.env.process(self.client(me))

    def hop(self) -> simpy.Event:
        """Returns the delay of one message."""
        return self.env.timeout(self.random.uniform(0.001, 0.009))

    def write(self) -> Process[None]:
        yield self.hop()
        self.writes += 1
        yield self.hop()

    def work(self) -> Process[None]:
        while True:
            self.env.process(self.write())
            yield self.env.timeout(WRITE_EVERY)

    def request(self, me: int, expired_version: int | None) -> Process[tuple[bool, int]]:
        """Acquires or renews the lease, and returns whether it succeeded and the version of the lock."""
        yield self.hop()
        granted = self.holder in (None, me) or expired_version == self.version
        if granted:
            self.holder = me
            self.version += 1
        version = self.version
        yield self.hop()
        return granted, version

    def client(self, me: int) -> Process[None]:
        yield self.env.timeout(self.random.random())
        seen, since, leads = None, 0.0, False
        while True:
            call = self.env.process(self.request(me, seen if self.env.now - since >= LEASE else None))
            yield call | self.env.timeout(TIMEOUT)
            granted, version = call.value
            if granted:
                if self.writing and not leads:
                    self.env.process(self.work())
                leads = True
                self.renewals += 1
                yield self.env.timeout(RENEW)
                continue
            if version != seen:
                seen, since = version, self.env.now
            yield self.env.timeout(self.random.uniform(RENEW, 2.2 * RENEW))


def main() -> None:
    hours = int(sys.argv[1])
    for name, writing in (("idle", False), ("writing", True)):
        start = time.process_time()
        for seed in range(hours):
            cluster = Cluster(seed, writing)
            cluster.env.run(3600)
        speed = hours / (time.process_time() - start)
        print(f"{name}: {cluster.renewals} renewals and {cluster.writes} writes in the last hour")
        print(f"{name}: {speed:.2f} hours/s", file=sys.stderr)


if __name__ == "__main__":
    main()
