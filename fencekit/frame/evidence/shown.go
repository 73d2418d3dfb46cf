package evidence

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// CaveatsOfShown returns the caveats that concern the named columns or the parameters of a result. It ignores unknown
// names.
func CaveatsOfShown(f frame.Frame, shown []string) []Caveat {
	columns := sliceutil.Where(Columns(f), func(c frame.Column) bool {
		return isParameter(c) || slices.Contains(shown, c.Name)
	})
	part := frame.Must(frame.New(columns...))
	return slices.Concat(warnOfScaledWork(part), Caveats(part), warnOfBounds(f, columns), warnOfViolations(part))
}

func isParameter(c frame.Column) bool { return c.Role().Kind == frame.RoleParameter }

// warnOfScaledWork returns a caveat if the frame has several leases with the default work of version 0.10.0 or earlier.
// A longer lease then seems safer than it is.
func warnOfScaledWork(f frame.Frame) []Caveat {
	if len(FindNotes(f, ScaledWork)) < 2 {
		return nil
	}
	return []Caveat{{Kind: ScaledWork,
		Fact:   "the default work grows with the lease, so the leases are not compared on equal work",
		Remedy: "to compare leases, set work to a time, such as uniform(390ms,2850ms)"}}
}

// warnOfViolations returns a caveat about the algorithms that broke a promised rule, since an algorithm can look cheap
// by being wrong. Algorithms promise different rules, so rows share a clause only if their algorithms broke the same
// first rule with the same protection.
func warnOfViolations(f frame.Frame) []Caveat {
	if FindNotes(f, Violated) == nil {
		return nil
	}
	algorithm, err := f.Column("algorithm")
	if err != nil {
		algorithm = frame.Strings("algorithm", make([]string, f.Rows()))
	}
	notes, rules := listViolationsByRow(f), map[string][]frame.Note{}
	rows := sliceutil.Where(sliceutil.UpTo(f.Rows()), func(row int) bool { return notesViolation(notes[row]) })
	protection := func(row int) string { return cmp.Or(Texts(notes[row], Unprotected)...) }
	design := func(row int) string { return algorithm.Text(row) + protection(row) }
	for _, row := range rows {
		rules[design(row)] = sliceutil.Distinct(append(rules[design(row)], OfKind(notes[row], Rule)...))
	}
	clauseOf := func(row int) string { return cmp.Or(quoteRules(rules[design(row)])...) + protection(row) }
	var clauses []string
	for _, clause := range sliceutil.Distinct(sliceutil.Map(rows, clauseOf)) {
		isOwn := func(row int) bool { return notesViolation(notes[row]) && clauseOf(row) == clause }
		own := frame.Must(f.Take(sliceutil.Where(rows, isOwn)...))
		clauses = append(clauses, InRows(f, describeViolations(own), isOwn))
	}
	ofRules := sliceutil.Where(f.Notes(), func(n frame.Note) bool { return n.Value > 0 })
	clauses = append(clauses, Texts(ofRules, Definition)...)
	clauses = append(clauses, InAllRows(frame.Must(f.Take(rows...)), Unprotected)...)
	caveat := Caveat{Kind: Violated, Fact: strings.Join(clauses, "; ")}
	if broken := quoteRules(f.Notes()); len(broken) > mostRules {
		caveat.Remedy = "the violated rules are " + textutil.Join(broken, "and")
	}
	return []Caveat{caveat}
}

// mostRules is the number of rules that a caption names. The remedy lists more.
const mostRules = 2

func notesViolation(notes []frame.Note) bool { return OfKind(notes, Violated) != nil }

// listViolationsByRow returns the notes on violations in each row.
func listViolationsByRow(f frame.Frame) [][]frame.Note {
	kinds := []string{Violated, Rule, Unprotected}
	columns := Columns(f.WithoutNotes(func(n frame.Note) bool { return !slices.Contains(kinds, n.Kind) }))
	return sliceutil.Map(sliceutil.UpTo(f.Rows()), func(row int) (notes []frame.Note) {
		for _, c := range columns {
			notes = append(notes, c.Notes(row)...)
		}
		return sliceutil.Distinct(notes)
	})
}

// quoteRules returns the labels of the rules that some notes name.
func quoteRules(notes []frame.Note) []string {
	notes = slices.SortedStableFunc(slices.Values(notes), byValue)
	return sliceutil.Map(Texts(notes, Rule), func(rule string) string {
		return "“" + label.Rule(rule) + "”"
	})
}

func byValue(a, b frame.Note) int { return cmp.Compare(a.Value, b.Value) }

// describeViolations says which rules the rows of a frame broke, and how often.
func describeViolations(f frame.Frame) string {
	notes, runs := f.Notes(), "some runs"
	if worst := slices.MaxFunc(OfKind(notes, Violated), byValue); worst.Value > 0 {
		runs = fmt.Sprintf("up to %.3g %% of runs", worst.Value)
	} else if RowNoun(f) == "runs" {
		runs = textutil.Count(f.Rows(), "run")
	}
	rules := quoteRules(notes)
	if len(rules) == 0 {
		return runs + " violated a guaranteed rule"
	}
	if len(rules) > mostRules {
		rules = []string{rules[0], "another"}
	}
	return runs + " violated the rule " + textutil.Join(rules, "or")
}

// warnOfBounds returns a caveat about the columns whose true values may lie outside their intervals, for each reason.
func warnOfBounds(f frame.Frame, columns []frame.Column) []Caveat {
	if FindNotes(f, Low, High) == nil {
		return nil
	}
	var reasons []string
	labels := map[string][]string{} // by reason
	for _, c := range columns {
		lowName, highName := LimitNames(c)
		low, errLow := f.Column(lowName)
		high, errHigh := f.Column(highName)
		if errLow != nil || errHigh != nil {
			low, high = c, c
		}
		lows, highs := low.Floats(), high.Floats()
		for row := range c.Len() {
			from, to := lows[row], highs[row]
			widerFrom, widerTo, why := Widen(from, to, c.Notes(row))
			if !c.Role().Limit && !math.IsNaN(to) && (widerFrom < from || widerTo > to) {
				reasons = append(reasons, why[0])
				labels[why[0]] = append(labels[why[0]], c.Heading().Words)
			}
		}
	}
	return sliceutil.Map(sliceutil.Distinct(reasons), func(reason string) Caveat {
		names := textutil.Few(sliceutil.Distinct(labels[reason]), 2, "and")
		return Caveat{Kind: High,
			Fact: "the true " + names + " may be far from the values shown, because " + reason}
	})
}
