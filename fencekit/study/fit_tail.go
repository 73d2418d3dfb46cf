package study

import (
	"bytes"
	"io"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/frame/papertable"
	"fence/fencekit/internal/durationtable"
	"fence/fencekit/nb"
	"fence/fencekit/recordings"
	"fence/internal/arith"
	"fence/internal/colname"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/usererr"
	"fence/plots"
)

// FitTail returns a figure of the tail that fit(…) gives a column of durations in a sweep:
//
//	study.Read("pauses.csv").FitTail("pause")
//
// For each length, it shows the fraction of the values that are longer: as recorded, and as fitted with a 95 % band.
// Both axes are logarithmic, and the fit continues beyond the longest value. A vertical line marks where it begins. The
// caption compares the numbers of long values that the fit expects with those that were seen. If the recorded tail
// has a shelf that runs far outside the band, then its longest values have a second cause, which the fit misses.
//
// A column with "pause" in its name is read as pause=fit(X) reads it, so pauses that overlap count once. Any other is
// read as wire=fit(X) reads it. All rows form one recording, and those without a value are left out; select a part with
// [Table.Where]. It is an error if there are fewer than 400 values, or if the longest have fewer than ten different
// lengths.
func (t Table) FitTail(column string) Figure {
	t = t.asking(column).asNumbers(column)
	c := t.numeric(column).column
	t.checkIsOneRecording(c)
	t = t.present(c.Name, nil)
	fit := newTailFit(t.asRecording(c.Name), t.column(c.Name))

	t.f = evidence.Add(nb.Must(frame.New(fit.lengthColumn(fit.values))), notesIn(fit.column)...)
	t.parameters = nil
	t.recording = nil
	f := t.CDF(c.Name).Tail().LogX().LogY()
	f.kind, f.can = "a fitted tail", hasAxes|canShowTail
	f.finish.DataName = "recorded"
	f.finish.References = []plots.Reference{{At: fit.inUnit(fit.threshold), Upright: true, Label: "fitted from here"}}
	f.layers = []layer{{"fitted tail", fit.curve().Plot(c.Name, cdfColumn)}}
	return f
}

// checkIsOneRecording fails unless a column holds durations that can be fitted together.
func (t Table) checkIsOneRecording(c frame.Column) {
	name := colname.Bare(c.Name)
	switch {
	case c.TimeUnit() == 0:
		fail(`FitTail: %s is not known to hold durations; if it does, give its unit, as in Unit(%[1]q, "ms")`, name)
	case c.Role().Kind == frame.RoleWeighted:
		fail("FitTail: %v", usererr.Weighted(c.Name))
	case c.Gaps() == c.Len():
		fail("FitTail: %s has no values", name)
	case t.isSimulated() && t.varying() != nil:
		fail("FitTail: the rows differ in %s; select one setting with Where", t.counts(t.varying()))
	}
}

// holdsPauses reports whether the name of a column says that it holds the pauses of a process.
func holdsPauses(column string) bool { return strings.Contains(strings.ToLower(column), "pause") }

// asRecording returns the values of a column that a sweep would draw from, if the table were saved. The reader of
// recordings joins pauses that overlap and repeats rows that have a count, so the cells alone would give another fit.
func (t Table) asRecording(column string) dist.Recording {
	text, heading := t.recordingText(column)
	name := "the column " + colname.Bare(column)
	if len(t.files) == 1 {
		name += " of " + filepath.Base(t.files[0])
	}
	parameter := "wire"
	if holdsPauses(column) {
		parameter = "pause"
	}
	parser := recordings.ParserFor(parameter, func(string) (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(text)), nil
	})
	d, err := parser.Parse(durationtable.FileText("table.csv", heading))
	if err != nil {
		fail("FitTail: %s is no recording: %s", name, usererr.Plain(err))
	}
	if d.Replay().IsZero() { // independent draws count adjacent pauses as one
		d = d.Merged()
	}
	r := d.Recordings()[0]
	r.Name = name
	return r
}

// recordingText returns the table as a file of durations, and the heading that a column has in it.
func (t Table) recordingText(column string) (text []byte, heading string) {
	c := t.column(column)
	perUnit := float64(c.TimeUnit()) / float64(time.Millisecond)
	heading, _ = colname.CutUnit(column)
	heading += "_ms"
	columns := []frame.Column{frame.ColumnOf(heading, c.Floats(), func(x float64) float64 { return x * perUnit })}
	if !t.isSimulated() { // they may hold times, hosts or counts
		isOther := func(other frame.Column) bool { return other.Name != column && other.Name != heading }
		columns = append(sliceutil.Where(t.columns(), isOther), columns...)
	}
	var file bytes.Buffer
	if t.recording != nil {
		file.WriteString(t.headerOfRows().String())
	}
	nb.Check(nb.Must(frame.New(columns...)).WriteCSV(&file))
	return file.Bytes(), heading
}

// A tailFit is a recording with its fitted tail.
type tailFit struct {
	column    frame.Column    // the values come from it
	values    []time.Duration // rising
	threshold time.Duration
	remarks   []string

	// These give the chance of a value above a length.
	best, lightest, heaviest func(time.Duration) float64
}

