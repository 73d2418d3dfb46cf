package screens

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
	"fence/report/views"
)

// costTable reads the costs of a family's algorithms.
type costTable struct {
	table
	family  *protocol.Family
	words   costWords
	asked   string           // the measure of the family's question
	measure protocol.Measure // the one shown; another than asked if that is missing, or the same in all rows
	tie     string           // a sentence, if the asked measure is the same in all rows
	knobs   []string         // the columns of the knobs that vary
	largest []int            // a row for each algorithm and setting of the knobs, with the most processes; lowest first
}

// Costs says what the algorithms of a family cost by the measure of a question, and what they promise. It has a column
// for each number of processes. With a baseline, it shows the differences instead. If chosen names a measure, that
// replaces the question's.
func Costs(family *protocol.Family, q protocol.Question, f frame.Frame, options protocol.CostOptions,
	chosen string) *document.Brief {
	t := costTableOf(family, q, f, chosen)
	runs := frame.Counted(options.Runs, "run")
	if options.Seed > 1 {
		runs += fmt.Sprintf(" from seed %d", options.Seed)
	}
	if load := family.SharedLoad(t.Plain("algorithm", 0), options.Settings); load != "" {
		runs += "; " + load
	}
	b := &document.Brief{Ran: "Means of " + runs + "; " + trace.Program,
		More: "--all shows the 95 % intervals, and the other measures."}
	b.Answer, b.Detail = t.answer()
	lowest, highest := t.largest[0], t.largest[max(0, sliceutil.Count(t.largest, t.isMeasured)-1)]
	if len(t.knobs) > 0 { // a ranking by noisy means would shuffle the values of a sweep
		slices.Sort(t.largest)
	}
	listing := t.labels(t.largest)
	listing.Keep = []int{slices.Index(t.largest, lowest), slices.Index(t.largest, highest)}
	var notes document.Prose
	switch {
	case options.Versus != "":
		listing, b.Answer, b.Detail = t.compareWithBaseline()
		notes = document.Glossary(t.meaning())
	case t.measure.Needs != "":
		notes = t.addLeadMeasures(listing)
	default:
		notes = t.addCosts(listing, options.Settings[0])
		notes = append(notes, t.addPromises(listing)...)
	}
	b.Detail = strings.TrimSpace(b.Detail + " " + t.sampleSize())
	b.Body = []document.Block{listing, notes}
	return b
}

func costTableOf(family *protocol.Family, q protocol.Question, f frame.Frame, chosen string) costTable {
	t := costTable{table: table{View: views.Of(f)}, family: family, words: costWordsByFamily[family.Name],
		asked: q.Measure}
	if q.Measure != family.Question.Measure {
		t.words = leadWords
	}
	t.knobs = slices.DeleteFunc(views.SettingsOf(family, f)[1:], func(name string) bool { return name == "n" })
	t.largest = t.RowsWhere("n", int(slices.Max(t.Numbers("n"))))
	measures := views.MeasuresIn(family, f)
	asked := sliceutil.Where(measures, func(m protocol.Measure) bool { return m.Name == q.Measure })
	measures = append(asked, measures...)
	if i := slices.IndexFunc(measures, func(m protocol.Measure) bool { return m.Name == chosen }); i >= 0 {
		measures = measures[i : i+1]
	}
	values := func(m protocol.Measure) []string {
		known := sliceutil.Where(t.largest, func(i int) bool { return !math.IsNaN(t.Number(m.Name, i)) })
		return sliceutil.Distinct(sliceutil.Map(known, func(i int) string { return t.Plain(m.Name, i) }))
	}
	t.measure = measures[max(0, slices.IndexFunc(measures, func(m protocol.Measure) bool { return values(m) != nil }))]
	differs := slices.IndexFunc(measures, func(m protocol.Measure) bool { return len(values(m)) > 1 })
	if same := values(t.measure); len(same) == 1 && differs >= 0 && t.measure.Needs == "" {
		t.tie = t.statement(same[0])
		t.measure = measures[differs]
	}
	slices.SortStableFunc(t.largest, func(i, j int) int {
		return cmp.Compare(-t.Number(t.measure.Name, j), -t.Number(t.measure.Name, i)) // NaN comes last
	})
	return t
}

