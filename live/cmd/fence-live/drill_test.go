package main

import (
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/testenv"
	"fence/live/internal/drill"
	"fence/live/internal/servers"
	"fence/live/redis"
)

func holderOfKind(kind string) string {
	return frame.Must(os.Executable()) + " " + asHolder + " " + kind
}

// sideBySide runs subtests all at once. They only wait, and t.Parallel would run as many as there are cores.
func sideBySide(t *testing.T, tests map[string]func(*testing.T)) {
	var group sync.WaitGroup
	for name, test := range tests {
		group.Go(func() { t.Run(name, test) })
		time.Sleep(200 * time.Millisecond)
	}
	group.Wait()
}

// fileOf writes a temporary file.
func fileOf(t *testing.T, text string) string {
	name := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

// drilled runs each fault once, and sees that the audit of each log agrees with its row.
// It returns the table and the rows.
func drilled(t *testing.T, code int, flags, program string) string {
	t.Helper()
	folder := t.TempDir()
	out, _ := exits(t, code, fmt.Sprintf("drill --service redis --runs 1 --logs %s -o %[1]s/runs.csv %s -- %s",
		folder, flags, program))
	text := string(frame.Must(os.ReadFile(folder + "/runs.csv")))
	for _, row := range frame.Must(csv.NewReader(strings.NewReader(text)).ReadAll())[1:] {
		fault, outcome, margin, stale := row[0], drill.Outcome(row[3]), row[5], row[7]
		log, err := os.ReadFile(filepath.Join(folder, fault+"-1.ndjson"))
		if (err != nil) != (outcome == drill.NotTested) {
			t.Errorf("%v: its log: %v", row, err)
		} else if err == nil {
			report := frame.Must(audit.Lease(frame.Must(trace.Read(strings.NewReader(string(log))))))
			both, _ := report.Get("both_held")
			unlocked, _ := report.Get("unlocked_applied")
			seconds, _ := strconv.ParseFloat(margin, 64)
			if outcome == drill.TwoHeld && both == 0 || seconds > 0 && both > 0 && fault != "freeze" ||
				stale != "" && stale != fmt.Sprint(unlocked) {
				t.Errorf("%v: the audit has both_held %d and unlocked_applied %d", row, both, unlocked)
			}
		}
	}
	return strings.Join(strings.Fields(out), " ") + "\n" + text
}

func TestDrillTellsClientsApart(t *testing.T) {
	t.Parallel()
	patterns := fileOf(t, "acquires: took the helm\nloses: left the helm\n")
	const passed = `,1,[\d.]+,one holder,[\d.]+,[\d.]+,true,`
	const told, untold = `,two holders,[\d.]+,-[\d.]+,true,[1-9]\d*,`, `,two holders,[\d.]+,-[\d.]+,false,[1-9]\d*,`
	tests := map[string]func(*testing.T){"own service": drillsOwnService}
	add := func(kind string, code int, flags string, want ...string) {
		tests[kind] = func(t *testing.T) { shows(t, drilled(t, code, flags, holderOfKind(kind)), want...) }
	}
	add("correct", exitFine, "--strict", "one holder at a time under partition, reset, late-grant",
		"partition"+passed+"0,rose", "reset"+passed+"0,rose", `late-grant,.*,one holder,.*did not take the late grant`,
		`freeze,.*,two holders,`, "freeze: The frozen holder", `crash,.*,one holder,[\d.]+,,,0,rose`,
		`restart,.*,repeated,`, "tokens would not do for a fence")
	add("no-clock", exitFinding, "--faults partition", "partition.*"+untold, "not told while it was watched")
	add("ignores-errors", exitFinding, "--faults reset", "reset.*"+untold, "at once under reset")
	add("believes", exitFinding, "--faults late-grant", told+"rose", "believed a grant that had run out")
	add("incr", exitFinding, "--faults late-grant", told+"fell", "tokens would not do for a fence")
	add("writes-on", exitFinding, "--faults partition", told, "was told, and went on writing")
	add("no-exclusion", exitFinding, "--lease 1s", "without any fault, so none was tried",
		`\nnone,[^\n]*two holders[^\n]*\n$`)
	add("unmodified", exitFine, "--faults partition --patterns "+patterns, "partition"+passed+",none")
	add("tries-once", exitFine, "--faults partition", "partition"+passed+"0,rose,.*was started \\d+ times")
	add("again", exitFine, "--faults reset,late-grant --strict", "reset"+passed+"0,rose")
	add("no-renewal", exitFine, "--lease 5s --faults partition", "partition"+passed+"0,rose",
		"says nothing about longer work")
	tests["a lease that is longer than said"] = func(t *testing.T) {
		program := "env LOCK_LEASE_MS=60000 " + holderOfKind("no-clock")
		shows(t, drilled(t, exitBadInput, "--lease 500ms --faults partition", program), "partition,.*,no takeover,")
	}
	tests["one name for all runs"] = func(t *testing.T) {
		program := "env LOCK_NAME=always " + holderOfKind("believes")
		shows(t, drilled(t, exitFinding, "--faults late-grant --mark always", program), told+"rose")
	}
	sideBySide(t, tests)
}

func drillsOwnService(t *testing.T) {
	server := frame.Must(servers.Redis(t.Context()))
	defer server.Close()
	conn := frame.Must(redis.Dial(t.Context(), server.URL))
	defer conn.Close()
	flags := "--service-address " + server.URL + " --faults restart,"
	out := drilled(t, exitUntested, flags+"crash,late-grant --mark absent --strict", holderOfKind("correct"))
	shows(t, out, "restart,.*not tested,.*never restarted", "late-grant,.*not tested,.*--mark", "crash,.*one holder",
		"Not or not fully tested: restart and late-grant")
	if _, err := conn.Do(t.Context(), "PING"); err != nil {
		t.Errorf("the server was restarted: %v", err)
	}
	_, errs := exits(t, exitBadInput, "drill --service redis "+flags+"restart -- "+holderOfKind("correct"))
	shows(t, errs, "0 of 5 runs done, about \\d+ s left\n", "no fault took effect")
}

// Holders of a row with a lease, and of an advisory lock.
const (
	rowHolder = `sql() { psql -XAtqc "$1"; }
sql "create table if not exists leases (name text primary key, token int, ends timestamptz)"
ends="now() + interval '$LOCK_LEASE_MS ms'"
until token=$(sql "insert into leases values ('$LOCK_NAME', 1, $ends) on conflict (name) do update
	set token = leases.token + 1, ends = $ends where leases.ends < now() returning token") && [ "$token" ]
do sleep 0.2; done
echo "acquired $token"
while [ ! -e "$LOCK_STOP" ] && [ "$(timeout 2 psql -XAtqc "update leases set ends = $ends
	where name = '$LOCK_NAME' and token = $token and ends > now() returning 1")" ]; do echo write; sleep 0.3; done
echo lost`
	advisoryHolder = `psql -XAtq -c "select '' from pg_advisory_lock(hashtext('$LOCK_NAME'))" -c '\echo acquired' \
	-c '\! until [ -e "$LOCK_STOP" ]; do echo write; sleep 0.1; done' -c '\echo released'`
)

func TestDrillOnOtherServices(t *testing.T) {
	t.Parallel()
	advisory := "sh " + fileOf(t, advisoryHolder)
	shows(t, drilled(t, exitFinding, "--service postgres --lease 500ms --faults reset", advisory), "reset,.*two holders")
	if !testenv.Long() {
		return
	}
	shows(t, drilled(t, exitFinding, "--service postgres", advisory), "partition,.*no takeover",
		"late-grant,.*no takeover", "freeze,.*no takeover", "crash,.*one holder", "restart,.*two holders")
	const row = "--service postgres --lease 4s --faults partition"
	shows(t, drilled(t, exitFinding, row+",late-grant", "sh "+fileOf(t, strings.ReplaceAll(rowHolder, "timeout 2 ", ""))),
		"partition,.*two holders,.*,false,0,rose", "wrote no more, but was not told", "late-grant,.*,0,rose")
	shows(t, drilled(t, exitFine, row+",reset,crash,restart --strict", "sh "+fileOf(t, rowHolder)),
		"partition,.*one holder,.*,true,0,rose", "restart,.*one holder,.*rose")
	shows(t, drilled(t, exitFinding, "--service etcd",
		"etcdctl --endpoints {address} lock --ttl 3 {name} sh ../../examples/etcdctl/holder.sh"),
		"partition,.*two holders,.*,false,", "late-grant,.*two holders", "restart,.*one holder,.*rose,.*kept the lock")
}

func TestDrillWritesTableLanesAndPage(t *testing.T) {
	t.Parallel()
	tests := map[string]func(*testing.T){}
	for ending, want := range map[string]string{"md": `\| *none *\| *two holders`, "svg": `(?s)<svg.*two holders`,
		"html": `(?s)<table.*two holders.*<figure`} {
		tests[ending] = func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "drill."+ending)
			line := "drill --service redis --lease 1s -o " + file + " -- " + holderOfKind("no-exclusion")
			out, _ := exits(t, exitFinding, line)
			shows(t, out, `none +two holders`, `redis [\d.]+, lease 1s`)
			shows(t, string(frame.Must(os.ReadFile(file))), want)
		}
	}
	sideBySide(t, tests)
}

