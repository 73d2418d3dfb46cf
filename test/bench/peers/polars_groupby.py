"""Times the group-by of pandas_groupby.py in polars, with the labels as an enum that is made beforehand.

usage: polars_groupby.py; exits with 1 if the figures are not those of Fence.
"""

import sys
from typing import Any

import polars as pl

from pandas_groupby import CASES, LABELS, frame
from timing import least_time


def summarise(table: Any, keys: list[str]) -> Any:
    wait = pl.col("wait_ms")
    return table.group_by(keys).agg(
        count=pl.len(), sum=wait.sum(), mean=wait.mean(), sd=wait.std(), sem=wait.std() / pl.len().sqrt(),
        rate=pl.col("aborted").mean(), p50=wait.median(), p99=wait.quantile(0.99, "linear"))


def main() -> None:
    table = pl.DataFrame({name: column.tolist() for name, column in frame().items()})
    table = table.cast({"posture": pl.Enum(list(LABELS))})
    for case, keys, want in CASES:
        out = summarise(table, keys)
        got = " ".join([str(len(out))] + [f"{x:.8e}" for x in out.drop(keys).mean().row(0)])
        if got != want:
            sys.exit(f"{case}:\ngot  {got}\nwant {want}")
        print(f"{case} best: {least_time(lambda: summarise(table, keys)) * 1000:.1f} ms", file=sys.stderr)


if __name__ == "__main__":
    main()
