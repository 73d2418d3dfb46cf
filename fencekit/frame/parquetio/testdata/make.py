"""Write the files of this folder as other programs write them. Run it here: python make.py

They were made with DuckDB 1.5.1, pandas 3.0.6, pyarrow 25.0.0, fastparquet 2025.12.0 and polars 1.44.2.
"""

# Only whoever makes the files again needs these packages.
# mypy: disable-error-code="import, no-untyped-call"

import duckdb
import pandas as pd
import polars as pl
from pyarrow import feather

TYPES = """
    SELECT TIMESTAMP '1969-12-31 23:59:59.5' AS local, TIMESTAMPTZ '2026-03-01 12:00:00+02' AS zoned,
        TIMESTAMP_NS '2026-03-01 12:00:00.000000001' AS fine, DATE '2024-02-29' AS date, TIME '01:02:03.25' AS time,
        INTERVAL '1 day 1.5 seconds' AS held, -0.05::DECIMAL(4, 2) AS small, 12::DECIMAL(18, 0) AS whole,
        '-12345678901234567890.123'::DECIMAL(38, 3) AS wide, UUID '80112233-4455-6677-8899-aabbccddeeff' AS id,
        'hope'::ENUM('check', 'hope') AS posture, 4294967295::UINTEGER AS unsigned, NULL::DOUBLE AS nothing
"""
RUNS = """
    SELECT (i * i)::INTEGER AS n, i / 4 AS x, i >= 21 AS late, 'client-' || i AS name,
        CASE WHEN i % 5 > 0 THEN 'p' || i % 3 END AS label FROM range(40) t(i)
"""


def types() -> None:
    duckdb.sql("SET TimeZone = 'Asia/Tokyo'")
    duckdb.sql(f"COPY ({TYPES}) TO 'types-duckdb.parquet'")
    duckdb.execute("SET arrow_lossless_conversion = true")
    table = duckdb.sql(TYPES).to_arrow_table()
    feather.write_feather(table, "types-duckdb.arrow")


def runs() -> None:
    duckdb.sql(f"COPY ({RUNS}) TO 'runs-duckdb.parquet'")
    duckdb.sql(f"COPY ({RUNS}) TO 'runs-duckdb-v2.parquet' (PARQUET_VERSION v2, COMPRESSION brotli)")
    df = duckdb.sql(RUNS).df()
    encodings = {"n": "DELTA_BINARY_PACKED", "x": "BYTE_STREAM_SPLIT", "late": "RLE", "name": "DELTA_BYTE_ARRAY"}
    df.to_parquet("runs-pyarrow-v2.parquet", data_page_version="2.0", use_dictionary=["label"], column_encoding=encodings,
                  compression="lz4", row_group_size=35, store_schema=False)
    df.head(0).to_parquet("empty-pyarrow.parquet", store_schema=False)


def times() -> None:
    df = pd.DataFrame({
        "at": pd.to_datetime(["1969-07-20 20:17:40", None]).as_unit("ns"),
        "pause": pd.to_timedelta(["-3ms", None]).as_unit("ns"),
        "lease": pd.to_timedelta(["10s", "48h"]).as_unit("us"),
    }, index=pd.RangeIndex(7, 11, 2, name="seed"))
    df.to_parquet("times-fastparquet.parquet", engine="fastparquet", has_nulls=False, compression="lz4")
    df = df.astype({"pause": "timedelta64[ms]", "lease": "timedelta64[s]"})
    df.to_parquet("times-pyarrow-int96.parquet", use_deprecated_int96_timestamps=True)
    df.to_feather("times-pyarrow.arrow")
    pl.from_pandas(df.assign(seed=df.index)).write_parquet("times-polars.parquet")


if __name__ == "__main__":
    types()
    runs()
    times()
