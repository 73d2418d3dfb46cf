package audit

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"path"
	"reflect"
	"slices"
	"strings"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

const pkg usererr.Op = "audit"

// Family is a kind of story that logs tell, with the rules that judge it. The help, the pages of docs and what a report says
// of events that no rule read follow from the table of families.
type Family struct {
	Name  string
	About string // for the help: the events that it reads, a colon, and what its rules find
	// Audit judges a log by the family's rules. Its report has every counter and verdict, even of an empty log.
	Audit func(*trace.Log) (Report, error)
	// Reads are the events that the rules look at, as words with blanks between them; send:msg is a send that has a field msg.
	Reads string
	// Tells are those that only the family's logs have. A log that names no family is of the first one that an event tells of.
	Tells string
	// Fields are those that the rules look at. Others with a name near one of them may be misspelt.
	Fields string
	// Needs, if it is set, is a further event that such a log must have, where the word that tells is a common one.
	Needs func(trace.Event) bool
}

// family is a row of the table.
type family struct {
	Family
	room string // the package below fencekit that brings its rules; "" if this one has them
}

// families is the table, in the order in which families are listed. The first one stands in where a log tells of none.
var families []family

// tellers are the events that tell of a family, by their kinds.
var tellers = map[trace.Kind][]teller{}

type teller struct{ field, family string }

// Register adds a family to the table, so that [Of] judges its logs. It is for the init function of a package with
// rules of its own. A family that is there already keeps its place and what tells of it, and gets the new rules, unless
// its rules are this package's.
func Register(f Family) {
	known := familyNamed(f.Name)
	switch {
	case known == nil:
		enter(f, "")
	case known.Audit != nil || known.room != "":
		known.About, known.Audit, known.Reads = f.About, f.Audit, f.Reads
		f.spells()
	}
}

func enter(f Family, room string) {
	families = append(families, family{f, room})
	f.spells()
	for kind, field := range eventsOf(f.Tells) {
		tellers[kind] = append(tellers[kind], teller{field, f.Name})
	}
}

// spells notes the fields that a misspelling may be meant for.
func (f Family) spells() {
	for kind := range eventsOf(f.Reads) {
		fieldsOf[kind] = append(fieldsOf[kind], strings.Fields(f.Fields)...)
	}
}

// eventsOf returns the kinds that words name, each with the field that it needs, or "".
func eventsOf(words string) iter.Seq2[trace.Kind, string] {
	return func(yield func(trace.Kind, string) bool) {
		for word := range strings.FieldsSeq(words) {
			if kind, field, _ := strings.Cut(word, ":"); !yield(trace.Kind(kind), field) {
				return
			}
		}
	}
}

// The families of this package have no Audit: what an init names is linked into every program, such as a cell that only draws.
func init() {
	for _, f := range []Family{
		{"lease", "grants, holders and writes: who held which lock, and what a write overwrote", nil,
			"grant renew extend expire release revoke failover release-refused begin end crash restart check abort send:id " +
				"applied refused read discard fence-undone",
			"grant begin:lock begin:token applied:lock applied:token refused:id refused:lock refused:token renew:lock " +
				"renew:token release:lock release:token",
			"lock span hold token to until by of id obj saw counter margin store replica", nil},
		{"causal", "create or send (with deps or vc), deliver and state: messages delivered before their causes", nil,
			"create deliver send:msg send:vc recv:msg recv:vc drop:msg discard:msg refused:msg state:val",
			"create send:deps recv:deps deliver:deps deliver:vc",
			"msg deps vc to from sender by val obj id reason", nil},
		{"hlc", "stamp: hybrid clocks that go back, or run ahead of the wall clock by more than the bound", nil,
			"stamp bound restart clock-step send:msg send:hlc recv:msg recv:hlc deliver:msg deliver:hlc drop:msg discard:msg " +
				"refused:msg",
			"stamp:hlc", "hlc wall ms msg to by", nil},
		{"clock", "clock, bound and check: clocks that differ too much, and processes that shut themselves down", nil,
			"clock clock-step bound check crash restart abort self-shutdown shutdown self-terminate terminate exit suicide",
			"clock:offset", "offset by ms result outcome action then reason margin", nil},
		{"siblings", "put and state: old values kept next to the ones that replaced them, and lost values", nil,
			"put state read discard get siblings", "put:val", "at ctx val obj siblings", nil},
		{"total", "order and deliver: replicas that do not deliver messages in sequence-number order", nil,
			"order deliver", "order:num", "msg num", nil},
		{"lww", "acked: acknowledged writes that are lost to a later timestamp", nil,
			"acked", "acked:ts", "obj id ts", nil},
		{"versions", "event-applied, event-dropped, deleted and refused: reordered, skipped or repeated versions", nil,
			"event-applied event-dropped deleted:ver refused:ver refused:obj",
			"event-applied:ver event-dropped:ver deleted:ver refused:ver", "obj ver dense reason", nil},
	} {
		enter(f, "")
	}
	// The others are known before they are imported, so that a log is of the same family in every program.
	for _, f := range []struct {
		name, room, tells string
		needs             func(trace.Event) bool
	}{
		{"mutex", "mutex", "request:span", nil},
		{"ordering", "ordering", "", nil},
		{"multicast", "multicast", "send:acks", nil},
		{"election", "election", "announce:leader", nil},
		{"cut", "snapshot", "snapshot channel-recorded",
			func(e trace.Event) bool { return e.Kind == trace.KindSend && e.First("msg") != "" }},
		{"termination", "termination", "announce",
			func(e trace.Event) bool { return e.Kind == trace.KindProcess || e.First("span") == "active" }},
		{"clocksync", "clocksync", "", nil},
		{"txn", "txn", "commit outcome intent", func(e trace.Event) bool { return e.First("txn") != "" }},
		{"commit", "txn/commit", "", nil},
		{"waits", "deadlock", "declare-deadlock hold:lock",
			func(e trace.Event) bool { return slices.Contains([]trace.Kind{"hold", "wait", "got"}, e.Kind) }},
		{"consensus", "consensus", "", nil},
		{"coordination", "coordination", "", nil},
		{"workflow", "workflow", "", nil},
	} {
		enter(Family{Name: f.name, Tells: f.tells, Needs: f.needs}, f.room)
	}
}

