package pglab

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/lib/pq"

	"fence/fencekit/frame"
	"fence/live/internal/servers"
)

// These tests check what docs/guide/fence-your-table.md says about its blocks. The broken twins use the text of release
// 0.1.0.
const (
	oldToken     = "SELECT set_config('fencing.token', $1, true);"
	enableAlways = "ALTER TABLE reports ENABLE ALWAYS TRIGGER fence;"
)

const (
	ok              = "" // the SQLSTATE of a statement that succeeded
	noSuchFunction  = "42883"
	readReport      = "SELECT result FROM reports WHERE id = 1"
	overwriteReport = "UPDATE reports SET result = $1 WHERE id = 1"
)

// check is a lab with the page's tables, for a test.
type check struct {
	*lab
	t *testing.T
}

func onThePage(t *testing.T, name string, test func(check)) {
	t.Run(name, func(t *testing.T) {
		if err := inLab(t.Context(), server, func(l *lab) { l.createTables(); test(check{l, t}) }); err != nil {
			t.Fatal(err)
		}
	})
}

func (c check) gives(a answer, want string) {
	c.t.Helper()
	got := ok
	if e, refused := errors.AsType[*pq.Error](a.err); refused {
		got = string(e.Code)
	} else {
		c.must(a)
	}
	if got != want {
		c.t.Errorf("got SQLSTATE %q (%v), want %q", got, a.err, want)
	}
}

func (c check) shows(query, want string) {
	c.t.Helper()
	if got := c.admin.value(query); got != want {
		c.t.Errorf("%s: got %q, want %q", query, got, want)
	}
}

func (c check) comesTo(query, want string) {
	c.t.Helper()
	for began := time.Now(); c.admin.value(query) != want && c.ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
		if time.Since(began) > time.Minute {
			c.fail(fmt.Errorf("%s: got %q for a minute, want %q", query, c.admin.value(query), want))
		}
	}
}

func (s *session) begin(token int) {
	s.do("BEGIN")
	s.do(recipe("token"), token)
}

// write runs a statement in a transaction of its own.
func (s *session) write(token int, statement string, args ...any) answer {
	s.begin(token)
	defer s.do("COMMIT") // rolls back after an error
	return s.exec(statement, args...)
}

// changelogSQL returns the blocks that the changelog gives those who pasted the old text.
func changelogSQL(t *testing.T) (upgrade, opening string) {
	changelog := string(frame.Must(os.ReadFile("../../../CHANGELOG.md")))
	_, section, _ := strings.Cut(changelog, `### If you pasted SQL from "Fence your table"`)
	section, _, _ = strings.Cut(section, "\n#")
	blocks := sqlBlocks(section)
	if len(blocks) != 2 {
		t.Fatalf("the changelog's section has %d blocks of SQL, want 2", len(blocks))
	}
	return blocks[0], blocks[1]
}

func TestTokenIsBoundAsANumberOrAsText(t *testing.T) {
	for _, kind := range []string{"bigint", "integer", "numeric", "text"} {
		onThePage(t, kind, func(c check) {
			// PREPARE declares the parameter's type, as JDBC and psycopg do. Our driver leaves it to the server.
			prepare := "PREPARE open(" + kind + ") AS "
			c.admin.do(prepare + recipe("token"))
			c.admin.do("BEGIN; EXECUTE open(42);" + change + "; COMMIT; DEALLOCATE open")
			c.shows("SELECT token FROM fencing.highest", "42")
			if kind != "text" {
				c.gives(c.admin.exec(prepare+oldToken), noSuchFunction)
			}
		})
	}
}

func TestForeignKeysWithAnActionNeedTheToken(t *testing.T) {
	for _, key := range []struct{ action, statement, want string }{
		{"ON DELETE CASCADE", "DELETE FROM users", noToken},
		{"ON DELETE SET NULL", "DELETE FROM users", noToken},
		{"ON UPDATE CASCADE", "UPDATE users SET id = 2", noToken},
		{"ON DELETE NO ACTION", "DELETE FROM users", ok},
	} {
		onThePage(t, key.action, func(c check) {
			c.admin.do("CREATE TABLE users (id int PRIMARY KEY); INSERT INTO users VALUES (1)")
			c.admin.do("ALTER TABLE reports ADD author int REFERENCES users " + key.action)
			c.gives(c.admin.exec(key.statement), key.want)
			c.gives(c.admin.write(42, key.statement), ok)
		})
	}
}

