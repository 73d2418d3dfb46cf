// Package textfile decodes text files to UTF-8. It handles byte order marks, UTF-16 and gzip, which would otherwise
// cause confusing parse errors. Every reader of users' files starts here, with [ReadFile], [Decode] or [Stream].
//
// Single-byte encodings such as Windows-1252 cannot be distinguished from each other, and are not converted.
package textfile

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"math"
	"strings"

	"golang.org/x/text/encoding/unicode"

	"fence/internal/input/infile"
)

// MaxUnpacked is the most that is unpacked of a gzip file, whose own size says nothing about the memory that it needs.
const MaxUnpacked = 1 << 30

// foreign are the first bytes of files that are often taken for text.
var foreign = []struct{ magic, what string }{
	{"PK\x03\x04", "a zip archive, such as an .xlsx workbook; save the sheet as CSV"},
	{"\xd0\xcf\x11\xe0", "an Office file, such as an .xls workbook; save the sheet as CSV"},
	{"\x1f\x8b", "compressed by gzip twice; unpack it first"},
	{"\x28\xb5\x2f\xfd", "compressed by zstd; unpack it first"},
	{"\xfd7zXZ", "compressed by xz; unpack it first"},
	{"BZh91AY&", "compressed by bzip2; unpack it first"},
	{"\xff\xfe\x00\x00", "UTF-32; save it as UTF-8"},
	{"\x00\x00\xfe\xff", "UTF-32; save it as UTF-8"},
	{"PAR1\x15", "a Parquet file; fence-parquet converts it to CSV"},
	{"ARROW1\x00", "an Arrow file; fence-parquet converts it to CSV"},
	{"FLR\x00", "a Java flight recording; give the log of -Xlog:gc*,safepoint instead"},
	{"SQLite f", "an SQLite database; export the table as CSV"},
	{"%PDF-", "a PDF, not a text file"},
	{"\x89PNG", "a picture, not a text file"},
}

// NotText is the error for a file of another kind. It says which, and what to do.
type NotText string

func (n NotText) Error() string { return "the input is " + string(n) }

// longestMagic is how many bytes decide what a file is.
const longestMagic = 8

// Decode returns the text of r without gzip, UTF-16 or a byte order mark. The error names a file of a known kind that is no text.
// Decoding a second time changes nothing.
func Decode(r io.Reader) (io.Reader, error) { return decode(r, MaxUnpacked) }

// Stream is Decode for a reader that keeps little of the text, so a gzip file may hold any amount.
func Stream(r io.Reader) (io.Reader, error) { return decode(r, math.MaxInt64) }

func decode(r io.Reader, limit int64) (io.Reader, error) {
	in, head, err := peek(&blankStart{r: r})
	if err == nil && strings.HasPrefix(head, "\x1f\x8b") {
		var packed *gzip.Reader
		if packed, err = gzip.NewReader(in); err != nil {
			return nil, damaged(err)
		}
		in, head, err = peek(&blankStart{r: &sizeLimit{r: unpacker{packed}, left: limit}})
	}
	if err != nil {
		return nil, err
	}
	for _, f := range foreign {
		if strings.HasPrefix(head, f.magic) {
			return nil, NotText(f.what)
		}
	}
	switch {
	case strings.HasPrefix(head, "\xff\xfe") || zeroInTurn(head, 1):
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder().Reader(in), nil
	case strings.HasPrefix(head, "\xfe\xff") || zeroInTurn(head, 0):
		return unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewDecoder().Reader(in), nil
	case strings.HasPrefix(head, "\ufeff"):
		_, err = in.Discard(len("\ufeff"))
	}
	return in, err
}

// peek returns the first bytes of r and a reader that still has them.
func peek(r io.Reader) (*bufio.Reader, string, error) {
	in := bufio.NewReader(r)
	head, err := in.Peek(longestMagic)
	if err == io.EOF {
		err = nil
	}
	return in, string(head), err
}

// Head is Decode for a reader that goes by the first 64 KiB. They are valid until it reads.
func Head(r io.Reader) (in *bufio.Reader, head []byte, err error) {
	if r, err = Decode(r); err != nil {
		return nil, nil, err
	}
	in = bufio.NewReaderSize(r, 64<<10)
	if head, err = in.Peek(in.Size()); err == io.EOF {
		err = nil
	}
	return in, head, err
}

// zeroInTurn reports whether exactly every second byte is zero, from the given one on: Latin letters in UTF-16 without a mark.
func zeroInTurn(head string, first int) bool {
	for i := range len(head) {
		if (head[i] == 0) != (i%2 == first) {
			return false
		}
	}
	return len(head) == longestMagic
}

