package study

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

// ladders holds values in rising order, each in the spellings that are equal. The first one shows what the column is.
var ladders = map[string][]string{
	"lease_id": {"-9223372036854775808", "7587869431207425537|+7587869431207425537", "7587869431207425538",
		"7587869431207425541", "9223372036854775807"},
	"x": {"-Inf|-inf", "-0.5|-5e-1", "0|-0.0", "0.3", "0.30000000000000004", "1e15", "1000000000000001", "Inf"},
	"wait": {"90ns", "1500ms|1.5s|0 days 00:00:01.500000", "PT9S|9 s", "PT1M30S|1m30s", "9 days 01:00:00",
		"12 days"},
	"day":     {"25/12/2025", "03/04/2026|3/4/2026", "25/04/2026", "01/05/2026"},
	"instant": {"2026-03-01T10:00:00Z|2026-03-01T10:00:00.000Z", "2026-03-01T10:00:00.5Z", "2026-03-01T10:00:01Z"},
	"zoned": {"2026-10-25T02:30:00+02:00|2026-10-25T00:30:00Z", "2026-10-25T02:10:00+01:00|2026-10-24T21:10:00-04:00",
		"2026-10-25T02:00:00Z|2026-10-25T07:30:00+05:30"},
	"version": {"1.2.0|1.2", "1.9.0-rc2", "1.9.0-rc10", "v1.9|1.9", "1.10|1.10.0", "1.10.2", "10"},
	"month":   {"Dec 2025", "Jan 2026|January 2026", "Feb 2026"},
	"clock":   {"9:05 AM|09:05", "10:00 AM", "1:00 PM|13:00:00"},
	"cpu":     {"90m", "250m", "1500m"},
	"serial":  {"9223372036854775808", "9223372036854775809", "18446744073709551615"},
	"rate":    {"9.5 MB/s", "20 MB/s", "100 MB/s"},
	"site":    {"Zagreb", "Zürich", "alpha", "beta"},
}

// A sample is a column of a file, with the place of each row's value on its ladder.
type cellSample struct {
	name  string
	rungs [][]string
	of    []int // -1 for a missing cell
	table Table
}

func drawCells(t *testing.T, r *rand.Rand, name string, of []int) cellSample {
	s := cellSample{name: name, of: of}
	s.rungs = sliceutil.Map(ladders[name], func(rung string) []string { return strings.Split(rung, "|") })
	lines := []string{"row," + name}
	for row, rung := range of {
		cell := ""
		if rung >= 0 {
			cell = s.spell(r, rung)
		}
		lines = append(lines, fmt.Sprint(row, ",", cell))
	}
	s.table = readText(t, strings.Join(lines, "\n"))
	return s
}

func (s cellSample) spell(r *rand.Rand, rung int) string {
	return s.rungs[rung][r.IntN(len(s.rungs[rung]))]
}

func rowsOfLaw(t Table) []int {
	return sliceutil.Map(t.Rows(), func(r Record) int { return r.Int("row") })
}

func TestAllMethodsAgreeOnEqualityAndOrder(t *testing.T) {
	seeds := 3
	if testenv.Long() {
		seeds = 200
	}
	for name, ladder := range ladders {
		for seed := range uint64(seeds) {
			r := rand.New(rand.NewPCG(seed, 1))
			of := sliceutil.UpTo(len(ladder))
			for range r.IntN(12) {
				of = append(of, r.IntN(len(ladder)+1)-1)
			}
			r.Shuffle(len(of), func(i, j int) { of[i], of[j] = of[j], of[i] })
			s := drawCells(t, r, name, of)
			want := func(what string, got, want any) {
				if fmt.Sprint(got) != fmt.Sprint(want) {
					t.Fatalf("%s, seed %d: %s gives %v, want %v, in\n%v", name, seed, what, got, want, s.table.Frame())
				}
			}
			s.checkOrder(r, want)
			s.checkEquality(drawCells(t, r, name, r.Perm(len(ladder))), want)
		}
	}
}

func (s cellSample) checkOrder(r *rand.Rand, want func(what string, got, want any)) {
	all := sliceutil.UpTo(len(s.of))
	sorted := slices.Clone(all)
	slices.SortStableFunc(sorted, func(a, b int) int { return int(uint8(s.of[a])) - int(uint8(s.of[b])) })
	want("Sort", rowsOfLaw(s.table.Sort(s.name)), sorted)
	for rung := range s.rungs {
		for operator, holds := range map[string]func(int) bool{
			"": func(k int) bool { return k == rung }, "<=": func(k int) bool { return 0 <= k && k <= rung },
			">=": func(k int) bool { return k >= rung },
		} {
			value := operator + s.spell(r, rung)
			if operator == "" || s.name != "site" && !strings.Contains(strings.ToLower(value), "inf") {
				rows := sliceutil.Where(all, func(row int) bool { return holds(s.of[row]) })
				want("Where "+value, rowsOfLaw(s.table.Where(s.name, value)), rows)
			}
		}
	}
	ends := s.table.GroupBy().Summarise(frame.Min(s.name).As("least"), frame.Max(s.name).As("most")).Rows()[0]
	text := func(rung int) string { return s.table.Rows()[slices.Index(s.of, rung)].String(s.name) }
	want("Min and Max", []string{ends.String("least"), ends.String("most")}, []string{text(0), text(len(s.rungs) - 1)})

	compare := map[string]func(a, b Record) int{
		"lease_id": func(a, b Record) int { return cmp.Compare(a.Int(s.name), b.Int(s.name)) },
		"wait":     func(a, b Record) int { return cmp.Compare(a.Duration(s.name), b.Duration(s.name)) },
		"x":        func(a, b Record) int { return cmp.Compare(a.Float(s.name), b.Float(s.name)) },
		"day":      func(a, b Record) int { return a.Time(s.name).Compare(b.Time(s.name)) },
	}
	compare["rate"], compare["zoned"], compare["instant"] = compare["x"], compare["day"], compare["day"]
	records := s.table.Rows()
	for _, row := range all {
		if other := r.IntN(len(all)); compare[s.name] != nil && s.of[row] >= 0 && s.of[other] >= 0 {
			want("Record", compare[s.name](records[row], records[other]), cmp.Compare(s.of[row], s.of[other]))
		}
	}
}

func (s cellSample) checkEquality(other cellSample, want func(what string, got, want any)) {
	var counts, partners []int
	for _, rung := range sliceutil.Distinct(s.of) {
		counts = append(counts, sliceutil.Count(s.of, func(k int) bool { return k == rung }))
	}
	want("GroupBy", s.table.GroupBy(s.name).Count().Floats("count"), counts)
	for _, rung := range s.of {
		if rung >= 0 {
			partners = append(partners, slices.Index(other.of, rung))
		}
	}
	want("Join", s.table.Join(other.table, s.name).Floats("row_right"), partners)

	if len(s.rungs) <= 6 { // there are no more colours
		present := s.table.Filter(func(r Record) bool { return r.String(s.name) != "" })
		for what, f := range map[string]Figure{"a CDF": present.CDF("row"), "a plot": present.Plot("row", "row"),
			"a histogram": present.Histogram("row")} {
			_, _, description := f.By(s.name).Figure().Words()
			series := strings.Count(description, "eries “") + strings.Count(description, "For “")
			want("By in "+what+": "+description, series, len(s.rungs))
		}
	}
}
