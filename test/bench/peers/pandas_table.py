"""Times the steps of tablerace in pandas and matplotlib.

usage: pandas_table.py DIR [STEP], where tablerace has written DIR, and STEP is a regular expression.
Percentages become numbers when a file is read. Dates and durations are parsed in each step that uses them.
"""

import os
import sys
from collections.abc import Callable
from typing import Any

import matplotlib.pyplot as plt
import numpy as np
import pandas as pd

from timing import Steps, report


def with_numbers(table: Any) -> Any:
    table["load"] = table["load"].str.rstrip("%").astype(float)
    return table.rename(columns={"Wait (ms)": "wait"})


def draw(paint: Callable[[Any], object]) -> None:
    figure, axes = plt.subplots(figsize=(3.4, 2.4))
    paint(axes)
    figure.savefig("theirs.png", dpi=300)
    plt.close(figure)


def steps() -> Steps:
    t, racks = with_numbers(pd.read_csv("waits.csv")), pd.read_csv("hosts.csv")
    joined = t.merge(racks, on="host")

    def seconds() -> Any:
        return t.lease.map({text: pd.Timedelta(text).total_seconds() for text in t.lease.unique()})

    def dated() -> Any:
        return t.assign(date=pd.to_datetime(t.date))

    def mean(table: Any, key: str) -> Any:
        return table.groupby(key).wait.agg(["mean", "sem", "count"])

    def summarise(key: str) -> Any:
        return t.groupby(key).agg(median=("wait", "median"), most=("load", "max"), count=("wait", "size"))

    return {
        "read-csv": lambda: with_numbers(pd.read_csv("waits.csv")),
        "read-json": lambda: with_numbers(pd.read_json("waits.json")),
        "read-columns": lambda: with_numbers(pd.read_json("columns.json")),
        "read-saved": lambda: pd.read_csv("saved.csv"),
        "save-csv": lambda: t.to_csv("theirs.csv", index=False),
        "sort-number": lambda: t.sort_values("wait", ascending=False, kind="stable"),
        "sort-text": lambda: t.sort_values(["host", "wait"]),
        "sort-date": lambda: t.sort_values("date", key=pd.to_datetime, kind="stable"),
        "where-text": lambda: t[t.site == "site-3"],
        "where-number": lambda: t[t.load < 50],
        "where-date": lambda: t[pd.to_datetime(t.date) >= "2026-06-01"],
        "filter": lambda: t[t.wait / 1000 > seconds()],
        "filter-date": lambda: t[pd.to_datetime(t.date).dt.weekday == 0],
        "join": lambda: t.merge(racks, on="host"),
        "rows": lambda: sum(r.date.day + len(r.site) + r.writes for r in dated().itertuples()),
        "floats": lambda: t.wait.to_numpy() / 1000,
        "derive": lambda: t.assign(share=t.wait / 1000 / seconds()),
        "describe": lambda: t.assign(lease=seconds()).describe(),
        "mean-10": lambda: mean(t, "site"),
        "mean-10000": lambda: mean(t, "host"),
        "mean-joined": lambda: mean(joined, "rack"),
        "summarise-10": lambda: summarise("site"),
        "summarise-10000": lambda: summarise("host"),
        "print": lambda: str(t),
        "histogram": lambda: draw(lambda a: a.hist(t.wait, 60)),
        "histogram-by": lambda: draw(lambda a: [a.hist(w, 60, histtype="step") for _, w in t.groupby("note").wait]),
        "cdf": lambda: draw(lambda a: a.step(np.sort(t.wait), np.arange(len(t)) / len(t))),
        "points": lambda: draw(lambda a: a.plot(t.load, t.wait, "o", ms=3)),
        "line": lambda: draw(lambda a: a.plot("date", "wait", data=dated().sort_values("date"))),
    }


def main() -> None:
    plt.switch_backend("Agg")
    os.chdir(sys.argv[1])
    draw(lambda a: a.plot([1, 2]))  # loads the fonts
    report(steps(), "".join(sys.argv[2:]))


if __name__ == "__main__":
    main()
