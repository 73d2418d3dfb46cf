// Package frame provides immutable tables with named, typed columns. Experiments return their results as a [Frame],
// which can be filtered, sorted, grouped, joined, displayed and saved. To create a frame, start with [New] or
// [ReadFile]. Use [Col] to get the values of a column, and [Frame.WriteFile] to save a frame.
//
// Operations return a new frame and leave the original unchanged, so a frame is safe for concurrent use. The order of
// rows and columns is preserved unless an operation is meant to change it.
//
// # Columns
//
// All columns of a frame have the same length. A column holds a slice of float64, int64, string, bool or time.Duration,
// and an optional mask of missing cells. A NaN counts as missing, so the mean of no values is displayed as a missing
// cell. A column's [Meta] records its unit, meaning and method, for use in legends. Its [Role] says what it
// holds, and each cell may have a [Note] on what its value rests on. Both survive every operation.
//
// # Operations
//
//	rows      Head, Tail, Slice, Take, Filter, Where, Mask, Sort, Distinct, Sample, DropMissing, Concat
//	columns   Select, Drop, Rename, With, Derive, DerivePresent, Map, Convert, Fill, Shift, Roll, Cumulate
//	groups    GroupBy, Apply, Summarise with summaries (Count, Mean, Quantile, Rate, RateOver, Func and others)
//	shape     Pivot, Melt, Join, Transpose
//	overview  Info, Describe, ValueCounts, Heat
//	building  New, Builder with AddColumn, ColumnOf
//	values    Col, Values, Cell, Each; Equal and Diff; Must for notebook cells
//
// Groups are in order of first appearance. A [Summary] ignores missing cells. In a group key, missing cells form their
// own group; in a join key, they match nothing. If a function of a [Row] reads a missing non-float cell without
// checking for it, its result for that row is discarded. The columns of a confidence interval name the statistical
// method in Meta.Method.
//
// # Output formats
//
//	text       aligned for reading; integers in full, and a fixed number of decimals per float column (see String)
//	CSV        RFC 4180 quoting; floats in the shortest exact form; a missing cell is an empty field
//	typed CSV  CSV with a first line that holds the caption, kinds and Meta; reads back as an equal frame
//	JSON       an array of row objects, with keys in column order; a missing cell is null
//	HTML       a table for notebooks that is readable without a style sheet
//	Markdown   a table in GitHub's syntax
//	LaTeX      a booktabs table, for papers
//
// [Frame.String] and [Frame.HTML] are meant for display: they omit the middle of a large frame and say so. The Write
// methods always write the whole frame. HTML, Markdown and LaTeX round numbers like the text format. [Frame.Bytes] and
// [Frame.WriteAs] select a format by name. [Frame.Heat] draws a heat map for a terminal.
//
// All formats write a time.Duration in Go's syntax (1.5s, 250ms). If another program will compute with the values,
// prefer a float column with the unit at the end of its name, such as hold_ms.
//
// # Input formats
//
// [ReadCSV] and [ReadJSON] read from an io.Reader, and ReadFile reads from a file. The types [CSV] and [JSON] do the
// same with options. The caption, kinds and Meta come from a [Schema]. It can be given as an option, in the first line
// of a typed CSV file, or in the sidecar file (NAME.meta.json) that WriteFile writes next to the data.
//
// Without a schema, a CSV column gets the first of these kinds that can represent all its non-missing cells without
// loss:
//
//	kind       examples                                 not accepted as this kind
//	bool       true, True, TRUE, false, False, FALSE    yes, t, 1 mixed with true
//	int64      1, -20, +3                               007, 1_000, 0x10, beyond int64 (9223372036854775808)
//	float64    1.5, -2e3, .5, Inf, -0, whole numbers    00.5, 1e999, whole numbers that would lose digits
//	duration   1.5s, 250ms, 0s, 1h2m                    0 mixed with 1s, 1d
//	string     anything else
//
// For the first four kinds, an empty field and words such as NA, n/a, NaN, null, None and - are missing cells, whether
// quoted or not, and spaces around an unquoted cell are ignored. In a string column, only an unquoted empty field is
// missing, and "" is an empty string. A column with only missing cells is float64, unless it contains quotes or has no
// rows; then it is a string column.
//
// In JSON, numbers become int64 or float64 by the same rule, or strings if neither can represent them. Strings become
// durations or strings. Null values and absent keys are missing cells.
//
// Besides the table itself, a reader uses at most a few times [DefaultMaxRow] bytes of memory, however long a line is.
// Malformed input gives a [ParseError] with the line and column.
//
// A file with a schema or a matching sidecar is read without assumptions. Any other file is read by the rules in
// docs/reference/file-formats.md#tables, and [Frame.Remarks] lists the assumptions. A plain file with commas keeps its
// empty rows, and "1,024.5" as text; [ReadSheet], and --sheet of fence-parquet, read those as a spreadsheet means them.
// If a file has changed since its sidecar was written, the columns that kept their names keep their kinds, but not
// their units. Results that were saved without a [Role] get theirs when they are read.
//
// # Limits
//
// Only CSV and JSON are exact; the other formats round. Plain CSV and JSON do not store the caption, Meta or kinds.
// Without a schema, a float column of whole numbers is therefore read back as int64, and in CSV a string column of
// digits is read back as numbers, and a row called total that adds up is skipped. JSON cannot represent infinities. CSV
// with NUL bytes or invalid UTF-8 cannot be read back. On input, floats are rounded to the nearest float64 and
// durations are truncated to whole nanoseconds. Dates and versions are read as strings, but compared by their meaning.
//
// Only HTML and LaTeX show units, and only HTML shows meanings. Text is aligned by display width, which is two for wide
// East Asian characters and zero for combining marks. Columns can still be misaligned on a terminal that draws several
// code points as one glyph, as with some emoji, or that draws ambiguous-width characters wide. LaTeX output with
// characters other than Latin, Greek and common symbols needs a Unicode engine, such as XeLaTeX.
package frame
