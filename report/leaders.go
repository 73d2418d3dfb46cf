package report

import (
	"bufio"
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/leaders"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/internal/usererr"
	"fence/plots"
	"fence/report/document"
)

// Leaders reports the story that [leaders.Tell] gave for some files: the gravest change of leader with its cause, its
// lines and its remedy, then who led when. HTML is the post-mortem, with the picture. A report's Case is a change.
func Leaders(name string, s *leaders.Story) *Report {
	t := election{s, telling{s.Audit, s.Audit.Log(), math.MaxInt}}
	compose := func(r *Report, format string) (*document.Document, error) {
		if r.Case < 0 || r.Case > len(s.Changes) {
			return nil, usererr.Op("report").Errorf("case = %d: the logs have %s; "+
				"give the number of one, or 0 for the worst",
				r.Case, textutil.Count(len(s.Changes), "change"))
		}
		from := s.Day(0)
		if from != "" {
			from = " from " + from
		}
		if s.Zone != "" {
			from += ", times in " + s.Zone
		}
		source := fmt.Sprintf("%s: %s%s; %s", name, textutil.Count(len(s.Hosts), "host"), from, trace.Program)
		switch {
		case format == "html":
			parts, err := t.postMortem(r.Case)
			return &document.Document{Title: r.Title, Command: r.Command,
				Parts: append(parts, document.Caption{Text: source})}, err
		case format == "txt" && !r.All:
			return t.briefly(source, r.Command), nil
		}
		top := withAnswer([]document.Part{document.Section(source), document.Caption{Command: r.Command}},
			t.withDigest(t.opening()), format == "txt")
		return document.Of(append(top, t.everything(t.incidentsFirst(), math.MaxInt)...)...), nil
	}
	return &Report{Title: "Who led: " + name, compose: compose, json: t.writeJSON}
}

// election is the story of some leaders, and the audit that goes with it.
type election struct {
	*leaders.Story
	audited telling
}

// briefly tells the gravest change, and the terms around it. If that does not fit on a screen, it leaves out the terms,
// then the other changes, and then assumptions and notes.
func (t election) briefly(source, command string) *document.Document {
	const mostTerms = 6
	worst := t.Worst(briefCases)
	parts, needsTerms := []document.Part{t.opening()}, t.termsAreSound()
	var others, doubts document.Lines
	isTold := len(worst) > 0 && (worst[0].Headline == t.Answer || worst[0].Remedy != nil)
	if isTold {
		parts = t.change(worst[0], shortQuote)
		needsTerms = needsTerms && len(t.Hosts) > 1 // the changes of a single host say it all
		if worst[0].Headline == t.Answer {
			doubts = t.doubts()
		} else if len(t.Doubts) > 0 {
			parts = slices.Insert(parts, 0, document.Part(t.opening()))
		}
		others = t.otherTroubles(worst)
	}
	parts[0] = t.withDigest(parts[0].(document.Lines))
	var terms []document.Part
	if needsTerms {
		terms = t.terms(mostTerms, worst)
	}
	limits := t.limits()
	compose := func(others document.Lines, terms []document.Part, more string) *document.Document {
		end := []document.Part{t.verdict(), slices.Concat(limits, document.Lines{source + more, command})}
		end = append(end, t.advise(t.Story.Digest.Closing)...)
		if doubts == nil {
			return document.Of(slices.Concat(parts, []document.Part{others}, terms, end)...)
		}
		// The changes that the logs show come before the question that they leave open.
		first := slices.Concat(parts[0].(document.Lines), others, doubts)
		return document.Of(slices.Concat([]document.Part{first}, parts[1:], terms, end)...)
	}
	more := ""
	if len(t.Changes) > 1 {
		more = "; --all shows every change"
	}
	if whole := compose(others, terms, more); !isTold || fitsScreen(whole) {
		return whole
	}
	shorter := compose(others, nil, "; --all shows more")
	if fitsScreen(shorter) {
		return shorter
	}
	if len(others) > 0 {
		count := fmt.Sprintf("This is the worst of %d changes; --all shows every one.", len(t.Changes))
		if shorter = compose(document.Lines{count}, nil, ""); fitsScreen(shorter) {
			return shorter
		}
	}
	more = "; --all shows more"
	if len(others) > 0 {
		more = fmt.Sprintf("; --all shows all %d changes", len(t.Changes))
	}
	for len(limits) > 0 && !fitsScreen(compose(nil, nil, more)) {
		limits = withoutLeastLimit(limits)
	}
	return compose(nil, nil, more)
}