func TestDrillExplainsAProgramThatDoesNotPlay(t *testing.T) {
	t.Parallel()
	correct := holderOfKind("correct")
	tests := map[string]func(*testing.T){}
	for want, script := range map[string]string{
		"connected but printed nothing within 5s":               correct + " >/dev/null",
		`did not print "acquired" on standard output within 5s`: "echo hello; " + correct + " >/dev/null",
		"never connected within 5s":                             "sleep 600",
		"has the lock, but never connected":                     "echo acquired; sleep 600",
		"floods its output":                                     "yes noise",
		`with exit status 7 (its last line is "oh no")`:         "echo oh no >&2; exit 7",
		"gave up the lock after":                                `touch "$LOCK_STOP"; ` + correct,
		"a second copy of the program did not ask":              `mkdir "$0.taken" || sleep 600; ` + correct,
	} {
		tests[want] = func(t *testing.T) {
			patience := "30s" // is not waited out
			if strings.Contains(want, "within") || strings.Contains(want, "second") {
				patience = "5s"
			}
			refuses(t, "drill --service redis --lease 1s --patience "+patience+" -- sh "+fileOf(t, script), want)
		}
	}
	sideBySide(t, tests)
}

func TestDrillRefusesBadInput(t *testing.T) {
	file := fileOf(t, "loses: only\n")
	for flags, want := range map[string]string{
		"--service=":                       "choose one of etcd, redis, postgres",
		"--lease 1ms":                      "--lease is 1ms",
		"--runs 0":                         "--runs is 0",
		"--patience 0":                     "--patience is 0s",
		"--faults=":                        "--faults is empty",
		"--faults partiton":                `did you mean "partition"?`,
		"--patterns " + file + ".absent":   "--patterns: ",
		"--patterns " + file:               "under acquires or leads",
		"-o drill.doc":                     `the extension of --output is "doc"`,
		"-f png":                           "needs a file",
		"-o " + file + "/drill.csv":        file,
		"--logs " + file + "/logs":         "--logs: ",
		"--service-address ftp://:secret@": "cannot parse the address",
		"--":                               "cannot start the program",
	} {
		refuses(t, "drill --service redis "+flags+" ./absent", want)
	}
	refuses(t, "drill --service redis", "no program to drill")
}

// Only the check of the flags runs here, so that even a broken guard would connect to nothing.
func TestDrillGuardsItsAddress(t *testing.T) {
	for flags, want := range map[string]string{"": "db.invalid is not a loopback address", "--i-know": "<nil>"} {
		var d drillCommand
		cmd := new(cobra.Command)
		d.addFlags(cmd)
		flags = "--service redis --service-address redis://db.invalid " + flags
		if err := cmd.ParseFlags(strings.Fields(flags)); err != nil {
			t.Fatal(err)
		}
		d.Command = []string{"true"}
		shows(t, fmt.Sprint(d.check(cmd)), want)
	}
}

func TestDrillProgressRewritesOneLineOnATerminal(t *testing.T) {
	var out strings.Builder
	p := drillProgress{w: &out, rewrites: true, runs: 2}
	p.count(&drill.Result{Fault: drill.None}, 3*time.Minute)
	p.count(&drill.Result{Fault: drill.Faults()[0]}, 12*time.Second)
	const want = "\r\x1b[K0 of 2 runs done, about 3 min left\r\x1b[K1 of 2 runs done, about 10 s left"
	if out.String() != want {
		t.Errorf("got %q, want %q", &out, want)
	}
}
