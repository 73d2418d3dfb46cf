package views

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/colname"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// This file has the sentences that answer the question of a table of rare sampling.

// A RareAnswer is the answer of a table of rare sampling.
type RareAnswer struct {
	Sentences []string // about the worst kind of damage; the first is the answer
	others    []string // about the other kinds
	Row       int      // the row that the text is mostly about
	// Harms holds the kinds of harm that the parameters allow. The first is the worst in that row.
	Harms []lease.Counter
}

// Text returns all sentences of the answer.
func (a RareAnswer) Text() string {
	return strings.Join(slices.Concat(a.Sentences, a.others), " ")
}

// answer returns the answer that consists of some sentences about a row. It skips empty ones.
func (v harmView) answer(sentences []string, row int) RareAnswer {
	worst, _ := v.worstHarm(row)
	sentences = append(sentences, v.describeUnreached(), v.askForPace())
	sentences = slices.DeleteFunc(sentences, func(s string) bool { return s == "" })
	return RareAnswer{Sentences: sliceutil.Map(sentences, textutil.Capitalize), Row: row,
		Harms: sliceutil.Distinct(append([]lease.Counter{worst}, v.harms...))}
}

// askForPace returns the sentence that says how to get rates per year, or "" if the answer has them.
func (v harmView) askForPace() string {
	if evidence.HasPace(v.Frame) {
		return ""
	}
	return "For a rate per year, give the think time between a client's turns at the lock."
}

// phrase returns the name that a row's posture has in a sentence.
func (v harmView) phrase(row int) string { return lease.PostureNamed(v.Plain("posture", row)).Phrase() }

// whyImpossible returns the reason why the model rules harm out, for rows that have the same number of clients.
func (v harmView) whyImpossible() string {
	if len(v.params) > 0 && v.params[0].Clients == 1 {
		return "there is only one client"
	}
	return "the longest faults fit into the lease"
}

// describeByPosture says how often a kind of damage happens with each posture, the most frequent first. Postures with
// the same rate share a sentence.
func (v harmView) describeByPosture(k lease.Counter) (sentences []string) {
	rows := v.RowsWhere()
	slices.SortStableFunc(rows, func(i, j int) int { return compareHarm(v.rate(k, j), v.rate(k, i)) })
	happens, noun := v.words(k).happens, v.words(k).noun
	for len(rows) > 0 {
		r := v.rate(k, rows[0])
		same := func(i int) bool { return v.rate(k, i).Basis == r.Basis && v.rate(k, i).Often() == r.Often() }
		names := sliceutil.Map(sliceutil.Where(rows, same), v.phrase)
		with := "With " + textutil.Join(names, "or") + ", "
		switch {
		case r.IsPrevented() && len(names) == 1:
			sentences = append(sentences, names[0]+" prevents "+noun+".")
		case r.IsPrevented():
			sentences = append(sentences, textutil.Join(names, "and")+" prevent "+noun+".")
		case r.IsBeyondRecording():
			sentences = append(sentences, with+happens+" "+r.Often()+".", v.harmlessSentence())
		case r.IsImpossible():
			sentences = append(sentences, with+"the model rules out "+noun+".",
				"The reason is that "+v.whyImpossible()+".")
		default:
			sentences = append(sentences, with+happens+" "+r.Often()+".")
		}
		rows = slices.DeleteFunc(rows, same)
		happens, noun = "this happens", "it"
	}
	return sliceutil.Map(sentences, textutil.Capitalize)
}

const trySmallerMargin = "Try a smaller margin or a longer lease."

// RareCompareAnswer says how often each posture lets each kind of damage through, the worst kind first.
func RareCompareAnswer(f frame.Frame, params ...*lease.Params) RareAnswer {
	v := harmsOf(f, params...)
	harms := v.sortHarms()
	row := findMostDamaged(v.RowsWhere(), func(i int) fencekit.RareRate { return v.rate(harms[0], i) })
	sentences := v.describeByPosture(harms[0])
	if v.rate(harms[0], row).IsFirm() {
		sentences = append(sentences, v.onlyRecordedSentence())
	}
	if aborting := sliceutil.Where(v.RowsWhere(), v.abortsAll); len(aborting) > 0 {
		sentences = slices.Insert(sentences, 0, "The expiry check aborts "+v.everyWrite(aborting...)+".",
			trySmallerMargin)
	}
	answer := v.answer(sentences, row)
	answer.others = slices.Concat(sliceutil.Map(harms[1:], v.describeByPosture)...)
	return answer
}

