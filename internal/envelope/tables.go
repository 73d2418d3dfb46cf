package envelope

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"io"
	"slices"
)

// isExportedTable reports whether a file begins with the header of a CSV download of Insights or Grafana.
func isExportedTable(head []byte) bool {
	first, _, _ := bytes.Cut(head, []byte("\n"))
	header, err := csv.NewReader(bytes.NewReader(first)).Read()
	return err == nil && textColumn(header) >= 0
}

// textColumn returns which column has the lines, or -1.
func textColumn(header []string) int {
	has := func(name string) bool { return slices.Contains(header, name) }
	if has("tsNs") || has("Time") && (has("labels") || has("Date")) {
		return slices.Index(header, "Line")
	}
	return slices.Index(header, "@message")
}

func (f *reading) table() error {
	limited := &io.LimitedReader{R: f.in, N: 4 * MaxLine} // renewed for each row: a lost quote must not fill the memory
	rows := csv.NewReader(limited)
	rows.FieldsPerRecord, rows.LazyQuotes = -1, true
	header, err := rows.Read()
	column := textColumn(header)
	for rows.ReuseRecord = true; err == nil && !f.stopped; {
		all := f.wantsAll()
		var row []string
		limited.N = 4 * MaxLine
		if row, err = rows.Read(); limited.N == 0 {
			return errors.New("a row of the CSV file has no end; a quote may be missing")
		} else if err != nil {
			break
		}
		*f.count++
		if column >= len(row) || !all && f.finder.index(f.finder.uncoloured([]byte(row[column]))) < 0 {
			continue
		}
		o, labels := object{}, object{}
		for i, cell := range row[:min(len(row), len(header))] {
			o[header[i]] = cell
		}
		decode(o.text("labels"), &labels)
		text := row[column]
		l := layer{text: text[:min(len(text), MaxLine)], object: o.String(), key: header[column],
			host: cmp.Or(o.text("@logStream"), hostOf(labels), hostOf(o)),
			time: stampOf(cmp.Or(o.text("@timestamp"), o.text("tsNs"), o.text("Date")))}
		number, _ := rows.FieldPos(0)
		f.giveUp(number)
		f.enter(Line{Number: number, Ended: true, Cut: len(text) > MaxLine}, &l, 1)
	}
	if err == io.EOF {
		return nil
	}
	return err
}