func TestTableOfAnotherRole(t *testing.T) {
	table, attach, _ := strings.Cut(recipe("trigger"), "\n\n")
	for name, right := range map[string]struct{ given, oldText string }{
		"owned":   {"ALTER TABLE reports OWNER TO fencer", ok},
		"granted": {"SET ROLE keeper; GRANT TRIGGER ON reports TO fencer", notAllowed},
	} {
		onThePage(t, name, func(c check) {
			s := c.session("roles")
			s.do(`DROP SCHEMA fencing CASCADE; DROP TABLE reports; CREATE ROLE fencer; CREATE ROLE keeper;
				GRANT CREATE ON DATABASE postgres TO fencer;` + table + "ALTER TABLE reports OWNER TO keeper")
			defer c.admin.do("DROP OWNED BY fencer, keeper CASCADE; DROP ROLE fencer, keeper")
			s.do("SET ROLE fencer;" + recipe("function"))
			c.gives(s.exec(attach), notAllowed)
			s.do("RESET ROLE;" + right.given + "; SET ROLE fencer")
			c.gives(s.exec(attach), ok)
			c.gives(s.exec(enableAlways), right.oldText)
			c.gives(c.admin.write(42, change), ok)
			c.gives(c.admin.write(41, change), staleToken)
		})
	}
}

func TestReadThenWrite(t *testing.T) {
	// In each case 42 reads, 41 sends a write, and 42 writes what it computed.
	for _, way := range []struct{ name, opening, lock, newer, older, stored string }{
		{"raised", recipe("raise"), "", ok, staleToken, "+new"},
		{"raised, for update", recipe("raise"), " FOR UPDATE", ok, staleToken, "+new"},
		{"not raised: an accepted write is lost", "", "", ok, ok, "+new"},
		{"not raised, for update: the stale write wins a deadlock", "", " FOR UPDATE", deadlockDetected, ok, "old"},
	} {
		onThePage(t, way.name, func(c check) {
			newer, older := c.session("42"), c.session("41")
			// The victim is whoever looks for a deadlock first once there is one. By default that is 42 if 41 has waited 1 s.
			newer.do("SET deadlock_timeout = '10ms'")
			older.do("SET deadlock_timeout = '1h'")
			newer.begin(42)
			newer.do(cmp.Or(way.opening, "SELECT"))
			seen := newer.value(readReport + way.lock)
			late := older.start(func() answer { return older.write(41, overwriteReport, "old") })
			c.gives(newer.exec(overwriteReport, seen+"+new"), way.newer)
			newer.do("COMMIT")
			c.gives(late.wait(), way.older)
			c.shows(readReport, way.stored)
		})
	}
}

func TestRaisingWaitsForAnOlderWriter(t *testing.T) {
	for level, want := range map[string]string{
		"read committed": ok, "repeatable read": serializationFailure, "serializable": serializationFailure,
	} {
		onThePage(t, level, func(c check) {
			newer, older := c.session("42"), c.session("41")
			older.begin(41)
			older.do(recipe("raise") + readReport + " FOR UPDATE")
			newer.do("SET default_transaction_isolation = '" + level + "'")
			newer.begin(42)
			raising := newer.start(func() answer { return newer.exec(recipe("raise")) })
			older.do(overwriteReport, "old")
			older.do("COMMIT")
			c.gives(raising.wait(), want)
			if want != ok {
				newer.do("ROLLBACK")
				newer.begin(42)
				newer.do(recipe("raise"))
			}
			if seen := newer.value(readReport); seen != "old" {
				c.t.Errorf("42 read %q, want the write of 41", seen)
			}
			newer.do("COMMIT")
		})
	}
}

func TestRaisedTokenLastsOnlyIfCommitted(t *testing.T) {
	for end, want := range map[string]string{"COMMIT": staleToken, "ROLLBACK": ok} {
		onThePage(t, end, func(c check) {
			c.admin.begin(42)
			c.admin.do(recipe("raise") + end)
			c.gives(c.admin.write(41, change), want)
		})
	}
}

func TestReadThenWriteWithTheConditionalUpdate(t *testing.T) {
	onThePage(t, "claim", func(c check) {
		c.admin.do(recipe("update"), 1, "first", 41)
		seen := c.admin.value(recipe("claim"), 1, 42)
		c.admin.do(recipe("update"), 1, "old", 41)
		c.shows("SELECT result FROM jobs", "first")
		if rows := c.must(c.admin.exec(recipe("claim"), 1, 41)).rows; rows != 0 {
			c.t.Errorf("41 claimed %d rows after 42", rows)
		}
		c.admin.do(recipe("update"), 1, seen+"+new", 42)
		c.shows("SELECT result FROM jobs", "first+new")
	})
}

