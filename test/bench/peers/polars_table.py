"""Times the steps of tablerace in polars, except for the figures and a shape of JSON that only pandas writes.

usage: polars_table.py DIR [STEP], where tablerace has written DIR, and STEP is a regular expression.
Percentages become numbers when a file is read. Dates and durations are parsed in each step that uses them.
"""

import os
import sys
from typing import Any

import polars as pl

from timing import Steps, report

SECONDS = {"500ms": 0.5, "1s": 1.0, "3s": 3.0, "15s": 15.0}  # polars has no parser for durations


def with_numbers(table: Any) -> Any:
    load = pl.col("load").str.strip_suffix("%").cast(pl.Float64)
    return table.with_columns(load).rename({"Wait (ms)": "wait"})


def steps() -> Steps:
    t, racks = with_numbers(pl.read_csv("waits.csv")), pl.read_csv("hosts.csv")
    joined = t.join(racks, on="host")
    wait, load = pl.col("wait"), pl.col("load")
    date = pl.col("date").str.to_datetime("%Y-%m-%d %H:%M:%S")
    seconds = pl.col("lease").replace_strict(SECONDS)

    def rows() -> int:
        return sum(r["date"].day + len(r["site"]) + r["writes"] for r in t.with_columns(date).iter_rows(named=True))

    def mean(table: Any, key: str) -> Any:
        return table.group_by(key).agg(mean=wait.mean(), sem=wait.std() / pl.len().sqrt(), count=pl.len()).sort(key)

    def summarise(key: str) -> Any:
        return t.group_by(key).agg(median=wait.median(), most=load.max(), count=pl.len()).sort(key)

    return {
        "read-csv": lambda: with_numbers(pl.read_csv("waits.csv")),
        "read-json": lambda: with_numbers(pl.read_json("waits.json")),
        "read-saved": lambda: pl.read_csv("saved.csv"),
        "save-csv": lambda: t.write_csv("theirs.csv"),
        "sort-number": lambda: t.sort("wait", descending=True, maintain_order=True),
        "sort-text": lambda: t.sort("host", "wait"),
        "sort-date": lambda: t.sort(date, maintain_order=True),
        "where-text": lambda: t.filter(pl.col("site") == "site-3"),
        "where-number": lambda: t.filter(load < 50),
        "where-date": lambda: t.filter(date >= pl.datetime(2026, 6, 1)),
        "filter": lambda: t.filter(wait / 1000 > seconds),
        "filter-date": lambda: t.filter(date.dt.weekday() == 1),
        "join": lambda: t.join(racks, on="host", maintain_order="left"),
        "rows": rows,
        "floats": lambda: (t["wait"] / 1000).to_numpy(),
        "derive": lambda: t.with_columns(share=wait / 1000 / seconds),
        "describe": lambda: t.with_columns(seconds).select(pl.selectors.numeric()).describe(),
        "mean-10": lambda: mean(t, "site"),
        "mean-10000": lambda: mean(t, "host"),
        "mean-joined": lambda: mean(joined, "rack"),
        "summarise-10": lambda: summarise("site"),
        "summarise-10000": lambda: summarise("host"),
        "print": lambda: str(t),
    }


if __name__ == "__main__":
    os.chdir(sys.argv[1])
    report(steps(), "".join(sys.argv[2:]))
