package parquetio

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"iter"
	"math"
	"slices"

	"github.com/andybalholm/brotli"
	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"
	"github.com/pierrec/lz4/v4"

	"fence/fencekit/frame/internal/columnar"
	"fence/internal/sliceutil"
)

// file reads the pages of a file. The package comment says why the library does not.
type file struct {
	data   []byte
	meta   *format.FileMetaData
	budget *columnar.Budget
	zstd   *zstd.Decoder
}

// page is some rows of a column, or its dictionary.
type page struct {
	rows    int
	levels  []uint32 // of an optional column, for each row: 0 if it is null
	values  valueAt  // of the rows that are not null, or of the dictionary
	indexes []uint32 // into the dictionary, if the page uses it
	first   []int32  // for each value of the dictionary, the first row that has it
}

// value returns the page's ith value, which is in the given row, and the first row known to have it. So a label that comes
// again and again is copied once.
func (p *page) value(i, row int) (value []byte, first int) {
	if p.indexes == nil {
		return p.values(i), row
	}
	k := p.indexes[i]
	p.first[k] = min(p.first[k], int32(row))
	return p.values(int(k)), int(p.first[k])
}

// plainDictionary is what old files call the encodings of a dictionary and of the numbers of its values.
const plainDictionary format.Encoding = 2

// pages yields the data pages of a column, which have as many rows as the file, or ends with an error.
func (f *file) pages(l leaf) iter.Seq2[page, error] {
	return func(yield func(page, error) bool) {
		for _, g := range f.meta.RowGroups {
			if g.NumRows == 0 {
				continue // writers give it no pages, and offsets of 0
			}
			c, err := f.chunk(l, g)
			for err == nil && len(c.rest) > 0 {
				var p page
				if p, err = c.next(); err == nil && !yield(p, nil) {
					return
				}
			}
			if err == nil && c.left != 0 {
				err = fmt.Errorf("a column has %d values, but its row group has %d rows",
					g.NumRows-int64(c.left), g.NumRows)
			}
			if err != nil {
				yield(page{}, err)
				return
			}
		}
	}
}

// chunk is one column in one row group.
type chunk struct {
	*file
	leaf
	codec      format.CompressionCodec
	rest       []byte // the pages that are not read yet
	left       int    // the rows that they must have
	dictionary page
}

func (f *file) chunk(l leaf, g format.RowGroup) (*chunk, error) {
	c := &g.Columns[l.encoded].MetaData
	start := cmp.Or(c.DictionaryPageOffset, c.DataPageOffset)
	size := c.TotalCompressedSize
	if start < 4 || size < 0 || start > int64(len(f.data)) || size > int64(len(f.data))-start ||
		c.DataPageOffset < start || c.DataPageOffset > start+size {
		return nil, fmt.Errorf("pages of %d bytes at offset %d do not fit in a file of %d bytes",
			size, start, len(f.data))
	}
	if c.Type != l.physical {
		return nil, fmt.Errorf("a column chunk has type %v, but the schema says %v", c.Type, l.physical)
	}
	return &chunk{file: f, leaf: l, codec: c.Codec, rest: f.data[start : start+size], left: int(g.NumRows)}, nil
}

// next reads one page. A dictionary is kept, and returned as a page without rows.
func (c *chunk) next() (page, error) {
	n, err := structSize(c.rest, c.budget.Limit)
	if err != nil {
		return page{}, err
	}
	h := new(format.PageHeader)
	if err := thrift.Unmarshal(new(thrift.CompactProtocol), c.rest[:n], h); err != nil {
		return page{}, err
	}
	body, size := c.rest[n:], int64(h.UncompressedPageSize)
	if h.CompressedPageSize < 0 || int(h.CompressedPageSize) > len(body) {
		return page{}, fmt.Errorf("a page claims %d bytes, but only %d are left", h.CompressedPageSize, len(body))
	}
	body, c.rest = body[:h.CompressedPageSize], body[h.CompressedPageSize:]
	switch {
	case h.CRC != 0 && uint32(h.CRC) != crc32.ChecksumIEEE(body):
		return page{}, errors.New("a page does not match its checksum")
	case h.Type == format.DictionaryPage && h.DictionaryPageHeader.Valid:
		return page{}, c.readDictionary(h.DictionaryPageHeader.V, body, size)
	case h.Type == format.DataPage && h.DataPageHeader.Valid:
		return c.pageV1(h.DataPageHeader.V, body, size)
	case h.Type == format.DataPageV2 && h.DataPageHeaderV2.Valid:
		return c.pageV2(h.DataPageHeaderV2.V, body, size)
	}
	return page{}, fmt.Errorf("unsupported or malformed page of type %v", h.Type)
}

func (c *chunk) readDictionary(h format.DictionaryPageHeader, body []byte, size int64) error {
	n := int(h.NumValues)
	if n < 0 || int64(n) > c.budget.Limit/columnar.CellSize || h.Encoding != format.Plain && h.Encoding != plainDictionary {
		return fmt.Errorf("invalid dictionary page: %d values in %d bytes with encoding %v", n, size, h.Encoding)
	}
	body, err := c.decompressed(c.codec, body, size)
	if err != nil {
		return err
	}
	if c.dictionary.values, err = c.plain(body, n); err == nil {
		c.dictionary.first = slices.Repeat([]int32{math.MaxInt32}, n)
	}
	return err
}