const oneCluster = "Fence assumed that the hosts belong to one cluster. If they do not, audit each cluster separately."

// withoutLeastLimit removes the limit that matters least: the number of lines that were used, then the reminder of
// clusters, and then the last one.
func withoutLeastLimit(limits document.Lines) document.Lines {
	for _, words := range []string{audit.OthersSkipped, oneCluster} {
		if i := slices.IndexFunc(limits, func(limit string) bool { return strings.Contains(limit, words) }); i >= 0 {
			return slices.Delete(limits, i, i+1)
		}
	}
	return limits[:len(limits)-1]
}

// fitsScreen reports whether a text has at most 30 lines at the usual width.
func fitsScreen(d *document.Document) bool {
	var text strings.Builder
	return d.Write(&text, "txt", document.Screen{Terminal: true}) != nil || strings.Count(text.String(), "\n") <= 30
}

// otherTroubles has a line for each of the gravest changes but the first.
func (t election) otherTroubles(worst []*leaders.Change) document.Lines {
	// The head of an incident names its other leases, so only their overlaps are listed.
	isTrouble := func(c *leaders.Change) bool {
		return c != worst[0] && hasRemedy(c) && (c.PartOf == 0 || c.Between == leaders.Overlap)
	}
	others := sliceutil.Map(sliceutil.Where(worst[1:], isTrouble), func(c *leaders.Change) string {
		return fmt.Sprintf("Change %d of %d: %s Cause: %s.", c.Number, len(t.Changes), c.Headline, c.Cause)
	})
	if more := sliceutil.Count(t.Changes, isTrouble) - len(others); more > 0 {
		others = append(others, "And "+andMore(more, "incident"))
	}
	return others
}

// withDigest makes some lines begin with the answer of the screen.
func (t election) withDigest(lines document.Lines) document.Lines {
	return openWith(&t.Story.Digest, lines)
}

// opening is the answer and the doubts.
func (t election) opening() document.Lines { return append(document.Lines{t.Answer}, t.doubts()...) }

// doubts names the first few doubts. The answer has the first, unless it is the headline of a change.
func (t election) doubts() (lines document.Lines) {
	const most = 3
	worst := t.Worst(1)
	for i, d := range t.Doubts[:min(len(t.Doubts), most)] {
		if i > 0 {
			lines = append(lines, "Also, "+d.Reason+". "+d.Remedy)
		} else if len(worst) > 0 && worst[0].Headline == t.Answer {
			lines = append(lines, "It is not known whether two hosts led at once: "+d.Reason+". "+d.Remedy)
		}
	}
	return lines
}

// termsAreSound reports whether the terms can be shown side by side: they have the right hosts and comparable times.
func (t election) termsAreSound() bool {
	isHidden := func(c *leaders.Change) bool {
		return c.Between == leaders.Unsure && c.Cause == leaders.Unknown && !hasRemedy(c)
	}
	confuses := func(d leaders.Doubt) bool { return d.Check == "identity" || d.Check == "clocks" }
	return !slices.ContainsFunc(t.Changes, isHidden) && !slices.ContainsFunc(t.Doubts, confuses)
}

// shortQuote drops the name of a line's logger. It cuts addresses first, since the reason stands at the end.
func shortQuote(said string) string {
	if logger, message, _ := strings.Cut(said, " "); strings.Count(logger, ".") > 1 && strings.HasSuffix(logger, ":") {
		said = message
	}
	words := sliceutil.Map(strings.Fields(said), func(word string) string { return display.Cut(word, 40) })
	return display.Cut(strings.Join(words, " "), 200)
}

