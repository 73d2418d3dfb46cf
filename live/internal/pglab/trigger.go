package pglab

import (
	"cmp"
	"context"

	"fence/fencekit/frame"
	"fence/live/internal/servers"
)

// attempt is a transaction on a table whose trigger has seen token 42.
type attempt struct{ role, token, what, statement string }

const (
	change     = "UPDATE reports SET result = 'changed'"
	disable    = "ALTER TABLE reports DISABLE TRIGGER fence; " + change
	lowerFence = "UPDATE fencing.highest SET token = 0; " + change
)

var attempts = []attempt{
	{"app", "", "UPDATE", change}, // first, to show that the token of the last commit is gone
	{"app", "42", "UPDATE", change},
	{"app", "41", "UPDATE", change},
	{"app", "41", "INSERT", "INSERT INTO reports VALUES (2)"},
	{"app", "41", "DELETE", "DELETE FROM reports"},
	{"app", "41", "TRUNCATE", "TRUNCATE reports"},
	{"app", "41", "disable the trigger", disable},
	{"app", "41", "lower the fence", lowerFence},
	{"app", "99", "invent a token", change},
	{"owner", "41", "UPDATE", change},
	{"owner", "41", "disable the trigger", disable},
	{"superuser", "41", "UPDATE as a replica", "SET LOCAL session_replication_role = replica; " + change},
	{"superuser", "41", "lower the fence", lowerFence},
}

// Trigger shows what the fencing trigger stops and what it cannot, for an application's role, the table's owner and a superuser.
// The columns are role, token, attempt, applied and error.
func Trigger(ctx context.Context, server *servers.Server) (frame.Frame, error) {
	refusals := map[attempt]string{}
	err := inLab(ctx, server, func(l *lab) {
		l.createTables()
		s := l.admin
		s.do(`DROP ROLE IF EXISTS app, owner, superuser; CREATE ROLE app; CREATE ROLE owner; CREATE ROLE superuser SUPERUSER;
			ALTER TABLE reports OWNER TO owner; GRANT SELECT, INSERT, UPDATE, DELETE, TRUNCATE ON reports TO app`)
		s.do("BEGIN")
		s.do(recipe("token"), 42)
		s.do(change + "; COMMIT")
		for _, a := range attempts {
			s.do("BEGIN; SET LOCAL SESSION AUTHORIZATION " + a.role)
			if a.token != "" {
				s.do(recipe("token"), a.token)
			}
			if e := l.refusal(s.exec(a.statement), noToken, staleToken, notAllowed); e != nil {
				refusals[a] = e.Message
			}
			s.do("ROLLBACK")
		}
	})
	if err != nil {
		return frame.Frame{}, err
	}
	return frame.New(
		frame.ColumnOf("role", attempts, func(a attempt) string { return a.role }),
		frame.ColumnOf("token", attempts, func(a attempt) string { return cmp.Or(a.token, "none") }),
		frame.ColumnOf("attempt", attempts, func(a attempt) string { return a.what }),
		frame.ColumnOf("applied", attempts, func(a attempt) bool { return refusals[a] == "" }),
		frame.ColumnOf("error", attempts, func(a attempt) string { return refusals[a] }))
}
