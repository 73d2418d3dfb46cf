package protocol

import (
	"encoding/binary"
	"slices"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
)

// memo keeps what a rule has said in one exploration. Most states differ from others only in messages, which a rule does not see.
type memo struct {
	outcomes map[string]audit.Outcome
	bytes    int // of all keys
	key      []byte
	last     []trace.Event // what was asked about last, and the answer
	was      audit.Outcome
}

const memoBytes = 32 << 20

// outcome returns what a rule says of a log. After a move that records nothing, an exploration shows the very same
// events again.
func (m *memo) outcome(r *Rule, l *trace.Log) audit.Outcome {
	if len(l.Events) == 0 || len(l.Events) != len(m.last) || &l.Events[0] != &m.last[0] {
		m.last, m.was = l.Events, m.lookUp(r, l)
	}
	return m.was
}

// lookUp asks the rule unless it has judged the same log. Two logs are the same to it, as they are to the exploration, if each
// process has the same records, and those that the rule compares are in the same order.
func (m *memo) lookUp(r *Rule, l *trace.Log) audit.Outcome {
	m.key = m.key[:0]
	for _, actor := range l.Header.Actors {
		compared := 0
		for i := range l.Events {
			e, place := &l.Events[i], 0
			if r.Compares == nil || slices.Contains(r.Compares, e.Kind) {
				compared++
				place = compared
			}
			if e.Actor == actor {
				m.addEvent(e, place)
			}
		}
		m.addText("")
	}
	is, known := m.outcomes[string(m.key)]
	if !known {
		if m.bytes += len(m.key); m.outcomes == nil || m.bytes > memoBytes {
			m.outcomes, m.bytes = map[string]audit.Outcome{}, 0
		}
		is = r.Judge(l).Outcome
		m.outcomes[string(m.key)] = is
	}
	return is
}

func (m *memo) addEvent(e *trace.Event, place int) {
	m.addText(string(e.Kind))
	m.addNumber(place)
	m.addNumber(len(e.Fields))
	for _, f := range e.Fields {
		m.addText(f.Key)
		m.addText(f.Value)
	}
}

func (m *memo) addNumber(n int) { m.key = binary.AppendUvarint(m.key, uint64(n)) }

func (m *memo) addText(s string) {
	m.addNumber(len(s))
	m.key = append(m.key, s...)
}