func hasRemedy(c *leaders.Change) bool { return c.Remedy != nil }

// incidentsFirst returns all changes: those that went wrong, the gravest first, and then the others in order of time.
func (t election) incidentsFirst() []*leaders.Change {
	isIncident := func(c *leaders.Change) bool { return c.Between == leaders.Overlap || hasRemedy(c) }
	incidents := sliceutil.Where(t.Worst(len(t.Changes)), isIncident)
	return append(incidents, slices.DeleteFunc(slices.Clone(t.Changes), isIncident)...)
}

// postMortem is the story below its picture, with the gravest changes.
func (t election) postMortem(number int) ([]document.Part, error) {
	const mostChanges, mostRows = 10, 50
	f, err := plots.Leaders(t.Story, number)
	if err != nil {
		return nil, err
	}
	lead := t.Story.Digest.Answer
	f.Title = "" // as text it wraps and can be copied
	f.Caption = "Each host has a lane, and each dot is a line of its log."
	changes := t.Worst(mostChanges)
	if number > 0 {
		lead = t.Changes[number-1].Headline
		changes = sliceutil.Distinct(slices.Insert(changes, 0, t.Changes[number-1]))
	}
	parts := []document.Part{document.Heading(lead), document.Figure{Figure: f}}
	if len(t.Doubts) > 0 {
		parts = slices.Insert(parts, 1, document.Part(t.opening()))
	}
	return append(parts, t.everything(changes, mostRows)...), nil
}

// everything tells some changes whole, and lists the terms.
func (t election) everything(changes []*leaders.Change, mostRows int) (parts []document.Part) {
	for i, c := range changes {
		parts = append(parts, document.Fold{Title: fmt.Sprintf("Change %d of %d, at %s: %s", c.Number, len(t.Changes),
			t.When(c.At), c.Cause),
			Open: i == 0, Parts: t.change(c, strings.TrimSpace)})
	}
	if more := len(t.Changes) - len(changes); more > 0 {
		parts = append(parts, document.Notes{"And " + andMore(more, "change")})
	}
	if len(t.Terms) > 0 {
		parts = append(append(parts, document.Heading("Who led when")), t.terms(mostRows, changes)...)
	}
	parts = append(parts, document.Heading("Verdict and limits"), t.verdict(), t.limits())
	return append(parts, t.advise(t.Story.Digest.Closing)...)
}

// change tells what happened and why, by the lines that show it.
func (t election) change(c *leaders.Change, quote func(string) string) []document.Part {
	lines := rowsOf(slices.Values(c.Evidence), math.MaxInt, "line|at|host|said", nil, func(seq int) []string {
		e := t.audited.log.Events[seq]
		said := cmp.Or(e.First("said"), "(its "+strings.ReplaceAll(e.First("shows"), "-", " ")+")")
		return []string{trace.Cite(e.File, e.Line), t.When(e.At), e.Actor, quote(said)}
	})
	parts := []document.Part{document.Lines{c.Headline, "Cause: " + string(c.Cause) + ". " + c.Because}, lines,
		document.List{Title: "What to do:", Items: c.Remedy}}
	if c.Advise != "" && c.Number != t.Story.Digest.Closing {
		parts = append(parts, t.advise(c.Number)...)
	}
	return parts
}

// advise returns the advise command of the change with the given number, or nothing for 0.
func (t election) advise(number int) []document.Part {
	if number == 0 {
		return nil
	}
	return []document.Part{document.Lines{t.Story.Digest.Intros[number]},
		document.Code("  " + t.Changes[number-1].Advise + "\n")}
}