// maxBlankStart is how much white space a text may begin with. Streamed texts have no other limit, and an endless or
// highly compressed run of empty lines would keep their readers busy for minutes.
const maxBlankStart = 32 << 20

// blankStart refuses a text that begins with more than maxBlankStart bytes of white space.
type blankStart struct {
	r       io.Reader
	blanks  int
	hasText bool
}

func (b *blankStart) Read(p []byte) (int, error) {
	n, err := b.r.Read(p)
	if b.hasText || len(bytes.TrimSpace(p[:n])) > 0 {
		b.hasText = true
		return n, err
	}
	b.blanks += n
	if b.blanks > maxBlankStart {
		return 0, fmt.Errorf("the first %d MiB of the file are blank; expected text", maxBlankStart>>20)
	}
	return n, err
}

// LimitUnpacked applies the limit of Decode to a text that Stream has unpacked, for a reader that keeps it after all.
func LimitUnpacked(r io.Reader) io.Reader { return &sizeLimit{r: r, left: MaxUnpacked} }

type sizeLimit struct {
	r    io.Reader
	left int64
}

func (s *sizeLimit) Read(p []byte) (int, error) {
	n, err := s.r.Read(p)
	s.left -= int64(n)
	if s.left < 0 {
		return 0, fmt.Errorf("the gzip file holds more than %d MiB; unpack it first", MaxUnpacked>>20)
	}
	return n, err
}

// unpacker marks read errors as gzip errors.
type unpacker struct{ r *gzip.Reader }

func (u unpacker) Read(p []byte) (int, error) {
	n, err := u.r.Read(p)
	if err != nil && err != io.EOF {
		err = damaged(err)
	}
	return n, err
}

func damaged(err error) error { return fmt.Errorf("the gzip file is cut short or damaged: %w", err) }

// ReadAll returns the whole text of r, decoded, and refuses one of more than limit bytes without reading the rest. Where all lines
// end in a carriage return alone, they get line feeds instead.
func ReadAll(r io.Reader, limit int) ([]byte, error) {
	r, err := Decode(r)
	if err != nil {
		return nil, err
	}
	text, err := ReadAtMost(r, limit, 0)
	if onlyReturns(text) {
		text = bytes.ReplaceAll(text, []byte("\r"), []byte("\n"))
	}
	return text, err
}

// ReadAtMost returns all of r as it is, or a TooLong error as soon as it has read more than limit bytes. It reads in
// blocks and joins them at the end, so a refusal costs no more memory than the limit. Expected is the likely size, or
// 0.
func ReadAtMost(r io.Reader, limit, expected int) ([]byte, error) {
	var blocks [][]byte
	for total := 0; total <= limit; {
		size := max(min(total, 16<<20), 4<<10, expected-total+1)
		block := make([]byte, min(size, limit-total+1))
		n, err := fill(block, r)
		blocks = append(blocks, block[:n])
		total += n
		switch {
		case err == io.EOF && total <= limit && len(blocks) == 1:
			return blocks[0], nil
		case err == io.EOF && total <= limit:
			return bytes.Join(blocks, nil), nil
		case err != nil && err != io.EOF:
			return nil, err
		}
	}
	return nil, TooLong(limit)
}

// fill is io.ReadFull, except that io.ErrUnexpectedEOF can only come from r.
func fill(block []byte, r io.Reader) (n int, err error) {
	for n < len(block) && err == nil {
		var read int
		read, err = r.Read(block[n:])
		n += read
	}
	return n, err
}

// TooLong is the error for a text of more than so many bytes.
type TooLong int

func (limit TooLong) Error() string {
	return fmt.Sprintf("the text is longer than %d bytes", int(limit))
}

// ReadFile is ReadAll for a file of up to MaxUnpacked bytes. Its errors name the file.
func ReadFile(name string) ([]byte, error) {
	file, err := infile.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	text, err := ReadAll(file, MaxUnpacked)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return text, nil
}

// onlyReturns reports whether lines end in a carriage return alone, as spreadsheets on a Mac may still save them.
func onlyReturns(text []byte) bool {
	return bytes.IndexByte(text, '\n') < 0 && bytes.IndexByte(bytes.TrimSuffix(text, []byte("\r")), '\r') >= 0
}

// Clip shortens a user's text for a message. Print it with %q, so that control characters are shown and not obeyed.
func Clip(text string) string {
	if len(text) > 60 {
		return strings.ToValidUTF8(text[:60], "") + "…"
	}
	return text
}
