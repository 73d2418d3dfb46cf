// Package parquetio reads and writes frames as Apache Parquet files.
//
// Parquet is a typed, compressed, columnar format that pandas, polars, DuckDB and others read. It suits large results,
// such as one row per seed. Use [Write] to write a frame and [Read] to read one.
//
// The package is separate from frame because the Parquet library is slow to link. It uses parquet-go, which builds in
// half the time of Arrow's pqarrow and gives programs a third of the size.
//
// # Writing
//
//	float64        DOUBLE; NaN, which is a missing cell in a frame, becomes null
//	int64          INT64
//	string         BYTE_ARRAY, STRING, dictionary-encoded
//	bool           BOOLEAN
//	time.Duration  INT64, nanoseconds: Parquet has no type for durations
//
// Every column is optional, and missing cells are null. Columns and rows keep their order. Pages are compressed with
// Snappy, which every reader supports without add-ons. Parquet's schema cannot hold everything in a frame's, so the
// file metadata has JSON under [SchemaKey] with the caption and each column's name, kind, unit, meaning and method.
// Read also finds these in an Arrow file of Fence's results that pyarrow has converted.
// [WriteWith] adds metadata under other keys. The same frame always gives the same bytes.
//
// # Reading
//
// Read accepts the types above, and these types that convert to them without loss:
//
//	float64        FLOAT, FLOAT16; DECIMAL with a fractional part
//	int64          INT32; signed and unsigned integers of any width up to the largest int64; DECIMAL of scale 0
//	string         ENUM, JSON and BYTE_ARRAY without a logical type, if they are UTF-8; UUID; NULL, all missing;
//	               TIMESTAMP, INT96, DATE and TIME in ISO 8601; DECIMAL, if a cell would lose a digit as a number
//	time.Duration  columns that frame, Arrow or pandas metadata marks as durations; INTERVAL without months
//
// Columns may be required or optional, and may span several row groups. The supported compressions are Snappy, GZIP,
// ZSTD, Brotli and LZ4_RAW, and the supported encodings are PLAIN, dictionary, RLE, BYTE_STREAM_SPLIT and the three
// DELTA encodings. Any other type, such as a list, a map or a group of columns, is an error that names the column and
// the type. Encrypted files, indexes, Bloom filters and statistics are not read.
//
// A timestamp with a zone becomes text in UTC with the digits of its unit, such as 2026-03-01T10:00:00.000Z. Without a
// zone it has no Z. In a duration a day has 24 hours, and more than 292 years are refused. A categorical column gives
// its values. The pandas index becomes a column under its name in the file, such as __index_level_0__, but an unnamed
// range is left out. A pandas period gives its ordinal number; call to_timestamp first to get times. Cast
// datetime64[s], timedelta64[s] and timedelta64[ms] to microseconds before writing with fastparquet, whose version
// 2025.12 stores wrong numbers for them.
//
// If another program has changed a file but kept the frame's metadata, columns are matched by name, and the metadata of
// removed columns is ignored.
//
// A damaged or malicious file causes an error, not a crash, and [MaxBytes] limits the memory allocated for it.
// Corruption that leaves the file well formed cannot be detected.
//
// To keep that promise, the package reads pages itself. The reader of parquet-go 0.32.1 allocates whatever a file
// declares: a few bytes in a Thrift list, a Snappy block, a run length or a DELTA header ask for 4 to 192 GiB. It
// retries a damaged LZ4 block with twice the buffer until memory runs out, and follows nested metadata until the stack
// overflows. A Go program cannot recover from either. Run lengths and DELTA headers lie inside the compressed data, so
// checks before the library would have to decompress and walk every page, which is most of a reader.
package parquetio

// SchemaKey is the key of the file's metadata under which the schema of the frame stands.
const SchemaKey = "fence.frame"

// MaxBytes bounds the size of a file that Read takes in, and by itself what it allocates for the cells: 1 GiB each.
// Files that hold more are refused.
const MaxBytes = 1 << 30
