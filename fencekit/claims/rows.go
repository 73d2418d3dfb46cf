package claims

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/internal/sliceutil"
)

// Row is a claim derived from the essay, as data/claims.csv has it.
type Row struct {
	ID        string // group and name, joined by dots
	Run       string // what was run: sources, trials, options
	Posture   string // under which postures
	Figure    string // what is looked at, and the line of the text in brackets
	Relation  string // how the figure compares: "= 0", "identical", "inside the 99.9 % interval", …
	Published string // the figure as published
	Kind      string // structural, sampled or exact
}

var rowColumns = []string{"id", "run", "posture", "figure", "relation", "published", "kind"}

// readRows reads claims from CSV with a header. Further columns are ignored. It is an error if a column is missing,
// a cell that must not be empty is, a kind is unknown, or an id stands there twice; it names the line.
func readRows(text []byte) ([]Row, error) {
	return readRecords("claims", text, rowColumns, func(cells []string) (Row, error) {
		r := Row{ID: cells[0], Run: cells[1], Posture: cells[2], Figure: cells[3],
			Relation: cells[4], Published: cells[5], Kind: cells[6]}
		switch {
		case r.ID == "" || r.Relation == "" || r.Published == "":
			return r, fmt.Errorf("id %q, relation %q, published %q: must not be empty", r.ID, r.Relation, r.Published)
		case !slices.Contains([]string{structural, sampled, exact}, r.Kind):
			return r, fmt.Errorf("kind %q of %s: must be %s, %s or %s", r.Kind, r.ID, structural, sampled, exact)
		}
		return r, nil
	})
}

// The kinds of claim.
const (
	structural = "structural"
	sampled    = "sampled"
	exact      = "exact"
)

// Interval is the model's own prediction interval for a sampled claim: how far a figure strays from block to block.
type Interval struct {
	ID        string
	Low, High float64 // both belong to it
	// Blocks is how many blocks it comes from, and BlockTrials how many trials each had.
	Blocks, BlockTrials int
	Mean, SD            float64 // over the blocks
	Version             string  // the program that computed it
}

var intervalColumns = []string{"id", "low", "high", "blocks", "block_trials", "mean", "sd", "version"}

// ReadIntervals reads what [WriteIntervals] wrote. It is an error if a column is missing, a cell is not a number, low
// is above high, or an id stands there twice; it names the line.
func ReadIntervals(text []byte) ([]Interval, error) {
	return readRecords("intervals", text, intervalColumns, func(cells []string) (v Interval, first error) {
		need := func(ok bool, i int, what string) {
			if !ok && first == nil {
				first = fmt.Errorf("%s %q of %s: must be %s", intervalColumns[i], cells[i], cells[0], what)
			}
		}
		number := func(i int) float64 {
			x, err := strconv.ParseFloat(cells[i], 64)
			need(err == nil && !math.IsNaN(x), i, "a number")
			return x
		}
		whole := func(i int) int {
			n, err := strconv.Atoi(cells[i])
			need(err == nil && n > 0, i, "a whole number above 0")
			return n
		}
		v = Interval{ID: cells[0], Low: number(1), High: number(2), Mean: number(5), SD: number(6),
			Blocks: whole(3), BlockTrials: whole(4), Version: cells[7]}
		if first == nil && v.Low > v.High {
			return v, fmt.Errorf("low %v of %s is above high %v", v.Low, v.ID, v.High)
		}
		return v, first
	})
}

// readRecords parses the named columns of every line of a CSV with a header. The first is an id, which must not repeat.
func readRecords[T any](what string, text []byte, columns []string, parse func([]string) (T, error)) ([]T, error) {
	r := csv.NewReader(bytes.NewReader(text))
	header, err := r.Read()
	if err == io.EOF {
		return nil, pkg.Errorf("read %s: no header; it must name %s", what, strings.Join(columns, ", "))
	}
	if err != nil {
		return nil, pkg.Errorf("read %s: %w", what, err)
	}
	places := sliceutil.Map(columns, func(name string) int { return slices.Index(header, name) })
	if i := slices.Index(places, -1); i >= 0 {
		return nil, pkg.Errorf("read %s: line 1: no column %q", what, columns[i])
	}
	var all []T
	seen := map[string]int{}
	for {
		record, err := r.Read()
		if err == io.EOF {
			return all, nil
		}
		if err != nil {
			return all, pkg.Errorf("read %s: %w", what, err)
		}
		line, _ := r.FieldPos(0)
		id := record[places[0]]
		one, err := parse(sliceutil.Map(places, func(k int) string { return record[k] }))
		if err == nil && seen[id] > 0 {
			err = fmt.Errorf("id %q is already used in line %d", id, seen[id])
		}
		if err != nil {
			return all, pkg.Errorf("read %s: line %d: %w", what, line, err)
		}
		seen[id], all = line, append(all, one)
	}
}