func (t costTable) name() string { return t.Label(t.measure.Name) }

func (t costTable) meaning() string {
	return sentence("measured: %s.", views.MeasureLabel(t.family.Name, t.measure))
}

func (t costTable) isMeasured(row int) bool { return !math.IsNaN(t.Number(t.measure.Name, row)) }

// unpromisedRules returns the rules that a row's algorithm breaks or waives, except one that does not apply to it.
func (t costTable) unpromisedRules(row int) []string {
	a, err := t.family.Algorithm(t.Plain("algorithm", row))
	if err != nil {
		return nil
	}
	return slices.Concat(a.Breaks, sliceutil.Where(a.Waives, t.words.isGeneral))
}

// differInOnePromise reports whether the only rule that any algorithm lacks is the one that the words describe.
func (t costTable) differInOnePromise() bool {
	lacking := sliceutil.Distinct(slices.Concat(sliceutil.Map(t.largest, t.unpromisedRules)...))
	return slices.Equal(lacking, []string{t.words.promiseRule})
}

func (t costTable) algorithms(rows []int) []string {
	return sliceutil.Distinct(sliceutil.Map(rows, func(i int) string { return t.Plain("algorithm", i) }))
}

// statement says that the measure has some value or range with the most processes.
func (t costTable) statement(value string) string {
	with := "With " + textutil.Count(int(t.Number("n", t.largest[0])), "process")
	if t.measure.Name == t.asked && t.words.answer != "" {
		return with + ", " + fmt.Sprintf(t.words.answer, value) + "."
	}
	return fmt.Sprintf("%s, the mean of %q is %s.", with, t.name(), value)
}

func (t costTable) answer() (answer, detail string) {
	known := sliceutil.Where(t.largest, t.isMeasured)
	if known == nil {
		return "With " + textutil.Count(int(t.Number("n", t.largest[0])), "process") + ", no run has a cost.", ""
	}
	if t.NoneSeen(t.measure.Name, known[len(known)-1]) != "" {
		processes := textutil.Count(int(t.Number("n", known[0])), "process")
		return sentence("with %s, no run had an event for %q.", processes, t.name()), ""
	}
	least, most := t.Plain(t.measure.Name, known[0]), t.Plain(t.measure.Name, known[len(known)-1])
	span := strings.Join(sliceutil.Distinct([]string{least, most}), " to ")
	if t.tie != "" {
		return t.tie, sentence("the rows differ in %q, from %s.", t.name(), span)
	}
	sound := sliceutil.Where(t.largest, func(i int) bool { return len(t.unpromisedRules(i)) == 0 })
	names := t.algorithms(sound)
	if len(sound) == len(t.largest) || len(names) == 0 || len(names) > 3 {
		return t.statement(span), ""
	}
	if len(names) == len(sound) {
		for k, i := range sound {
			if t.isMeasured(i) {
				names[k] += " (" + strings.TrimSpace(t.Plain(t.measure.Name, i)+" "+t.unit()) + ")"
			}
		}
	}
	promise := conjugate("guarantee", len(names) > 1) + " every rule"
	if t.differInOnePromise() {
		promise = "is " + t.words.promise
		if len(names) > 1 {
			promise = "are " + t.words.promise
		}
	}
	return t.statement(span), "Only " + textutil.Join(names, "and") + " " + promise + "."
}

// unit returns the unit of the measure that is shown, or "" if the words have none.
func (t costTable) unit() string {
	if t.measure.Name != t.asked {
		return ""
	}
	return t.words.unit
}

// sampleSize says how many events the measure is the mean of, or returns "" if it is a mean of runs.
func (t costTable) sampleSize() string {
	measured := sliceutil.Where(t.largest, t.isMeasured)
	if t.measure.Over == "" || measured == nil {
		return ""
	}
	counts := sliceutil.Map(measured, func(i int) int64 { return int64(t.Number(t.measure.Over, i)) })
	events := frame.Counted(slices.Min(counts), strings.TrimSuffix(t.measure.Over, "s"))
	if len(counts) == 1 {
		return "This is based on " + events + "."
	}
	return "Each mean is based on at least " + events + "."
}

// exactLabel returns a label without rounding it.
func (t costTable) exactLabel(column string, row int) string {
	return frame.Must(t.Column(column)).Text(row)
}
