package main

import (
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/spf13/cobra"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/testenv"
	"fence/live/backend"
	"fence/live/internal/etcd"
	"fence/live/internal/sqldb"
	"fence/live/redis"
)

const staleWriteSchedule = " --schedule ../../../data/schedules/stale-write.json"

// TestMain lets the test binary stand in for the program, which starts itself for each client.
func TestMain(m *testing.M) {
	if os.Getenv("FENCE_LIVE_AS_PROGRAM") != "" {
		main()
	}
	os.Setenv("FENCE_LIVE_AS_PROGRAM", "1")
	m.Run()
}

// exits runs a command line that must end with a code.
func exits(t *testing.T, code int, line string) (stdout, stderr string) {
	t.Helper()
	var out, errs strings.Builder
	if got := run(t.Context(), new(backend.Ledger), strings.Fields(line), &out, &errs); got != code {
		t.Fatalf("%s: exit code %d, want %d\n%s%s", line, got, code, &out, &errs)
	}
	return out.String(), errs.String()
}

func refuses(t *testing.T, line, want string) {
	t.Helper()
	out, errs := exits(t, exitBadInput, line)
	if out != "" || strings.Count(errs, "\n") != 1 || !strings.Contains(errs, want) || strings.Contains(errs, "secret") {
		t.Errorf("%s: got %q and %q, want one line with %q", line, out, errs, want)
	}
}

func shows(t *testing.T, out string, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(out) {
			t.Errorf("no %q in\n%s", pattern, out)
		}
	}
}

// usersServers stand for servers that a user runs. The tests share them, since starting one takes seconds.
type usersServers map[string][]string

func (u usersServers) flags(service, store string) string {
	line := "--i-know --lease 50ms --patience 2m --service " + service + " --store " + store
	for _, address := range u[service] {
		line += " --service-address " + address
	}
	for _, address := range u[store] {
		line += " --store-address " + address
	}
	return line
}

func TestOnRealServers(t *testing.T) {
	t.Parallel()
	var temporary backend.Temporary
	defer temporary.Close()
	u, ctx := usersServers{}, t.Context()
	for _, kind := range backend.Services {
		u[kind] = frame.Must(temporary.Backend(ctx, kind)).Addresses
	}
	e, r, db := etcd.New(u["etcd"][0]), frame.Must(redis.Dial(ctx, u["redis"][0])), frame.Must(sqldb.Postgres(ctx, u["postgres"][0]))
	defer r.Close()
	defer db.Close()
	frame.Must(e.Put(ctx, "theirs", "1", 0))
	frame.Must(r.Do(ctx, "SET", "theirs", 1))

	t.Run("stale write", u.staleWrite)
	t.Run("seeds", u.seeds)
	t.Run("wrong password", u.wrongPassword)
	t.Run("interrupt", func(t *testing.T) { stopInAPause(t, u.flags("etcd", "postgres"), syscall.SIGINT) })

	for i, address := range u["redlock"] {
		member := frame.Must(redis.Dial(ctx, address))
		defer member.Close()
		if n := frame.Must(member.Int(ctx, "DBSIZE")); n != 0 {
			t.Errorf("server %d of the Redlock has %d keys", i, n)
		}
	}
	var keys struct{ Count string }
	var tables int
	errEtcd := e.Call(ctx, "kv/range", etcd.Object{"key": []byte{0}, "range_end": []byte{0}}, &keys)
	errSQL := db.QueryRow(`SELECT count(*) FROM pg_stat_user_tables`).Scan(&tables)
	if n := frame.Must(r.Int(ctx, "DBSIZE")); n != 1 || keys.Count != "1" || tables != 0 || errSQL != nil {
		t.Errorf("want only the user's keys; Redis has %d, etcd %s (%v), PostgreSQL %d tables (%v)", n, keys.Count, errEtcd, tables, errSQL)
	}
}

func (u usersServers) staleWrite(t *testing.T) {
	for store, service := range map[string]string{"sqlite": "etcd", "postgres": "postgres", "etcd": "redis", "redis": "redlock", "file": "redis"} {
		for posture, counter := range map[string]string{"unprotected": "work_destroyed", "fencing": "refused"} {
			logs := t.TempDir()
			out, _ := exits(t, exitFine, u.flags(service, store)+staleWriteSchedule+" --posture "+posture+" --logs "+logs)
			shows(t, out, `\n`+counter+` +1 +1 +none`, `\nboth_held +1 +1 `)
			shows(t, out, map[string]string{"unprotected": `^Work was destroyed .*C1`,
				"fencing": `^No unlocked write .* refused 1`}[posture])
			text := string(frame.Must(os.ReadFile(filepath.Join(logs, "stale-write."+posture+"."+service+"-"+store+".ndjson"))))
			log := frame.Must(trace.Read(strings.NewReader(text)))
			if n, _ := frame.Must(audit.Of(log)).Get(counter); n != 1 || strings.Contains(text, "127.0.0.1") || strings.Contains(text, "data/") {
				t.Errorf("want %s 1 and no address or path in\n%s", counter, text)
			}
		}
	}
}

// seeds relies on the exit code, which says that no difference is unexplained.
func (u usersServers) seeds(t *testing.T) {
	lines := []string{u.flags("redis", "etcd") + " --posture strict", u.flags("postgres", "redis") + " --posture check+fencing"}
	if testenv.Long() {
		for i, service := range backend.Services {
			for k, store := range backend.Stores {
				posture := []string{"unprotected", "check", "fencing", "strict", "check+fencing"}[(i+k)%5]
				lines = append(lines, u.flags(service, store)+" --posture "+posture)
			}
		}
	}
	for _, line := range lines {
		out, _ := exits(t, exitFine, line+" --seed 2 --schedules 2 -f json") // 2 has a grant after the horizon
		var rows []struct {
			Counter         string
			Real, Simulated int
		}
		if err := json.Unmarshal([]byte(out), &rows); err != nil || rows[0].Counter != "grants" || rows[0].Real < 40 {
			t.Errorf("%s: %v in %s", line, err, out)
		}
	}
}

