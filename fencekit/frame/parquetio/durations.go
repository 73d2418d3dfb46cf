package parquetio

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"time"

	flatbuffers "github.com/google/flatbuffers/go"

	"fence/fencekit/frame/internal/columnar"
)

const arrowKey = "ARROW:schema"

var numpyUnits = map[string]time.Duration{"timedelta64[s]": time.Second, "timedelta64[ms]": time.Millisecond,
	"timedelta64[us]": time.Microsecond, "timedelta64[ns]": time.Nanosecond}

// durationsIn returns the unit of each column of durations, by name. Parquet has no such type, so writers say it in the metadata.
// Arrow's schema goes first, because what pandas said is passed on unchanged when a column is cast.
func durationsIn(metadata map[string]string, b *columnar.Budget) (map[string]time.Duration, error) {
	if schema := metadata[arrowKey]; schema != "" {
		return arrowDurations(schema, b)
	}
	units := map[string]time.Duration{}
	for _, c := range columnar.PandasIn(metadata).Columns {
		units[c.Name] = numpyUnits[c.Type]
	}
	return units, nil
}

// arrowDurations reads the few fields of Arrow's Message.fbs and Schema.fbs that tell durations; Arrow's own reader is heavy to
// link. An offset that leads outside the message panics, which decode reports as damage.
func arrowDurations(encoded string, b *columnar.Budget) (map[string]time.Duration, error) {
	const (
		messageHeader, schemaFields, durationUnit = 8, 6, 4 // places in a vtable: 4 + 2 * the number of the field
		fieldName, fieldKind, fieldType           = 4, 8, 10
		kindDuration, defaultUnit                 = 18, 1
	)
	timeUnits := []time.Duration{time.Second, time.Millisecond, time.Microsecond, time.Nanosecond}
	data, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil {
		return nil, fmt.Errorf("the metadata %q: %w", arrowKey, err)
	}
	data = bytes.TrimPrefix(data, []byte("\xff\xff\xff\xff"))[4:] // a mark and a length stand before the message
	table := func(at flatbuffers.UOffsetT) *flatbuffers.Table {
		return &flatbuffers.Table{Bytes: data, Pos: at + flatbuffers.GetUOffsetT(data[at:])}
	}
	place := func(t *flatbuffers.Table, slot flatbuffers.VOffsetT) flatbuffers.UOffsetT {
		return t.Pos + flatbuffers.UOffsetT(t.Offset(slot))
	}
	units := map[string]time.Duration{}
	schema := table(place(table(0), messageHeader))
	fields := flatbuffers.UOffsetT(schema.Offset(schemaFields))
	for i := 0; fields != 0 && i < schema.VectorLen(fields); i++ {
		field := table(schema.Vector(fields) + flatbuffers.UOffsetT(4*i))
		if field.GetByteSlot(fieldKind, 0) != kindDuration {
			continue
		}
		name := field.ByteVector(place(field, fieldName))
		if err := b.Take(int64(len(name))); err != nil {
			return nil, err
		}
		units[string(name)] = timeUnits[table(place(field, fieldType)).GetInt16Slot(durationUnit, defaultUnit)]
	}
	return units, nil
}
