// Package pglab runs experiments on a real PostgreSQL server: fenced tables ([Tokens], [Trigger], [Cost]), two buyers
// of the last seat ([LastSeat]), isolation levels ([Isolation]) and a deadlock ([Deadlock]). Other databases may behave
// differently.
//
// The races are deterministic. Each statement is sent only when the previous one has returned or the server reports
// that it is waiting for a lock, so every run has the same order.
//
// The experiments drop and create schemas and roles. Give them a server from package servers, and run one at a time.
package pglab

import (
	"cmp"
	"context"
	"database/sql"
	"embed"
	"errors"
	"fmt"
	"time"

	"github.com/lib/pq"

	"fence/fencekit/frame"
	"fence/live/internal/servers"
	"fence/live/internal/sqldb"
)

//go:embed sql
var recipes embed.FS

// recipe returns a block of SQL. A test compares those that docs/guide/fence-your-table.md shows with that page.
func recipe(name string) string { return string(frame.Must(recipes.ReadFile("sql/" + name + ".sql"))) }

// The SQLSTATEs that experiments expect.
const (
	serializationFailure = "40001"
	deadlockDetected     = "40P01"
	notAllowed           = "42501"
	queryCanceled        = "57014"
	noToken              = "ZF001"
	staleToken           = "ZF002"
)

// lab holds the sessions of one experiment. The first unexpected error cancels its context, after which every statement
// returns at once. So an experiment reads as a script, and inLab reports the error.
type lab struct {
	ctx      context.Context
	fail     context.CancelCauseFunc
	db       *sql.DB
	admin    *session
	sessions []*session
}

// inLab runs an experiment on an empty database.
func inLab(ctx context.Context, server *servers.Server, experiment func(*lab)) error {
	db, err := sqldb.Postgres(ctx, server.URL)
	if err != nil {
		return err
	}
	l := &lab{db: db}
	l.ctx, l.fail = context.WithCancelCause(ctx)
	l.admin = l.session("admin")
	l.admin.do("DROP SCHEMA IF EXISTS public, fencing CASCADE; CREATE SCHEMA public; GRANT USAGE ON SCHEMA public TO PUBLIC")
	experiment(l)
	err = context.Cause(l.ctx)
	l.fail(nil)
	for _, s := range l.sessions {
		_ = s.conn.Close() // a cancelled statement has closed it already
	}
	return cmp.Or(err, db.Close())
}

type session struct {
	lab       *lab
	name, pid string
	conn      *sql.Conn
}

func (l *lab) session(name string) *session {
	conn, err := l.db.Conn(l.ctx)
	s := &session{lab: l, name: name, conn: conn}
	if err != nil {
		l.fail(err)
		return s
	}
	l.sessions, s.pid = append(l.sessions, s), s.value("SELECT pg_backend_pid()")
	return s
}

// answer is the result of a statement.
type answer struct {
	rows  int64  // of exec
	value string // of query
	err   error
}

func (s *session) exec(statement string, args ...any) (a answer) {
	if err := s.lab.ctx.Err(); err != nil {
		return answer{err: err}
	}
	result, err := s.conn.ExecContext(s.lab.ctx, statement, args...)
	if err != nil {
		return answer{err: fmt.Errorf("%s: %.60q: %w", s.name, statement, err)}
	}
	a.rows, a.err = result.RowsAffected()
	return a
}

// query runs a statement that returns one value. NULL is empty.
func (s *session) query(statement string, args ...any) answer {
	if err := s.lab.ctx.Err(); err != nil {
		return answer{err: err}
	}
	var value sql.NullString
	if err := s.conn.QueryRowContext(s.lab.ctx, statement, args...).Scan(&value); err != nil {
		return answer{err: fmt.Errorf("%s: %.60q: %w", s.name, statement, err)}
	}
	return answer{value: value.String}
}

// refusal returns the error of an answer if it has one of the given SQLSTATEs. Any other error ends the experiment.
func (l *lab) refusal(a answer, expected ...string) *pq.Error {
	for _, code := range expected {
		if e, ok := errors.AsType[*pq.Error](a.err); ok && string(e.Code) == code {
			return e
		}
	}
	l.must(a)
	return nil
}

func (l *lab) must(a answer) answer {
	if a.err != nil {
		l.fail(a.err)
	}
	return a
}

func (s *session) do(statement string, args ...any) { s.lab.must(s.exec(statement, args...)) }

func (s *session) value(statement string, args ...any) string {
	return s.lab.must(s.query(statement, args...)).value
}

// call holds statements of one session that may have to wait for another.
type call struct {
	by     *session
	done   chan struct{}
	answer answer
}

// start runs statements in the background, and returns when they have ended or wait for a lock.
func (s *session) start(statements func() answer) *call {
	c := &call{by: s, done: make(chan struct{})}
	go func() {
		c.answer = statements()
		close(c.done)
	}()
	c.isBlocked()
	return c
}

// isBlocked waits until the call has ended or waits for a lock, and reports whether it waits.
func (c *call) isBlocked() bool {
	for pause := time.Millisecond; ; pause = min(2*pause, 50*time.Millisecond) {
		select {
		case <-c.done:
			return false
		case <-time.After(pause):
			if c.by.blocker() != "" {
				return true
			}
		}
	}
}

// blocker returns the process that a session waits for, or "".
func (s *session) blocker() string {
	return s.lab.admin.value("SELECT (pg_blocking_pids($1))[1]", s.pid)
}

func (c *call) wait() answer {
	<-c.done
	return c.answer
}