// linked reports whether the program has the family's rules.
func (f family) linked() bool { return f.Audit != nil || f.room == "" }

// apply judges a log by the family's rules. Those of leases fill the history, unless it is nil.
func (f family) apply(l *trace.Log, h *history) (Report, error) {
	switch {
	case !f.linked():
		return Report{}, pkg.In(f.Name).Errorf("%w: these rules are not linked into the program; add import _ %q",
			errors.ErrUnsupported, path.Join(reflect.TypeFor[Family]().PkgPath(), "..", f.room))
	case f.Audit != nil:
		return f.Audit(l)
	case f.Name == "lease":
		return auditLease(l, h)
	}
	return map[string]func(*trace.Log) (Report, error){
		"causal": Causal, "hlc": HLC, "clock": Clock, "siblings": Siblings, "total": Total, "lww": LWW, "versions": Versions,
	}[f.Name](l)
}

// familyNamed returns a family of the table, or nil.
func familyNamed(name string) *family {
	i := slices.IndexFunc(families, func(f family) bool { return f.Name == name })
	if i < 0 {
		return nil
	}
	return &families[i]
}

// Of audits a log by the rules of its families: see [FamiliesOf]. The report of several has the counters of all; one that two
// families have is their sum. A family that there is no audit for is an error that lists those that there are. A verdict that
// depends on what a misspelt word means is Unknown.
//
// The rules of a protocol family, such as deadlock, come with its package, and all with package families. Without them
// the error is [errors.ErrUnsupported] and names the import; of a family beside the first, a remark does.
func Of(l *trace.Log) (Report, error) {
	r, err := judge(l, nil)
	if err == nil {
		r.doubt(l)
	}
	return r, err
}

// judge audits a log as it is spelt. The rules of leases fill the history, unless it is nil.
func judge(l *trace.Log, h *history) (Report, error) {
	var all Report
	reads := ""
	for i, name := range FamiliesOf(l) {
		f := familyNamed(name)
		if f == nil {
			return Report{}, pkg.Errorf("header: cannot audit the family %q; must be one of %s",
				name, strings.Join(Families(), ", "))
		}
		r, err := f.apply(l, h)
		switch {
		case err == nil:
			all.add(r)
			reads += " " + f.Reads
		case i == 0:
			return Report{}, err
		default: // another family's words may mean something else here
			about := func(e trace.Event) bool { return besides(e) == name }
			all.Remarks = append(all.Remarks, Remark{fmt.Sprintf("the rules of %s do not apply: %v", name,
				usererr.Bare(err)), 1, slices.IndexFunc(l.Events, about)})
		}
	}
	slices.SortStableFunc(all.Findings, func(f, g Finding) int { return cmp.Compare(f.At, g.At) })
	all.Ignored, all.Unjudged = passedOver(l, reads)
	return all, nil
}

// add takes over what another family's rules have found.
func (r *Report) add(o Report) {
	for _, c := range o.Counters {
		if i := slices.IndexFunc(r.Counters, func(x Counter) bool { return x.Name == c.Name }); i >= 0 {
			r.Counters[i].Value += c.Value
			r.Counters[i].Meaning += "; or " + c.Meaning
		} else {
			r.Counters = append(r.Counters, c)
		}
	}
	r.Findings, r.Found = append(r.Findings, o.Findings...), r.Found+o.Found
	r.Verdicts, r.Remarks = append(r.Verdicts, o.Verdicts...), append(r.Remarks, o.Remarks...)
}