// terms lists who led when. If there are too many, those of some changes come first.
func (t election) terms(most int, changes []*leaders.Change) []document.Part {
	before := map[*leaders.Term]*leaders.Change{}
	for _, c := range t.Changes {
		before[c.To] = c
	}
	told := map[*leaders.Term]bool{}
	for _, c := range changes {
		told[c.From], told[c.To] = most < len(t.Terms), most < len(t.Terms)
	}
	byLock := slices.SortedStableFunc(slices.Values(t.Terms),
		func(a, b *leaders.Term) int { return cmp.Compare(a.Lock, b.Lock) })
	marked := func(x *leaders.Term) bool { return told[x] }
	rows := rowsOf(slices.Values(byLock), most, "lock|leader|from|to|before it", marked, func(x *leaders.Term) []string {
		from, to, between := t.When(x.From), t.When(x.To), ""
		if !x.Acquired {
			from += " or before"
		}
		if x.Ending == leaders.Unlogged {
			to += " or later"
		} else if x.Ending == leaders.Leading {
			to = "the log's end"
		}
		if c := before[x]; c != nil && c.Between != leaders.Unsure {
			between = fmt.Sprintf("%s of %s; %s", c.Between, c.Spoken(), c.Cause)
		} else if c != nil {
			between = "not known"
		}
		if c := before[x]; c != nil && c.Downtime-c.Length >= time.Second {
			between += "; no primary for " + timetext.Rough(c.Downtime)
		}
		if x.Downtime > 0 {
			to += " (down for " + timetext.Rough(x.Downtime) + " in between)"
		}
		return []string{x.Lock, x.Host, from, to, between}
	})
	if rows.All == nil {
		return nil
	}
	return []document.Part{rows}
}

// verdict is the one that such logs can give: they have no writes and no tokens.
func (t election) verdict() document.Part {
	v := t.Audit.Report.Verdicts[0]
	if v.Outcome == audit.Violated {
		v.Sentence = t.audited.log.Places(v.Witness...)
	}
	found := "findings: none"
	if t.Audit.Report.Found > 0 {
		harm := func(c *leaders.Change) bool { return c.Between == leaders.Overlap || c.Cause == leaders.Outlasted }
		found = fmt.Sprintf("findings: %d", max(1, sliceutil.Count(t.Changes, harm)))
	}
	return t.audited.verdicts(found, []audit.Verdict{v})
}

func (t election) limits() document.Lines {
	header := &t.audited.log.Header
	assumed := readerNotes(header.Remarks)
	if len(t.Hosts) > 1 {
		assumed = append(assumed, oneCluster)
	}
	if len(t.Hosts) > 1 && t.audited.log.Header.Doubt.Skew == 0 {
		assumed = append(assumed,
			"Fence assumed that the clocks of the hosts agree. Use --offset to correct one, "+
				"or --skew to set a tolerance.")
	}
	return append(assumed, sliceutil.Map(t.Notes, func(note string) string { return "note: " + note })...)
}

// writeJSON writes the audit's object, with the story and the lines that its events stand for.
func (t election) writeJSON(w *bufio.Writer) error {
	type lineRow struct {
		File string `json:"file"`
		Line int    `json:"line"`
		Time string `json:"time"`
		Host string `json:"host"`
		Said string `json:"said,omitempty"`
	}
	cited := map[string]lineRow{}
	cite := func(events ...int) {
		for _, seq := range events {
			e := t.audited.log.Events[seq]
			cited[strconv.Itoa(seq)] = lineRow{e.File, e.Line, t.audited.log.When(e.At), e.Actor, e.First("said")}
		}
	}
	for _, x := range t.Terms {
		cite(x.First, x.Last)
	}
	for _, c := range t.Changes {
		cite(c.Evidence...)
	}
	story, err := jsonio.MarshalIndent(struct {
		*leaders.Story
		Events map[string]lineRow `json:"events"`
	}{t.Story, cited}, "    ", "  ")
	if err != nil {
		return err
	}
	return auditJSON(w, []*audit.Story{t.Audit}, ",\n    \"leaders\": "+string(story))
}
