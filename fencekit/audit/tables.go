package audit

import (
	"iter"
	"reflect"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
)

// Hold is one client's turn at a lock, in truth and in belief. A time that there is not is nil.
type Hold struct {
	Client string `json:"client"`
	Lock   string `json:"lock"`
	Token  string `json:"token,omitempty"`
	Event  int    `json:"event"` // its begin, or else its grant
	Line   int    `json:"line"`
	File   string `json:"file,omitempty"` // of the line, if the log was read from several

	Granted *time.Duration `json:"granted_ns,omitempty"`
	Ended   *time.Duration `json:"ended_ns,omitempty"`   // the end of its lease; if the hold failed, the loss
	How     string         `json:"how,omitempty"`        // the lease "expired", "was released", "was taken over by B", …
	Began   *time.Duration `json:"began_ns,omitempty"`   // to act as holder
	Stopped *time.Duration `json:"stopped_ns,omitempty"` // nil if it still acts when the log ends

	// Verdict is "covered", or "no lease needed" for a lock that is never granted. If the hold failed it is "ran over", "cut short",
	// "never granted", "began before its grant", "began after its lease" or "late write". It is "unknown" if the log proves neither.
	Verdict string         `json:"verdict"`
	Failed  bool           `json:"failed"`
	Noticed *time.Duration `json:"noticed_ns,omitempty"` // when the holder first noticed the loss
	Early   *time.Duration `json:"early_ns,omitempty"`   // what a lease that was lost still had to run
	Needed  *time.Duration `json:"needed_ns,omitempty"`  // a longer lease than this would not have run out
}

// Write is a write that reached the resource, or one that its client gave up or that never arrived.
type Write struct {
	At     time.Duration `json:"at_ns"`
	Event  int           `json:"event"`
	Line   int           `json:"line"`
	File   string        `json:"file,omitempty"` // of the line, if the log was read from several
	ID     string        `json:"id"`
	Client string        `json:"client"`
	Object string        `json:"object"`
	Token  string        `json:"token,omitempty"`

	Verdict   string         `json:"verdict"`
	Failed    bool           `json:"failed"`                     // it is a finding
	Left      *time.Duration `json:"believed_left_ns,omitempty"` // of its lease, as its holder saw it
	StoppedBy []string       `json:"stopped_by,omitempty"`       // the guards that would have stopped it
}

// known returns a time if there is one.
func known(d time.Duration, ok bool) *time.Duration {
	if !ok {
		return nil
	}
	return new(d)
}

func (h *history) timeOf(seq int) *time.Duration { return known(h.time(max(seq, 0)), seq != none) }

// Holds returns every hold, in the order of the log.
func (s *Story) Holds() iter.Seq[Hold] {
	return func(yield func(Hold) bool) {
		for _, x := range s.history.holds {
			if !yield(s.history.holdRow(x)) {
				return
			}
		}
	}
}

func (h *history) holdRow(x *hold) Hold {
	row := Hold{Client: x.party.client.name, Lock: x.party.lock.name, Event: x.begin, Began: h.timeOf(x.begin), Stopped: h.timeOf(x.end),
		Verdict: x.outcome, Failed: x.failed(), Needed: known(h.needed(x), h.needed(x) > 0)}
	if x.begin == none {
		row.Event = x.grant.GrantSeq
	}
	e := &h.log.Events[row.Event]
	row.Line, row.File, row.Token = e.Line, e.File, e.First("token")
	if l := x.lease; x.grant != nil {
		row.Token, row.Granted, row.Ended, row.How = x.grant.Token, h.timeOf(x.grant.GrantSeq), known(l.To, l.To != forever), h.ending(l)
		row.Early = known(apart(l.Until, l.To), x.lost() && l.To < l.Until && l.Until != forever)
	}
	if row.Failed {
		row.Noticed = h.timeOf(x.noticed)
	}
	return row
}

// Writes returns every write, in the order of the log.
func (s *Story) Writes() iter.Seq[Write] {
	return func(yield func(Write) bool) {
		h, arrivals := s.history, s.history.writes
		for i := range h.holdAt {
			e := &h.log.Events[i]
			row := Write{At: e.At, Event: i, Line: e.Line, File: e.File, Client: e.Actor}
			switch {
			case len(arrivals) > 0 && arrivals[0].seq == i:
				w := &arrivals[0]
				_, discarded := h.discards[i]
				row.Client, row.Verdict = w.client.name, h.verdictOn(w)
				row.Failed = w.harmful() || w.is(refusedLive) || w.is(lostUpdates) || discarded
				row.Left, row.StoppedBy, arrivals = known(w.left, w.left != forever), s.guardsIn(w.stoppedBy), arrivals[1:]
			case e.Kind == trace.KindAbort && h.holdAt[i] != nil:
				row.Verdict = "given up by its client"
			case e.Kind == trace.KindSend && h.inFlight[e.First("id")] == e:
				row.Verdict = "sent, and not seen to arrive"
			default:
				continue
			}
			row.ID, row.Object, row.Token = e.First("id"), e.First("obj"), e.First("token")
			if !yield(row) {
				return
			}
		}
	}
}

// HoldTable has a row for each [Hold]. The columns of all tables are named as the fields in JSON, without _ns.
func (s *Story) HoldTable() frame.Frame { return tableOf(slices.Collect(s.Holds())) }

// GuardTable has a row for each [Guard]. The counts of one that cannot be computed are missing.
func (s *Story) GuardTable() frame.Frame { return tableOf(s.Guards) }

// tableOf makes a column of each field, so that frames and JSON cannot drift apart. What is behind a nil pointer is missing.
func tableOf[Row any](rows []Row) frame.Frame {
	var columns []frame.Column
	for _, f := range reflect.VisibleFields(reflect.TypeFor[Row]()) {
		switch reflect.Zero(f.Type).Interface().(type) {
		case string:
			columns = append(columns, columnOf(rows, f, reflect.Value.String))
		case bool:
			columns = append(columns, columnOf(rows, f, reflect.Value.Bool))
		case int, int64:
			columns = append(columns, columnOf(rows, f, reflect.Value.Int))
		case time.Duration, *time.Duration:
			columns = append(columns, columnOf(rows, f, func(v reflect.Value) time.Duration { return time.Duration(v.Int()) }))
		case []string:
			columns = append(columns, columnOf(rows, f, func(v reflect.Value) string { return strings.Join(v.Interface().([]string), ", ") }))
		}
	}
	return frame.Must(frame.New(columns...))
}

func columnOf[Row any, T frame.Value](rows []Row, f reflect.StructField, read func(reflect.Value) T) frame.Column {
	values, missing := make([]T, len(rows)), make([]bool, len(rows))
	for i := range rows {
		v, err := reflect.ValueOf(&rows[i]).Elem().FieldByIndexErr(f.Index)
		if missing[i] = err != nil || !reflect.Indirect(v).IsValid(); !missing[i] {
			values[i] = read(reflect.Indirect(v))
		}
	}
	name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
	return frame.NewColumn(strings.TrimSuffix(name, "_ns"), values).WithMissing(missing).WithLabel(columnLabels[name])
}

// columnLabels has the headings of the columns whose names do not explain them.
var columnLabels = map[string]string{"guard": "posture", "refused_good": "refused under a valid lease"}
