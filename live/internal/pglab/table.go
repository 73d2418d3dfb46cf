package pglab

import (
	"context"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/live/internal/servers"
)

// method is a way to write row 1 of a table, inside a transaction.
type method struct {
	name, table string
	write       func(s *session, result string, token int) answer
}

var methods = []method{
	{"unfenced", "unfenced", func(s *session, result string, _ int) answer {
		return s.exec("UPDATE unfenced SET result = $2 WHERE id = $1", 1, result)
	}},
	{"conditional update", "jobs", func(s *session, result string, token int) answer { return s.exec(recipe("update"), 1, result, token) }},
	{"upsert", "jobs", func(s *session, result string, token int) answer { return s.exec(recipe("upsert"), 1, result, token) }},
	{"trigger", "reports", func(s *session, result string, token int) answer {
		s.do(recipe("token"), token)
		return s.exec("UPDATE reports SET result = $2 WHERE id = $1", 1, result)
	}},
}

func (l *lab) createTables() {
	l.admin.do(recipe("table") + recipe("function") + recipe("trigger"))
	l.admin.do("CREATE TABLE unfenced (LIKE reports INCLUDING ALL); INSERT INTO unfenced (id) VALUES (1)")
}

// Tokens lets A and then B write one row, by each method. B sends its write before A commits, so a check that reads first would
// miss A's token. The columns are method, token_a, token_b, b_waited, b_applied and stored.
func Tokens(ctx context.Context, server *servers.Server) (frame.Frame, error) {
	var t frame.Builder
	name, tokenA, tokenB := frame.AddColumn[string](&t, "method"), frame.AddColumn[int64](&t, "token_a"), frame.AddColumn[int64](&t, "token_b")
	waited, applied := frame.AddColumn[bool](&t, "b_waited"), frame.AddColumn[bool](&t, "b_applied")
	stored := frame.AddColumn[string](&t, "stored")
	err := inLab(ctx, server, func(l *lab) {
		l.createTables()
		a, b := l.session("A"), l.session("B")
		for _, tokens := range [][2]int{{42, 41}, {41, 42}, {42, 42}} {
			for _, m := range methods {
				l.admin.do("UPDATE jobs SET token = 0; DELETE FROM fencing.highest")
				if m.name == "upsert" {
					l.admin.do("DELETE FROM jobs") // both try to create the row
				}
				a.do("BEGIN")
				b.do("BEGIN")
				l.must(m.write(a, "A", tokens[0]))
				second := b.start(func() answer { return m.write(b, "B", tokens[1]) })
				waited.Append(second.isBlocked())
				a.do("COMMIT")
				applied.Append(l.refusal(second.wait(), staleToken) == nil && second.wait().rows == 1)
				b.do("COMMIT")
				name.Append(m.name)
				tokenA.Append(int64(tokens[0]))
				tokenB.Append(int64(tokens[1]))
				stored.Append(l.admin.value("SELECT result FROM " + m.table))
			}
		}
	})
	if err != nil {
		return frame.Frame{}, err
	}
	return t.Frame()
}

// maxWrites limits the writes of Cost.
const maxWrites = 1_000_000

// Cost times transactions of one write. The methods take turns, so that the load of the machine falls on all alike.
// The columns are method, median_us, and ratio to the unfenced table.
func Cost(ctx context.Context, server *servers.Server, writes int) (frame.Frame, error) {
	if writes < 1 || writes > maxWrites {
		return frame.Frame{}, fmt.Errorf("%d writes: must be from 1 to %d", writes, maxWrites)
	}
	times := map[string][]time.Duration{}
	err := inLab(ctx, server, func(l *lab) {
		l.createTables()
		for token := 1; token <= writes && l.ctx.Err() == nil; token++ {
			for i := range methods {
				m, began := methods[(i+token)%len(methods)], time.Now()
				l.admin.do("BEGIN")
				if l.must(m.write(l.admin, "done", token)).rows != 1 {
					l.fail(fmt.Errorf("%s refused the highest token, %d", m.name, token))
				}
				l.admin.do("COMMIT")
				times[m.name] = append(times[m.name], time.Since(began))
			}
		}
	})
	if err != nil {
		return frame.Frame{}, err
	}
	median := func(m method) time.Duration { return slices.Sorted(slices.Values(times[m.name]))[writes/2] }
	return frame.New(
		frame.ColumnOf("method", methods, func(m method) string { return m.name }),
		frame.ColumnOf("median_us", methods, func(m method) int64 { return median(m).Microseconds() }),
		frame.ColumnOf("ratio", methods, func(m method) float64 { return float64(median(m)) / float64(median(methods[0])) }))
}
