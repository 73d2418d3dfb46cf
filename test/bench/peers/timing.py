"""Times the steps of a peer as tablerace times those of Fence."""

import gc
import re
import time
from collections.abc import Callable

Steps = dict[str, Callable[[], object]]


def least_time(run: Callable[[], object]) -> float:
    """Returns the least CPU time of several turns, in seconds."""
    times: list[float] = []
    while len(times) < 9 and sum(times) < 0.7:
        gc.collect()
        start = time.process_time()
        run()
        times.append(time.process_time() - start)
    return min(times)


def report(steps: Steps, pattern: str) -> None:
    """Prints "step NAME MILLISECONDS" for each step that matches a regular expression."""
    for name, run in steps.items():
        if re.search(pattern, name):
            print(f"step {name} {least_time(run) * 1000:.3f}", flush=True)
