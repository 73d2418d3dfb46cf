// Package arrowio reads and writes frames in the Apache Arrow IPC formats: the file format, which pandas and polars
// call Feather (version 2), and the stream format.
//
// Unlike CSV, Arrow preserves types, missing cells and units, and most languages can read it. Use [Write] or
// [WriteStream] to write a frame, and [Read] to read one. The package is separate from frame because the Arrow library
// is slow to link.
//
// # Writing
//
//	float64        float64; NaN, which is a missing cell in a frame, becomes null
//	int64          int64
//	string         utf8
//	bool           bool
//	time.Duration  duration[ns]
//
// Every column is nullable, and missing cells are null. The file has one record batch and is not compressed, so that
// every reader can open it. The caption is stored in the schema metadata under [CaptionKey]. A column's unit, meaning
// and method are stored in its field metadata under [UnitKey], [MeaningKey] and [MethodKey], and its role as JSON under
// "fence.role", and the label under "fence.label". The notes of the cells are in the schema metadata under
// "fence.notes". Empty values are omitted.
// [WriteWith] adds schema metadata under other keys. The same frame always gives the same bytes.
//
// # Reading
//
// Read accepts the types above, and these types that convert to them without loss:
//
//	float64        float16, float32; decimals with a fractional part
//	int64          int8, int16, int32, uint8, uint16, uint32; uint64 up to the largest int64; decimals of scale 0
//	string         large_utf8, utf8_view; null, which becomes a column of missing strings; binary that is UTF-8; UUIDs;
//	               timestamps, dates and times in ISO 8601; decimals, if a cell would lose a digit as a number
//	time.Duration  duration[s], [ms], [us] and month_day_nano intervals without months, if they fit in nanoseconds
//
// A dictionary (categorical) column is read as its values. Any other type is an error that names the column and the
// type. Several record batches are read as one frame, and may be compressed with LZ4 or ZSTD. Unused dictionary values,
// the order of a dictionary and field metadata under other keys are dropped. Package parquetio covers time zones and
// the pandas index. A file that pyarrow converted from Fence's Parquet keeps its caption, roles and notes.
//
// A damaged or malicious file causes an error, not a crash, and [MaxBytes] limits the memory allocated for it.
// Corruption that leaves the file well formed cannot be detected.
package arrowio

// The keys of the metadata that a frame is written with.
const (
	CaptionKey = "fence.caption" // in the schema
	UnitKey    = "fence.unit"    // in the field of a column, as are those below
	MeaningKey = "fence.meaning"
	MethodKey  = "fence.method"
)

// MaxBytes bounds what Read takes in, and by itself what it allocates for the cells of what it has taken in: 1 GiB
// each. Files that hold more are refused.
const MaxBytes = 1 << 30