func newTailFit(r dist.Recording, column frame.Column) tailFit {
	fitted, err := nb.Must(dist.Empirical(r)).Fitted()
	if err != nil {
		fail("FitTail: %s", usererr.Plain(err))
	}
	return tailFit{
		column:    column,
		values:    slices.Sorted(slices.Values(r.Durations)),
		threshold: fitted.Sources()[0].FittedAbove(),
		remarks:   fitted.Remarks(),
		best:      fitted.Tail(),
		lightest:  fitted.Lightest().Tail(),
		heaviest:  fitted.Heaviest(0).Tail(),
	}
}

func (fit tailFit) longest() time.Duration { return fit.values[len(fit.values)-1] }

func (fit tailFit) inUnit(d time.Duration) float64 {
	return float64(d) / float64(fit.column.TimeUnit())
}

// lengthColumn returns some lengths as a column with the name, the unit and the label of the recorded one.
func (fit tailFit) lengthColumn(lengths []time.Duration) frame.Column {
	c := frame.ColumnOf(fit.column.Name, lengths, fit.inUnit)
	return c.WithMeta(frame.Meta{Unit: fit.column.Unit()}).WithLabel(fit.column.Label())
}

// lengthBetween returns the length at a share of the way from one to another, on a logarithmic axis.
func lengthBetween(from, to time.Duration, share float64) time.Duration {
	from = max(from, 1)
	return time.Duration(math.Round(float64(from) * dist.Exp(float64(share*dist.Log(float64(to)/float64(from))))))
}

// end returns the length at which the curve ends. Draws may be cut off at ten times the longest value. A light tail
// ends sooner, since it would stretch the y axis over decades without any data.
func (fit tailFit) end() time.Duration {
	const mostTimesLongest, mostTimesRarer = 9.9, 1000
	floor := min(1/float64(len(fit.values)), fit.best(fit.longest())) / mostTimesRarer
	reached := fit.longest()
	beyond := time.Duration(min(mostTimesLongest*float64(reached), math.MaxInt64/2))
	for beyond-reached > 1+reached/1000 {
		middle := reached + (beyond-reached)/2
		if fit.best(middle) > floor {
			reached = middle
		} else {
			beyond = middle
		}
	}
	return reached
}

// curve returns a table of the fitted tail and its band. Its caption compares the fit with the recording.
func (fit tailFit) curve() Table {
	const steps = 80 // so many points get no markers
	lengths := make([]time.Duration, steps+1)
	end := fit.end()
	for i := range lengths {
		lengths[i] = lengthBetween(fit.threshold, end, float64(i)/steps)
	}
	lengths = slices.Compact(lengths)

	estimate := frame.Role{Kind: frame.RoleEstimate, Level: 0.95}
	limit := estimate
	limit.Limit = true
	// The three tails meet at the threshold, where rounding may change their order.
	low := func(x time.Duration) float64 { return min(fit.lightest(x), fit.best(x)) }
	high := func(x time.Duration) float64 { return max(fit.heaviest(x), fit.best(x)) }
	t := From(nb.Must(frame.New(
		fit.lengthColumn(lengths),
		frame.ColumnOf(cdfColumn, lengths, fit.best).WithRole(estimate),
		frame.ColumnOf(cdfColumn+"_low", lengths, low).WithRole(limit),
		frame.ColumnOf(cdfColumn+"_high", lengths, high).WithRole(limit))))
	for _, sentence := range slices.Concat(fit.comparison(), fit.remarks, []string{evidence.AssumedFit}) {
		t = t.noting(sentence)
	}
	return t
}

// countAbove returns the number of recorded values that exceed a length.
func (fit tailFit) countAbove(length time.Duration) int {
	first, _ := slices.BinarySearch(fit.values, length+1)
	return len(fit.values) - first
}

// comparedLengths returns up to three round lengths that span the recorded tail. The last is just below its end.
func (fit tailFit) comparedLengths() (lengths []time.Duration) {
	const count, mostDigits = 3, 6
	previous := fit.threshold
	for i := 1; i <= count; i++ {
		exact := float64(lengthBetween(fit.threshold, fit.longest()-1, float64(i)/count))
		for digits := 1; digits <= mostDigits; digits++ {
			rounded := time.Duration(-arith.RoundUp(-exact, digits))
			if rounded > previous+(time.Duration(exact)-previous)/2 {
				lengths = append(lengths, rounded)
				previous = rounded
				break
			}
		}
	}
	return lengths
}

// comparison returns the sentences that compare the expected numbers of long values with those that were seen.
func (fit tailFit) comparison() []string {
	noun := "value"
	if holdsPauses(fit.column.Name) {
		noun = "pause"
	}
	var expected, seen []string
	for _, length := range fit.comparedLengths() {
		count := float64(len(fit.values)) * fit.best(length)
		expected = append(expected, ratetext.Number(count)+" above "+papertable.Duration(length))
		seen = append(seen, frame.Grouped(int64(fit.countAbove(length))))
	}
	threshold := time.Duration(arith.Round(float64(fit.threshold), 3))
	replaced := frame.Counted(fit.countAbove(fit.threshold), noun)
	return []string{
		"the fit replaces the " + replaced + " above " + papertable.Duration(threshold),
		"it expects " + textutil.Join(expected, "and") + ", and the recording has " + textutil.Join(seen, "and"),
	}
}
