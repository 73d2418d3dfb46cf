package episode

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/protocol"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/internal/action"
	"fence/internal/label"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// longestTitle is the number of bytes that fit into two lines of a title.
const longestTitle = 160

// title returns the episode's sentence with some names replaced, or the name of its rule if that is too long.
func (ep episode) title(names map[string]string) string {
	if ep.isViolation() && len(ep.sentence) > longestTitle {
		return "This run violates the rule “" + label.Rule(ep.verdict.Property) + "”."
	}
	return textutil.Capitalize(rename(ep.sentence, names)) + "."
}

// describe gives a diagram its title and its caption, and names the lanes as a lesson would.
func (r Run) describe(d *steps.Diagram, ep episode, remark string) {
	style := styles[r.Family.Name]
	arrange(d, style.roles)
	names, subjects := style.roles, map[string]string{}
	for node, role := range style.roles {
		subjects[node] = "the " + role
	}
	if style.hasTransactions {
		names, style.note = r.transactionNames(max(ep.end(), d.Steps[len(d.Steps)-1].Event))
		subjects = names
	}
	for i := range d.Lanes {
		d.Lanes[i].Name = rename(d.Lanes[i].Name, names)
	}
	for i, step := range d.Steps {
		d.Steps[i].Words = sliceutil.Map(step.Words, func(text string) string { return rename(text, names) })
		if step.Lane != steps.None || step.Event >= len(r.Log.Events) {
			continue
		}
		if e := r.Log.Events[step.Event]; e.Kind == trace.KindPartition && e.First("way") == "one" {
			text := "partition: " + e.First("a") + " cannot reach " + e.First("b")
			d.Steps[i].Words = []string{rename(strings.ReplaceAll(text, ",", ", "), names)}
		}
	}
	labels := label.MessagesOf(r.Log.Header.Family, r.Log.Header.Params)
	for i, m := range d.Messages {
		if m.Words == m.Type {
			d.Messages[i].Words = labels.Of(m.Type)
		}
	}
	if len(d.Messages) > mostLabels {
		labelOnce(d.Messages)
	}
	d.Title = ep.title(subjects)
	if style.notation != nil {
		style.note = style.explain(d)
	}

	run, result := "run", "shows no violation"
	if !r.aimsAt(style.optional) {
		result += " of a rule that it aims at"
	}
	if ep.isViolation() {
		result = "violates the rule “" + label.Rule(ep.verdict.Property) + "”"
	} else if !protocol.Ended(r.Log) {
		run = "unfinished run"
	}
	if ep.isViolation() && len(ep.sentence) > longestTitle {
		result += ": " + rename(ep.sentence, subjects)
	}
	d.Outcome = textutil.Sentences(fmt.Sprintf("This %s of “%s” %s.", run, r.Algorithm, result), remark, style.note)
	if a, err := r.Family.Algorithm(r.Algorithm); err == nil && a.Twin {
		d.Outcome += "\nBroken on purpose. " + textutil.Capitalize(a.Source) + "."
	}
}

// explain returns the note for the first use of the notation in a diagram, or "" if there is none.
func (s style) explain(d *steps.Diagram) string {
	texts := sliceutil.Map(d.Messages, func(m steps.Message) string { return m.Words })
	for _, step := range d.Steps {
		texts = append(texts, step.Words...)
	}
	example := s.notation.FindString(strings.Join(append(texts, d.Title), " "))
	return s.notation.ReplaceAllString(example, s.note)
}

// transactionNames names each client after its transaction, if it has only one up to the event end.
// The note explains the other names.
func (r Run) transactionNames(end int) (names map[string]string, note string) {
	names = map[string]string{}
	clients := 0
	for slices.Contains(r.Log.Header.Actors, protocol.Name(clients)) {
		names[protocol.Name(clients)] = fmt.Sprint("T", clients+1)
		clients++
	}
	turns, retry := "", ""
	for _, e := range r.Log.Events[:min(end+1, len(r.Log.Events))] {
		if number, _ := attemptOf(e); number > clients {
			names, turns = nil, fmt.Sprintf("P1 runs T1, T%d and so on.", clients+1)
		}
		if retry == "" {
			retry = RetryNote(e)
		}
	}
	return names, textutil.Sentences(turns, retry)
}