// pageV1 reads a page of the first form, whose levels are compressed with the values.
func (c *chunk) pageV1(h format.DataPageHeader, body []byte, size int64) (page, error) {
	if c.optional && h.DefinitionLevelEncoding != format.RLE {
		return page{}, fmt.Errorf("definition levels encoded as %v are not supported", h.DefinitionLevelEncoding)
	}
	var levels []byte
	body, err := c.decompressed(c.codec, body, size)
	if err == nil && c.optional {
		levels, body, err = cutSized(body)
	}
	if err != nil {
		return page{}, err
	}
	return c.page(int(h.NumValues), levels, h.Encoding, body)
}

// pageV2 reads a page of the second form, whose levels stand before the values and are not compressed.
func (c *chunk) pageV2(h format.DataPageHeaderV2, body []byte, size int64) (page, error) {
	start := int64(h.RepetitionLevelsByteLength) // some writers store these for a flat column too
	n, codec := start+int64(h.DefinitionLevelsByteLength), c.codec
	if start < 0 || n < start || n > int64(len(body)) {
		return page{}, fmt.Errorf("levels of %d and %d bytes do not fit in a page of %d bytes",
			n-start, start, len(body))
	}
	if h.IsCompressed.Valid && !h.IsCompressed.V {
		codec = format.Uncompressed
	}
	b, err := c.decompressed(codec, body[n:], size-n)
	if err != nil {
		return page{}, err
	}
	return c.page(int(h.NumValues), body[start:n], h.Encoding, b)
}

// page decodes the levels and the values of so many rows.
func (c *chunk) page(rows int, levels []byte, e format.Encoding, b []byte) (p page, err error) {
	if rows < 0 || rows > c.left {
		return p, fmt.Errorf("a page claims %d values, but %d are left in the column", rows, c.left)
	}
	p.rows, c.left = rows, c.left-rows
	if c.optional {
		if p.levels, err = runs(levels, 1, rows); err != nil {
			return p, err
		}
	}
	switch n := rows - sliceutil.Count(p.levels, func(level uint32) bool { return level == 0 }); {
	case n == 0:
	case len(b) == 0:
		err = errCount
	case e == format.RLEDictionary, e == plainDictionary:
		p.values, p.first = c.dictionary.values, c.dictionary.first
		if p.indexes, err = runs(b[1:], int(b[0]), n); err == nil && int64(slices.Max(p.indexes)) >= int64(len(p.first)) {
			err = fmt.Errorf("index %d is out of range for a dictionary of %d values",
				slices.Max(p.indexes), len(p.first))
		}
	default:
		p.values, err = c.decoded(e, b, n, c.budget.Limit)
	}
	return p, err
}

// decompressed returns the bytes of a block that must come to the given size.
func (f *file) decompressed(codec format.CompressionCodec, b []byte, size int64) (out []byte, err error) {
	if size < 0 || size > f.budget.Limit {
		return nil, fmt.Errorf("a page of %d bytes exceeds the size limit", size)
	}
	if size == 0 {
		return nil, nil // the values of a page of nulls, for which some writers store no block
	}
	var stream io.Reader
	switch codec {
	case format.Uncompressed:
		out = b
	case format.Snappy:
		// The block says its own size, and no element of three bytes copies more than 64.
		if n, k := binary.Uvarint(b); k <= 0 || n != uint64(size) || size > 64*int64(len(b)) {
			return nil, fmt.Errorf("invalid Snappy block: it declares %d bytes for a page of %d bytes", n, size)
		}
		out, err = parquet.Snappy.Decode(nil, b)
	case format.Lz4Raw, format.Lz4: // fastparquet writes bare blocks under the older name
		out = make([]byte, min(size, 255*int64(len(b)))) // no byte stands for more than 255
		n, err := lz4.UncompressBlock(b, out)
		if err != nil {
			return nil, fmt.Errorf("invalid LZ4_RAW block (Hadoop's LZ4 is not supported): %w", err)
		}
		out = out[:n]
	case format.Gzip:
		stream, err = gzip.NewReader(bytes.NewReader(b))
	case format.Brotli:
		stream = brotli.NewReader(bytes.NewReader(b))
	case format.Zstd:
		if f.zstd == nil {
			f.zstd, err = zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(uint64(f.budget.Limit)))
		}
		if err == nil {
			stream, err = f.zstd, f.zstd.Reset(bytes.NewReader(b))
		}
	default:
		return nil, fmt.Errorf("unsupported compression %v; the supported codecs are SNAPPY, GZIP, ZSTD, "+
			"BROTLI and LZ4_RAW", codec)
	}
	if err == nil && stream != nil {
		out, err = io.ReadAll(io.LimitReader(stream, size+1))
	}
	if err == nil && int64(len(out)) != size {
		err = fmt.Errorf("a page decompresses to %d bytes, but its header says %d", len(out), size)
	}
	return out, err
}
