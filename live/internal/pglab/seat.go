package pglab

import (
	"context"
	"strconv"

	"fence/fencekit/frame"
	"fence/live/internal/servers"
)

// sale is a race of two buyers for one seat.
type sale struct {
	method, level string
	buy           func(*session) answer
	sold, left    int64
	refusal       string
}

func (s *session) seats() int64 {
	n, err := strconv.ParseInt(s.value(recipe("look")), 10, 64)
	if err != nil {
		s.lab.fail(err)
	}
	return n
}

func sellConditionally(s *session) answer { return s.exec(recipe("sell")) }

func readThenWrite(s *session) answer {
	if n := s.seats(); n > 0 {
		return s.exec(recipe("overwrite"), n-1)
	}
	return answer{}
}

// LastSeat lets a second buyer ask for the last seat before the first has committed.
// The columns are method, isolation, sold, seats_left and the second buyer's error.
func LastSeat(ctx context.Context, server *servers.Server) (frame.Frame, error) {
	sales := []*sale{
		{method: "conditional update", level: levels[readCommitted], buy: sellConditionally},
		{method: "read, then write", level: levels[readCommitted], buy: readThenWrite},
		{method: "read, then write", level: levels[repeatableRead], buy: readThenWrite},
	}
	err := inLab(ctx, server, func(l *lab) {
		a, b := l.session("A"), l.session("B")
		for _, s := range sales {
			l.admin.do("DROP TABLE IF EXISTS flights; " + recipe("seats"))
			a.do("BEGIN ISOLATION LEVEL " + s.level)
			b.do("BEGIN ISOLATION LEVEL " + s.level)
			first := l.must(s.buy(a))
			second := b.start(func() answer { return s.buy(b) })
			a.do("COMMIT")
			if e := l.refusal(second.wait(), serializationFailure); e != nil {
				s.refusal = e.Message
			}
			b.do("COMMIT")
			s.sold, s.left = first.rows+second.wait().rows, l.admin.seats()
		}
	})
	if err != nil {
		return frame.Frame{}, err
	}
	return frame.New(
		frame.ColumnOf("method", sales, func(s *sale) string { return s.method }),
		frame.ColumnOf("isolation", sales, func(s *sale) string { return s.level }),
		frame.ColumnOf("sold", sales, func(s *sale) int64 { return s.sold }),
		frame.ColumnOf("seats_left", sales, func(s *sale) int64 { return s.left }),
		frame.ColumnOf("error", sales, func(s *sale) string { return s.refusal }))
}