// attemptOf parses an event's transaction name: T7r2 gives 7 and 2. A missing part is 0.
func attemptOf(e trace.Event) (number, retry int) {
	_, _ = fmt.Sscanf(e.First("txn"), "T%dr%d", &number, &retry)
	return number, retry
}

// RetryNote explains the name of an event's transaction if that is a retry, such as T7r2. Otherwise it returns "".
func RetryNote(e trace.Event) string {
	switch number, retry := attemptOf(e); retry {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf("T%dr1 is the first retry of T%[1]d.", number)
	default:
		return fmt.Sprintf("T%dr%d is retry number %[2]d of T%[1]d.", number, retry)
	}
}

var word = lazyregexp.New(`\w+`)

// rename replaces the names of nodes in a text.
func rename(text string, names map[string]string) string {
	return word.ReplaceAllStringFunc(text, func(name string) string { return cmp.Or(names[name], name) })
}

// clause returns some subjects with a regular verb, such as "P1 waits", "P1 and P2 wait" or "5 processes wait".
func clause(subjects []string, plural, verb string) string {
	const mostNames = 4
	subjects = sliceutil.Distinct(subjects)
	switch {
	case len(subjects) == 0:
		return "none " + verb + "s"
	case len(subjects) == 1:
		return subjects[0] + " " + verb + "s"
	case len(subjects) > mostNames:
		return fmt.Sprintf("%d %s %s", len(subjects), plural, verb)
	}
	return textutil.Join(subjects, "and") + " " + verb
}

// arrange removes the lanes on which nothing happens or arrives, and moves those with a role to the top.
func arrange(d *steps.Diagram, roles map[string]string) {
	var uses []*int
	for i := range d.Steps {
		uses = append(uses, &d.Steps[i].Lane)
	}
	for i := range d.Messages {
		uses = append(uses, &d.Messages[i].To)
	}
	used := sliceutil.Where(sliceutil.UpTo(len(d.Lanes)), func(lane int) bool {
		return slices.ContainsFunc(uses, func(use *int) bool { return *use == lane })
	})
	if len(used) == 0 {
		return
	}
	servers := sliceutil.Where(used, func(lane int) bool { return roles[d.Lanes[lane].Name] != "" })
	order := sliceutil.Distinct(slices.Concat(servers, used))
	d.States = sliceutil.Where(d.States, func(s steps.State) bool { return slices.Contains(used, s.Lane) })
	for i := range d.States {
		uses = append(uses, &d.States[i].Lane)
	}
	for _, use := range uses {
		*use = slices.Index(order, *use)
	}
	d.Lanes = sliceutil.Map(order, func(lane int) steps.Lane { return d.Lanes[lane] })
}

// labelOnce labels only the first arrow of a broadcast, and only the first arrow of a style that one type uses.
// Messages that do not arrive keep their labels.
func labelOnce(messages []steps.Message) {
	all := slices.Clone(messages)
	for i, m := range all {
		looksAlike := func(o steps.Message) bool { return action.RoleOf(o.Type) == action.RoleOf(m.Type) }
		first := slices.IndexFunc(all, looksAlike)
		ambiguous := slices.ContainsFunc(all, func(o steps.Message) bool { return looksAlike(o) && o.Type != m.Type })
		inFan := slices.ContainsFunc(all[:i], func(o steps.Message) bool {
			return o.Sent == m.Sent && o.Words == m.Words && o.Received != steps.None
		})
		if m.Received != steps.None && (inFan || !ambiguous && first < i && all[first].Words == m.Words) {
			messages[i].Words = ""
		}
	}
}