func (u usersServers) wrongPassword(t *testing.T) {
	for _, kind := range []string{"etcd", "redis", "postgres"} {
		address := frame.Must(url.Parse(u[kind][0]))
		address.User = url.UserPassword("fence", "secret")
		refuses(t, "--service "+kind+" --service-address "+address.String(), "right user and password")
	}
}

func TestFileCannotFenceASlowWrite(t *testing.T) {
	t.Parallel()
	const line = "--service redis --lease 10ms --schedule ../../../data/live/slow-wire.json --store "
	out, _ := exits(t, exitFine, line+"file")
	shows(t, out, `work_destroyed +1 +0 +rename`, "a file cannot fence")
	out, _ = exits(t, exitFine, line+"sqlite")
	shows(t, out, `work_destroyed +0 +0 +none`)
}

func TestBrokenClientIsCaughtAndShrunk(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	goClient := filepath.Join(folder, "client")
	if out, err := testenv.Go("build", "-buildvcs=false", "-o", goClient, "../../examples/goclient").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	const line = "trial --service redis --store redis --lease 10ms --patience 2m "
	out, _ := exits(t, exitFinding, line+"--seed 2 --logs "+folder+" -- "+goClient+" --broken")
	shows(t, out, `"one holder at a time" in seed-2, which has 29 attempts`, "Shrunk to 2 attempts: after releasing its expired lease")
	for _, client := range []string{goClient, "python3 -S ../../examples/python/client.py"} {
		again := line + "--schedule " + folder + "/shrunk.json -- " + client
		exits(t, exitFinding, again+" --broken")
		out, _ := exits(t, exitFine, again)
		shows(t, out, "kept every rule", "Grants 2, pauses 1")
	}
}

func TestReplayRefusesBadInput(t *testing.T) {
	old := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, `{"etcdserver":"3.2.26"}`) }))
	defer old.Close()
	// A socket that is bound and does not listen is a port of our own at which nothing runs.
	socket := frame.Must(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0))
	defer syscall.Close(socket)
	if err := syscall.Bind(socket, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		t.Fatal(err)
	}
	down := fmt.Sprint("127.0.0.1:", frame.Must(syscall.Getsockname(socket)).(*syscall.SockaddrInet4).Port)
	silent := frame.Must(net.Listen("tcp", "127.0.0.1:0"))
	defer silent.Close()
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	for _, c := range [][2]string{
		{"--service zookeeper", "choose one of etcd"},
		{"--service etcd --posture validated", "use fencing"},
		{"--service etcd --seed 2" + staleWriteSchedule, "cannot be given with --seed"},
		{"--service etcd --schedule root.go", "root.go: "},
		{"--service etcd --service-address " + old.URL, "3.2.26 is too old; use 3.4"},
		{"--service etcd --service-address http://" + down, "start it"},
		{"--service redis --service-address redis://" + old.Listener.Addr().String(),
			"no other program uses that port"},
		{"--service redis --store postgres --store-address postgres://u:secret@" + down, "start it"},
		{"trail", `did you mean "trial"? fence-live -h`},
		{"redis://:secret@" + down, "unknown command"},
		{"--service redis --service-address redis://:secret%@" + down,
			"[:PASSWORD@]HOST:PORT, and in a password write %25"},
		{"--service redis --store-address redis://" + down, "needs --store"},
		{"--patience 20ms --service redis --service-address redis://" + silent.Addr().String(), "no answer within 20ms"},
		{"--patience 20ms --service postgres --service-address postgres://" + silent.Addr().String(), "no answer within 20ms"},
		{"trial --service redis -- false", "(exit status 1)\n"},
		{"trial --service redis", "no client to test"},
		{"trial --service redis -- ./missing", "cannot start the client"},
	} {
		refuses(t, c[0], c[1])
	}
	if left := frame.Must(os.ReadDir(temporary)); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

// Only the check of the flags runs here, so that even a broken guard would connect to nothing.
func TestBothAddressesAreGuarded(t *testing.T) {
	for _, flag := range []string{"--service-address", "--store-address"} {
		var r rig
		cmd := new(cobra.Command)
		r.addFlags(cmd, 1)
		if err := cmd.ParseFlags([]string{"--service=redis", "--store=redis", flag, "redis://db.invalid"}); err != nil {
			t.Fatal(err)
		}
		shows(t, fmt.Sprint(r.check(cmd.Flags())), flag+": db.invalid is not a loopback address; add --i-know")
	}
}

func TestPGVariablesDoNotReachOurServer(t *testing.T) {
	t.Parallel()
	cmd := exec.Command(frame.Must(os.Executable()), strings.Fields("--service postgres --lease 10ms"+staleWriteSchedule)...)
	cmd.Env = append(os.Environ(), "PGSSLCRL=x", "PGOPTIONS=-c default_transaction_read_only=on")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestAnOutputNeverReplacesAnInput(t *testing.T) {
	const patterns = "program: ours\nacquires: became leader\n"
	name := filepath.Join(t.TempDir(), "patterns.txt")
	if err := os.WriteFile(name, []byte(patterns), 0o666); err != nil {
		t.Fatal(err)
	}
	refuses(t, "drill --service redis --patterns "+name+" -o "+name+" -- true", "is a file that this command reads")
	if text, _ := os.ReadFile(name); string(text) != patterns {
		t.Errorf("the pattern file holds %q", text)
	}
}
