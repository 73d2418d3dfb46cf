package pglab

import (
	"slices"
	"strings"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// step is a word of a script, such as r1(x), w2(y), c1 or a2.
type step struct {
	verb byte
	by   *session
	item string
	call *call // once it is sent
}

// run executes the step. The server reports what happened: a read returns the writer of the row, and a write the number
// of its version.
func (s *step) run() answer {
	switch s.verb {
	case 'r':
		return s.by.query("SELECT writer FROM items WHERE name = $1", s.item)
	case 'w':
		return s.by.query("UPDATE items SET version = version + 1, writer = $2 WHERE name = $1 RETURNING version", s.item, s.by.name)
	case 'c':
		return s.by.exec("COMMIT")
	}
	return s.by.exec("ROLLBACK")
}

// interleaving runs one script and records its history.
type interleaving struct {
	*lab
	log      *trace.Log
	left     []*step
	failures int
}

// play runs a script. It always takes the first step whose transaction is not waiting for a lock.
func (r *interleaving) play(sessions []*session, level, script string) {
	for word := range strings.FieldsSeq(script) {
		r.left = append(r.left, &step{verb: word[0], by: sessions[word[1]-'1'], item: strings.Trim(word[2:], "()")})
	}
	for _, s := range sliceutil.Distinct(sliceutil.Map(r.left, func(s *step) *session { return s.by })) {
		s.do("BEGIN ISOLATION LEVEL " + level)
	}
	for len(r.left) > 0 {
		waiting := map[*session]bool{}
		for i, s := range r.left {
			if waiting[s.by] {
				continue
			}
			if s.call == nil {
				s.call = s.by.start(s.run)
			}
			if waiting[s.by] = s.call.isBlocked(); !waiting[s.by] {
				r.left = slices.Delete(r.left, i, i+1)
				r.record(s, s.call.wait())
				break
			}
		}
	}
}

func (r *interleaving) record(s *step, a answer) {
	actor, txn, obj := s.by.name, trace.S("txn", s.by.name), trace.S("obj", s.item)
	switch {
	case r.refusal(a, serializationFailure) != nil:
		s.by.do("ROLLBACK")
		r.failures++
		r.left = slices.DeleteFunc(r.left, func(other *step) bool { return other.by == s.by })
		note(r.log, actor, trace.KindOutcome, txn, trace.S("is", "aborted"), trace.S("sqlstate", serializationFailure))
	case s.verb == 'r':
		note(r.log, actor, trace.KindRead, txn, obj, trace.S("from", a.value))
	case s.verb == 'w':
		note(r.log, actor, trace.KindWrite, txn, obj, trace.S("ver", a.value))
	case s.verb == 'c':
		note(r.log, actor, trace.KindOutcome, txn, trace.S("is", "committed"))
	default:
		note(r.log, actor, trace.KindOutcome, txn, trace.S("is", "aborted"))
	}
}

// note adds an event a millisecond after the last. Only the order is observed, so every run writes the same log.
func note(l *trace.Log, actor string, kind trace.Kind, fields ...trace.Field) {
	l.Add(time.Duration(len(l.Events))*time.Millisecond, actor, kind, fields...)
}