func TestChangelogMendsEveryOldTrigger(t *testing.T) {
	upgrade, opening := changelogSQL(t)
	if want := recipe("token") + recipe("raise"); opening != want {
		t.Errorf("the changelog opens a transaction with\n%s\nthe page with\n%s", opening, want)
	}
	onThePage(t, "as the owner", func(c check) {
		const asReplica = "SET LOCAL session_replication_role = replica;" + change
		c.admin.do(enableAlways + `CREATE TABLE "Odd name" (); CREATE ROLE keeper;
			CREATE TRIGGER "Odd" BEFORE INSERT ON "Odd name" EXECUTE FUNCTION fencing.check_token('odd');
			CREATE TRIGGER off BEFORE INSERT ON jobs EXECUTE FUNCTION fencing.check_token('jobs');
			CREATE TRIGGER theirs BEFORE UPDATE ON jobs FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
			ALTER TABLE "Odd name" ENABLE ALWAYS TRIGGER "Odd", OWNER TO keeper; ALTER TABLE reports OWNER TO keeper;
			ALTER TABLE jobs DISABLE TRIGGER off, ENABLE ALWAYS TRIGGER theirs`)
		defer c.admin.do("DROP OWNED BY keeper; DROP ROLE keeper")
		c.gives(c.admin.write(42, change), ok)
		c.gives(c.admin.write(41, asReplica), staleToken)
		c.admin.do("SET ROLE keeper;" + upgrade + upgrade + "RESET ROLE") // a second run does no harm
		c.shows("SELECT string_agg(tgname || '=' || tgenabled::text, ' ' ORDER BY tgname) FROM pg_trigger",
			"Odd=O fence=O off=D theirs=A")
		c.gives(c.admin.write(41, change), staleToken)
		c.gives(c.admin.write(41, asReplica), ok)
	})
}

// subscribed runs a test whose lab subscribes to the tables of another database, where reports is fenced too and has row 1.
func subscribed(t *testing.T, name, tables, before string, test func(c check, publisher *session)) {
	onThePage(t, name, func(c check) {
		c.admin.do("CREATE DATABASE publisher")
		defer c.admin.do("DROP DATABASE publisher WITH (FORCE)")
		other := &servers.Server{URL: strings.Replace(server.URL, "/postgres?", "/publisher?", 1)}
		c.must(answer{err: inLab(c.ctx, other, func(l *lab) {
			l.createTables()
			l.admin.do("CREATE PUBLICATION p FOR TABLE " + tables)
			// Within one server, CREATE SUBSCRIPTION would wait for itself if it made the slot.
			l.admin.do("SELECT pg_create_logical_replication_slot('s', 'pgoutput')")
			c.admin.do("SET session_replication_role = replica; TRUNCATE reports; RESET session_replication_role;" + before)
			c.admin.do("CREATE SUBSCRIPTION s CONNECTION '" + other.URL + "' PUBLICATION p WITH (create_slot = false)")
			defer c.admin.do("DROP SUBSCRIPTION s")
			test(c, l.admin)
		})})
	})
}

func TestSubscriptions(t *testing.T) {
	const (
		ids = "SELECT string_agg(id::text, ' ' ORDER BY id) FROM reports"
		// Until then, changes would come with the first copy.
		copied = "SELECT bool_and(srsubstate = 'r') FROM pg_subscription_rel"
		failed = "SELECT %s_error_count > 1 FROM pg_stat_subscription_stats"
	)
	upgrade, _ := changelogSQL(t)
	subscribed(t, "the page's trigger lets all pass", "reports, fencing.highest", "", func(c check, publisher *session) {
		c.comesTo(copied, "true")
		c.shows(ids, "1")
		publisher.lab.must(publisher.write(42, `TRUNCATE reports; INSERT INTO reports VALUES (2), (3);
			UPDATE reports SET id = 4 WHERE id = 3; DELETE FROM reports WHERE id = 2`))
		c.comesTo(ids, "4")
		c.gives(c.admin.write(41, change), staleToken)
	})
	subscribed(t, "the old trigger stops them until the upgrade", "reports", enableAlways, func(c check, publisher *session) {
		c.comesTo(fmt.Sprintf(failed, "sync"), "true")
		c.shows(ids, "")
		c.admin.do(upgrade)
		c.comesTo(copied, "true")
		c.shows(ids, "1")

		c.admin.do(enableAlways)
		publisher.lab.must(publisher.write(42, "TRUNCATE reports"))
		publisher.lab.must(publisher.write(42, "INSERT INTO reports VALUES (2)"))
		c.comesTo(fmt.Sprintf(failed, "apply"), "true")
		c.shows(ids, "1")
		c.admin.do(upgrade)
		c.comesTo(ids, "2")
		c.gives(c.admin.write(41, change), ok) // fencing.highest was not published
	})
}
