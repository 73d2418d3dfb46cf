"""Holds a Lock of redis-py for a drill. From the root of the checkout:

    pip install -r live/examples/redis-py/requirements.txt    # or Debian's python3-redis
    fence-live drill --service redis -- python3 live/examples/redis-py/holder.py
"""
import os
import sys
import threading
import time

import redis

lease = int(os.environ["LOCK_LEASE_MS"]) / 1000
client = redis.Redis.from_url(os.environ["LOCK_URL"])
lock = client.lock(os.environ["LOCK_NAME"], timeout=lease, thread_local=False)  # another thread renews it
lost = threading.Event()


def acquire() -> None:
    while True:
        try:
            lock.acquire()
            return
        except redis.RedisError as error:
            print(error, file=sys.stderr)
            time.sleep(0.1)


def renew() -> None:
    """The library leaves renewal to its caller."""
    try:
        while True:
            time.sleep(lease / 3)
            lock.reacquire()
    except redis.RedisError:
        lost.set()


def main() -> None:
    acquire()
    print("acquired", flush=True)
    threading.Thread(target=renew, daemon=True).start()
    while not os.path.exists(os.environ["LOCK_STOP"]):
        if lost.is_set():
            print("lost", flush=True)
            return
        print("write", flush=True)
        time.sleep(0.05)
    print("released", flush=True)  # first, since the rival may begin before release returns
    lock.release()


if __name__ == "__main__":
    main()