// countRows says in how many rows the damage may be more frequent than once a year. It also returns the rows in which
// damage can happen. Rows that send nothing do no damage, and are counted apart.
func (v harmView) countRows() (sentences []string, measured []int) {
	aborting := sliceutil.Where(v.RowsWhere(), v.abortsAll)
	aborts := v.everyWrite(aborting...) + " is aborted in "
	if len(aborting) == v.Rows() {
		return []string{aborts + "every row.", trySmallerMargin}, nil
	}
	sending := slices.DeleteFunc(v.RowsWhere(), v.abortsAll)
	count := func(rows []int, is func(fencekit.RareRate) bool) int {
		return sliceutil.Count(rows, func(i int) bool { return is(v.worstRate(i)) })
	}
	measured = sliceutil.Where(sending, func(i int) bool {
		return !v.worstRate(i).IsPrevented() && !v.worstRate(i).IsImpossible()
	})
	rare, unrecorded := count(measured, isRarerThanYearly), count(sending, fencekit.RareRate.IsBeyondRecording)
	unreached := count(measured, fencekit.RareRate.IsUnreached)
	undecided := "may happen more than once a year"
	if !evidence.HasPace(v.Frame) {
		undecided = "can happen"
	}
	subject, total := "damage", fmt.Sprintf(" of %s.", frame.Counted(v.Rows(), "row"))
	for _, part := range []struct {
		rows    int
		verdict string
	}{
		{len(measured) - rare - unreached, undecided}, {unreached, "cannot be estimated"},
		{rare, "is rarer than once a year"},
		{unrecorded, "needs a fault longer than any recorded"},
		{count(sending, fencekit.RareRate.IsImpossible) - unrecorded, "is " + evidence.Impossible},
		{count(sending, fencekit.RareRate.IsPrevented), "is prevented"},
	} {
		if part.rows > 0 {
			sentences = append(sentences, fmt.Sprintf("%s %s in %d%s", subject, part.verdict, part.rows, total))
			subject, total = "it", "."
		}
	}
	if aborting != nil {
		sentences = append(sentences, aborts+frame.Counted(len(aborting), "other row")+".")
	}
	return sentences, measured
}

// RareGridAnswer says where harm is most frequent, and in how many rows every kind of it is rarer than once a year.
// axes names the columns of the parameters.
func RareGridAnswer(f frame.Frame, axes []string, params ...*lease.Params) RareAnswer {
	v := harmsOf(f, params...)
	sentences, measured := v.countRows()
	if len(measured) == 0 {
		return v.answer(sentences, 0)
	}
	worst := findMostDamaged(measured, v.worstRate)
	where := sliceutil.Map(axes, func(axis string) string {
		return colname.InLease(axis) + " " + ParameterText(f, axis, worst)
	})
	k, rate := v.worstHarm(worst)
	return v.answer(append(sentences,
		"The worst row has "+textutil.Join(append([]string{v.phrase(worst)}, where...), "and")+".",
		"There, "+v.words(k).happens+" "+rate.Often()+"."), worst)
}

// ParameterText returns the cell of a parameter's column as a flag takes it.
func ParameterText(f frame.Frame, column string, row int) string {
	if ms, err := frame.Cell[float64](f, column, row); err == nil && strings.HasSuffix(column, "_ms") {
		return time.Duration(ms*1e6 + 0.5).String()
	}
	return frame.Must(f.Column(column)).Text(row)
}

// RareMethod says how the rates of a table were measured.
func RareMethod(f frame.Frame) string {
	trials := Of(f).ints["trials"]
	runs := frame.Counted(slices.Max(trials), "trial")
	if slices.Min(trials) < slices.Max(trials) {
		runs = "up to " + runs
	}
	advice := ""
	if slices.Min(trials) < 2 {
		advice = "One trial gives no rate; leave out --trials to run as many as it takes. "
	}
	return advice + "The rates are for one lock. " +
		"The simulation added extra faults, so that rare damage shows up in " + runs + ". " +
		"The rates are corrected for this."
}

// RareTrialsAnswer says how to read the single trials of rare sampling.
const RareTrialsAnswer = "Multiply each count by its weight before you add them up, " +
	"as fence compare --sampling rare does."
