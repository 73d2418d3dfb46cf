package pglab

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/txn/history"
	"fence/internal/testenv"
	"fence/live/internal/servers"
)

var server *servers.Server

func TestMain(m *testing.M) {
	server = frame.Must(servers.Postgres(context.Background(), "autovacuum=off",
		"wal_level=logical", "wal_retrieve_retry_interval=50ms")) // a subscription starts its workers at that interval
	m.Run()
	if err := server.Close(); err != nil {
		log.Fatal(err)
	}
}

func expect[T frame.Value](t *testing.T, f frame.Frame, column string, want ...T) {
	t.Helper()
	if got := frame.Must(frame.Col[T](f, column)); !slices.Equal(got, want) {
		t.Errorf("%s: got %v, want %v", column, got, want)
	}
}

func ExampleLastSeat() {
	f := frame.Must(LastSeat(context.Background(), server))
	fmt.Print(string(frame.Must(f.Bytes("csv"))))
	// Output:
	// method,isolation,sold,seats_left,error
	// conditional update,read committed,1,0,""
	// "read, then write",read committed,2,0,""
	// "read, then write",repeatable read,1,0,could not serialize access due to concurrent update
}

func sqlBlocks(markdown string) (blocks []string) {
	for _, match := range regexp.MustCompile("(?s)```sql\n(.*?)```").FindAllStringSubmatch(markdown, -1) {
		blocks = append(blocks, match[1])
	}
	return blocks
}

func TestPageHasTheSQLThatRuns(t *testing.T) {
	blocks := sqlBlocks(string(frame.Must(os.ReadFile("../../../docs/guide/fence-your-table.md"))))
	names := strings.Fields("table update upsert function trigger token raise claim")
	if len(blocks) != len(names) {
		t.Fatalf("the page has %d blocks of SQL, want %d", len(blocks), len(names))
	}
	for i, name := range names {
		if blocks[i] != recipe(name) {
			t.Errorf("block %d of the page differs from sql/%s.sql", i+1, name)
		}
	}
}

func TestOnlyFencesRefuse41After42(t *testing.T) {
	f := frame.Must(Tokens(t.Context(), server))
	expect(t, f, "b_waited", slices.Repeat([]bool{true}, 12)...)
	expect(t, f, "b_applied", true, false, false, false, true, true, true, true, true, true, true, true)
	expect(t, f, "stored", strings.Fields("B A A A  B B B B  B B B B")...)
}

func TestTriggerAndItsLimits(t *testing.T) {
	const stale = "fencing token 41 is stale"
	expect(t, frame.Must(Trigger(t.Context(), server)), "error",
		"no fencing token: set fencing.token in this transaction", "", stale, stale, stale, stale,
		"must be owner of table reports", "permission denied for schema fencing", "",
		stale, "", // the owner
		"", "") // the superuser
}

func TestCostIsARatioToUnfenced(t *testing.T) {
	ratios := frame.Must(frame.Col[float64](frame.Must(Cost(t.Context(), server, 3)), "ratio"))
	if len(ratios) != len(methods) || ratios[0] != 1 || slices.Min(ratios) <= 0 {
		t.Errorf("ratios %v", ratios)
	}
	if _, err := Cost(t.Context(), server, 0); err == nil {
		t.Error("no error for 0 writes")
	}
}

func TestAnomaliesAreThoseOfTheManual(t *testing.T) {
	random := 10
	if testenv.Long() {
		random = 1000
	}
	for _, o := range frame.Must(Isolation(t.Context(), server, 1, random)) {
		if err := history.Reject(o.Log); err != nil || (o.Anomalies > 0) != o.Allowed {
			t.Errorf("%s at %s: %d anomalies, allowed %v, error %v\n%v", o.Probe, o.Level, o.Anomalies, o.Allowed, err, o.Log.Events)
		}
	}
}

func TestPGLocksShowTheDeadlock(t *testing.T) {
	f, _, err := Deadlock(t.Context(), server)
	if err != nil {
		t.Fatal(err)
	}
	for _, column := range []string{"waits_for", "pg_blocking_pids"} {
		expect(t, f, column, "T1>T2 T2>T3 T4>T1", "T1>T2 T2>T3 T3>T1 T4>T1", "T1>T2 T4>T1", "T1>T2 T4>T1", "")
	}
	expect(t, f, "verdict", "OK", "Violated", "OK", "OK", "OK")
}

func TestInterruptEndsAWait(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	err := inLab(ctx, server, func(l *lab) {
		const lock = "SELECT pg_advisory_lock(1)"
		l.admin.do(lock)
		s := l.session("A")
		waiting := s.start(func() answer { return s.exec(lock) })
		interrupt()
		l.must(waiting.wait())
	})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want the interruption", err)
	}
}
