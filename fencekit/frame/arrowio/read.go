package arrowio

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"fence/fencekit/frame"
	"fence/fencekit/frame/internal/columnar"
	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

const pkg usererr.Op = "arrowio"

// Read reads an Arrow IPC file or stream, whichever the first bytes say, to its end. It refuses more than MaxBytes of
// input, and cells that would take more than MaxBytes. Damage, a column of a type that frames do not have, a number
// that does not fit, text that is not UTF-8 and names that are empty or repeated are errors, which name the column
// and the row, counted from 0.
func Read(r io.Reader) (frame.Frame, error) {
	f, _, err := ReadWith(r)
	return f, err
}

// ReadWith is Read that also returns the metadata of the schema, by key, without that of CaptionKey: what WriteWith was
// given, or what another program has put there. Text that is not UTF-8 is left out, and of a key that comes twice the
// first value stands.
func ReadWith(r io.Reader) (frame.Frame, map[string]string, error) { return read(r, MaxBytes) }

func read(r io.Reader, limit int64) (frame.Frame, map[string]string, error) {
	data, err := textfile.ReadAtMost(r, int(limit), 0)
	switch {
	case errors.Is(err, textfile.TooLong(limit)):
		return frame.Frame{}, nil, pkg.In("read").Errorf("the input exceeds the limit of %d bytes", limit)
	case err != nil:
		return frame.Frame{}, nil, pkg.In("read").Errorf("%w", err)
	}
	f, metadata, err := decode(data, limit)
	if err != nil {
		return frame.Frame{}, nil, pkg.In("read").Errorf("%w", err)
	}
	return f, metadata, nil
}

// decode reads a file or stream that is whole in memory. The library panics on some damage, also in the accessors of
// arrays; after verify all of it is panics that can be recovered.
func decode(data []byte, limit int64) (f frame.Frame, more map[string]string, err error) {
	defer func() {
		if p := recover(); p != nil {
			f, more, err = frame.Frame{}, nil, columnar.Damage(p)
		}
	}()
	if err := verify(data); err != nil {
		return frame.Frame{}, nil, err
	}
	b := &budget{Budget: columnar.Budget{Limit: limit}}
	schema, records, err := batches(data, b)
	if err != nil {
		return frame.Frame{}, nil, columnar.Damage(err)
	}
	f, err = frameOf(schema, records, &budget{Budget: columnar.Budget{Limit: limit}})
	metadata := schema.Metadata()
	return f, columnar.Metadata(metadata.Keys(), metadata.Values(), CaptionKey, notesKey, columnar.SchemaKey), err
}

// batches reads the record batches of a file or stream, with the library's allocations held to a budget.
func batches(data []byte, b *budget) (*arrow.Schema, []arrow.RecordBatch, error) {
	options := []ipc.Option{ipc.WithAllocator(b), ipc.WithMetadataSizeLimit(0), ipc.WithBodySizeLimit(0)}
	if !bytes.HasPrefix(data, ipc.Magic) {
		r, err := ipc.NewReader(bytes.NewReader(data), options...)
		if err != nil {
			return nil, nil, err
		}
		records, err := drain(r.Read)
		return r.Schema(), records, err
	}
	r, err := ipc.NewFileReader(bytes.NewReader(data), options...)
	if err != nil {
		return nil, nil, err
	}
	records, err := drain(r.Read)
	return r.Schema(), records, err
}

func drain(next func() (arrow.RecordBatch, error)) ([]arrow.RecordBatch, error) {
	var records []arrow.RecordBatch
	for {
		r, err := next()
		switch {
		case errors.Is(err, io.EOF):
			return records, nil
		case err != nil:
			return nil, err
		}
		r.Retain() // the reader lets go of it before it reads the next
		records = append(records, r)
	}
}

// Frame returns a record batch as a frame, its cells copied. What is read, and what is an error, is as in Read; so is
// the bound on cells.
func Frame(r arrow.RecordBatch) (frame.Frame, error) {
	f, err := frameOf(r.Schema(), []arrow.RecordBatch{r}, &budget{Budget: columnar.Budget{Limit: MaxBytes}})
	if err != nil {
		return frame.Frame{}, pkg.Errorf("frame: %w", err)
	}
	return f, nil
}

// frameOf puts the batches of one schema one below the other. Columns that cannot be read are all reported.
func frameOf(schema *arrow.Schema, records []arrow.RecordBatch, b *budget) (frame.Frame, error) {
	var errs []error
	cols := make([]frame.Column, schema.NumFields())
	for j, field := range schema.Fields() {
		chunks := sliceutil.Map(records, func(r arrow.RecordBatch) arrow.Array { return r.Column(j) })
		var err error
		if cols[j], err = columnOf(field, chunks, b); err != nil {
			errs = append(errs, fmt.Errorf("column %q: %w", textfile.Clip(field.Name), err))
		}
	}
	caption, err := text(schema.Metadata(), CaptionKey)
	if err := errors.Join(append(errs, err)...); err != nil {
		return frame.Frame{}, err
	}
	if err := restoreRoles(cols, schema.Fields()); err != nil {
		return frame.Frame{}, err
	}
	metadata := schema.Metadata().ToMap()
	if metadata[notesKey]+caption == "" {
		return columnar.Restore(cols, metadata, columnar.SchemaKey)
	}
	return columnar.Restore(cols, metadata, notesKey)
}

// budget is what may still be allocated. As an allocator it panics when there is no more, since the library gives it no
// other way to refuse.
type budget struct {
	memory.GoAllocator
	columnar.Budget
}

// Allocate returns so many bytes.
func (b *budget) Allocate(size int) []byte {
	if err := b.Take(int64(size)); err != nil {
		panic(err)
	}
	return b.GoAllocator.Allocate(size)
}

// Reallocate returns the bytes with another length, moved when they have no room to grow.
func (b *budget) Reallocate(size int, old []byte) []byte {
	if size <= cap(old) {
		return old[:size]
	}
	grown := b.Allocate(size)
	copy(grown, old)
	return grown
}