// Families returns the names of the families that there is an audit for, in a fixed order.
func Families() []string {
	return sliceutil.Map(sliceutil.Where(families, family.linked), func(f family) string { return f.Name })
}

// About returns what logs of a family tell of and what its rules find, in a line, or "" if there is no such family.
func About(family string) string {
	if f := familyNamed(family); f != nil {
		return f.About
	}
	return ""
}

// FamilyOf returns the family of a log: the one that its header names, known or not, and, where it names none, the one
// that its events tell of: a grant is a lease's, a message with dependencies causal, a stamp with an hlc an hlc's, a
// clock's offset clock, a put of a value siblings', a number in the total order total, an acknowledged timestamp lww's, an
// applied version versions'. A grant decides wherever it stands, and otherwise the first event that tells. A log in which
// none does is taken for a lease's.
func FamilyOf(l *trace.Log) string {
	if l.Header.Family != "" {
		return l.Header.Family
	}
	if l.IsLease() {
		return families[0].Name
	}
	fits := fitting(l)
	for _, e := range l.Events {
		if name := toldBy(e); fits(name) {
			return name
		}
	}
	return families[0].Name
}

// FamiliesOf returns the families whose rules judge a log: the one that its header names, or else [FamilyOf] and every
// other family that an event identifies (see [Family.Tells]). The lease rules also judge clients that act as holders or
// are in a span. A family that merely reads the same events is not included: a log of only create and deliver events is
// causal, and must name the family multicast to be checked for total order.
func FamiliesOf(l *trace.Log) []string {
	names := []string{FamilyOf(l)}
	if l.Header.Family != "" {
		return names
	}
	first, fits := familyNamed(names[0]), fitting(l)
	readsBegins := slices.Contains(strings.Fields(first.Reads), string(trace.KindBegin))
	for _, e := range l.Events {
		if e.Kind == trace.KindBegin && readsBegins {
			continue // the first family's rules judge it
		}
		if name := besides(e); !slices.Contains(names, name) && fits(name) {
			names = append(names, name)
		}
	}
	return names
}

// fitting returns a test of whether a log has what a family needs. That may take a pass, so it is made only on demand.
func fitting(l *trace.Log) func(family string) bool {
	known := map[string]bool{}
	return func(family string) bool {
		fits, ok := known[family]
		if !ok {
			f := familyNamed(family)
			fits = f != nil && (f.Needs == nil || slices.ContainsFunc(l.Events, f.Needs))
			known[family] = fits
		}
		return fits
	}
}

// besides returns the family that judges an event in a log of whatever family, or "".
func besides(e trace.Event) string {
	if e.Kind == trace.KindBegin {
		return families[0].Name
	}
	return toldBy(e)
}

// toldBy returns the family that an event tells of, or "".
func toldBy(e trace.Event) string {
	for _, t := range tellers[e.Kind] {
		if t.field == "" || has(e, t.field) {
			return t.family
		}
	}
	return ""
}

// lacking returns the fields by one of which an event would tell of a family, as "deps or vc", or "".
func lacking(e trace.Event) string {
	if toldBy(e) != "" {
		return ""
	}
	fields := sliceutil.Map(tellers[e.Kind], func(t teller) string { return t.field })
	return strings.Join(fields, " or ")
}

// passedOver returns the kinds of events that no rule of a family reads: those that nobody knows, and all others.
func passedOver(l *trace.Log, reads string) ([]Ignored, []Unjudged) {
	fields := map[trace.Kind][]string{}
	for kind, field := range eventsOf(reads) {
		fields[kind] = append(fields[kind], field)
	}
	var ignored index[Ignored]
	var unjudged index[Unjudged]
	for _, e := range l.Events {
		switch {
		case slices.ContainsFunc(fields[e.Kind], func(field string) bool { return field == "" || has(e, field) }):
		case l.Header.Doubt.Resolution > 0 && has(e, "shows"): // the reader of a workers' log has used it
		case e.Kind.Known():
			unjudged.get(string(e.Kind), func(string) *Unjudged {
				return &Unjudged{Kind: e.Kind, First: e.Seq, Family: toldBy(e), Lacks: lacking(e)}
			}).Count++
		default:
			ignored.get(string(e.Kind), func(string) *Ignored { return &Ignored{Kind: e.Kind, First: e.Seq} }).Count++
		}
	}
	return ignored.values(), unjudged.values()
}

func has(e trace.Event, key string) bool {
	_, ok := e.Get(key)
	return ok
}
