package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/cmd/fence/internal/worksheet"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/renewal"
	"fence/fencekit/scenario"
	"fence/fencekit/trace"
	"fence/internal/golden"
	"fence/internal/lint/released"
	"fence/internal/signature"
	"fence/internal/testenv"
	"fence/report/views"
)

// The folder testdata/released lists what scripts rely on, and has files that each release wrote. go test -update only
// adds to the lists. The files are never written anew.

func TestReleasedCommandsAndFlagsStay(t *testing.T) {
	lines := released.Commands(rootcmd.NewRoot(new(cli.App)))
	for _, family := range families.All {
		for _, algorithm := range family.Algorithms {
			lines = append(lines, "fence run "+family.Name+"/"+algorithm.Name)
		}
	}
	released.Check(t, "testdata/released/commands.txt", lines, *golden.Update)
}

// TestReleasedValuesStay covers the names that scripts pass as arguments and as values of flags.
func TestReleasedValuesStay(t *testing.T) {
	var lines []string
	formats := regexp.MustCompile(`^output format: (\S+)`)
	EachCommand(rootcmd.NewRoot(new(cli.App)), func(c *cobra.Command) {
		if f := c.Flag("format"); f != nil && formats.MatchString(f.Usage) {
			for format := range strings.SplitSeq(formats.FindStringSubmatch(f.Usage)[1], "|") {
				lines = append(lines, c.CommandPath()+" -f "+format)
			}
		}
	})
	for _, family := range families.All {
		for _, knob := range family.Knobs {
			lines = append(lines, "fence run "+family.Name+" --set "+knob.Name)
		}
	}
	for _, name := range scenario.Shipped() {
		lines = append(lines, "fence run "+name)
	}
	for _, preset := range renewal.Presets() {
		lines = append(lines, "fence advise --preset "+preset.Name)
	}
	for name := range strings.SplitSeq(strings.Join(views.PostureNames(lease.Postures()), ","), ",") {
		lines = append(lines, "fence compare --postures "+name)
	}
	for _, topic := range worksheet.Topics() {
		lines = append(lines, "fence explain "+topic+" --variant")
	}
	released.Check(t, "testdata/released/values.txt", lines, *golden.Update)
}

// TestReleasedExitCodesStay uses numbers and not the constants, since scripts do.
func TestReleasedExitCodesStay(t *testing.T) {
	t.Chdir("testdata/released")
	for args, want := range map[string]int{
		"audit families/mutex.log":                                0,
		"audit lease.log":                                         1,
		"audit election.log":                                      1,
		"audit scheduler-a.log":                                   2,
		"audit no-such.log":                                       2,
		"audit misspelt.log --strict":                             3,
		"audit misspelt.log":                                      3,
		"audit misspelt.log --strict=false":                       0,
		"run mutex/maekawa -n 4 --explore --max-states 1000":      3,
		"advise --lease 15s --deadline 14.9s --pauses 40s":        1,
		"run mutex/coordinator":                                   0,
		"run mutex/block-nothing":                                 1,
		"run mutex/block-nothing --explore":                       1,
		"history history.edn":                                     0,
		"history txn/snapshot-isolation --seed 2":                 1,
		"advise --pauses pauses.csv":                              0,
		"compare --no-such-flag":                                  2,
		"explain sheets/txn-2pl.yaml":                             0,
		"explain sheet.yaml":                                      1,
		"audit scheduler-a.log --patterns patterns.yaml --strict": 3,
	} {
		if r := Fence(Words(args)...); r.Code != want {
			t.Errorf("fence %s: exit code %d, want %d\n%s", args, r.Code, want, r.Errors)
		}
	}
	if cli.ExitInterrupted != 130 {
		t.Errorf("exit code after an interrupt: got %d, want 130", cli.ExitInterrupted)
	}
}

// A dataRun is a command line whose output programs read, with the forms of that output.
type dataRun struct{ args, forms string }

// dataRuns has a run for each shape of output.
func dataRuns() []dataRun {
	const few, kept, log = " --trials 3", " testdata/released/", " testdata/released/messages.log"
	runs := []dataRun{
		{"run pause", "csv json chrome"}, {"schedule", "json"}, {"compare --print-params", "json"},
		{"audit" + kept + "lease.log", "json"}, {"audit" + kept + "postmortem.md", "json"},
		{"audit" + kept + "application.csv --map actor=worker,event=msg --words acquired=grant,saved=applied", "json"},
		{"audit" + kept + "scheduler-a.log" + kept + "scheduler-b.log --patterns" + kept + "patterns.yaml", "json"},
		{"audit" + kept + "scheduler-a.log --patterns" + kept + "patterns.yaml", "json"}, // which has a doubt
		// These have the fields that are left out when empty.
		{"audit" + kept + "workers", "json"}, {"audit" + kept + "misspelt.log", "json"},
		{"audit" + kept + "election.ndjson", "json"},
		{"audit" + kept + "0.6.0/downtime.log", "json"},
		{"schedule --sampling rare --seed 1", "json"}, {"control --end cut --trials 3", "csv"},
		// Which fields of their JSON are null depends on the machine.
		{"measure clock -d 100ms", "csv"}, {"measure pauses -d 100ms", "csv"},
	}
	tables := []string{
		"compare" + few, "sources" + few, "margin" + few, "drift" + few, "failover" + few, "control" + few, "trials" + few,
		"grid --vary lease=2s,3s" + few, "trials --top work_destroyed" + few, "claims --only pause.destroyed", "columns",
		"grid --vary lease=2s,3s --versus lease:2s --precision refused:10%" + few,
		"compare --sampling rare" + few, "margin --sampling rare" + few, "trials --sampling rare" + few,
		"grid --sampling rare --vary lease=2s,3s" + few, "grid --vary lease=2s,3s --heat work_destroyed_per_year" + few,
		"run three-processes --explore", "run --list", "run --list mutex",
		"advise --pauses 40s", "costs election -n 3 --runs 2 --algorithms bully --rows runs",
		"run mutex/coordinator", "run mutex/coordinator -n 2 --explore",
		"explain" + kept + "sheets",
		"causality" + log, "causality --of #0" + log, "causality --from #0 --to #3" + log, "causality --why #3" + log,
		"causality --concurrent" + log, "causality --edges" + log,
		"advise", "advise --pauses" + kept + "pauses.csv", "graph deadlock/ignore -n 5", "history txn/snapshot-isolation --seed 2",
		"advise --target 1/day --pauses" + kept + "pauses.csv", "advise --outages" + kept + "pauses.csv",
		"advise --preset shedlock --section 2m", "advise --outages 45s", "history" + kept + "history.edn",
		"snapshot solve exam", "snapshot exercise -n 4", "snapshot cut snapshot/chandy-lamport", "snapshot lattice two-edits",
		"time offsets clocksync/ntp -n 1", "time wedge clocksync/ntp -n 1", "time errors", "time precision", "time seismic",
		"time resync", "time compiler", "time elapsed", "time budget", "time truetime", "time lease", "time evidence", "time scales",
		"gps --fixes 3", "gps --fixes 3 --each", "atomicity crashes", "atomicity costs", "atomicity nested", "gps mirror", "promises",
		"gps" + kept + "gps.csv", "atomicity nested" + kept + "program.txt", "atomicity crashes" + kept + "program.txt",
		"clock" + log, "clock ../../data/clocks/drawn-tracking.log", "clock ../../data/clocks/drawn-syslog.log",
		"clock" + kept + "peerstats", "clock" + kept + "chrony-statistics",
	}
	for _, rows := range []string{"means", "runs", "takeovers", "1m"} {
		runs = append(runs, dataRun{"costs locks --algorithms etcd --runs 2 --set lead=20m --set check=clock " +
			"--set crash-every=5m --rows " + rows, "csv"})
	}
	for _, args := range tables {
		runs = append(runs, dataRun{args, "csv json"})
	}
	for _, family := range families.All {
		runs = append(runs,
			dataRun{"costs " + family.Name + " -n 3 --runs 2 --algorithms " + family.Algorithms[0].Name, "csv"},
			dataRun{"audit" + kept + "families/" + family.Name + ".log", "json"})
	}
	return runs
}

func TestReleasedFieldsCoverEveryCommand(t *testing.T) {
	runs, data := dataRuns(), regexp.MustCompile(`\b(csv|json)\b`)
	EachCommand(rootcmd.NewRoot(new(cli.App)), func(c *cobra.Command) {
		isRun := func(r dataRun) bool { return strings.HasPrefix("fence "+r.args+" ", c.CommandPath()+" ") }
		if f := c.Flag("format"); f != nil && data.MatchString(f.Usage) && !slices.ContainsFunc(runs, isRun) {
			t.Errorf("%s writes CSV or JSON: add it to dataRuns, then run go test -run Released -update", c.CommandPath())
		}
	})
}

// TestReleasedFieldsStay looks at what programs read: columns of CSV keep their names and places, fields of JSON their paths
// and types.
func TestReleasedFieldsStay(t *testing.T) {
	testenv.Slow(t)
	home := Getwd(t)
	var lines []string
	for _, c := range dataRuns() {
		for form := range strings.FieldsSeq(c.forms) {
			file := filepath.Join(t.TempDir(), "x."+form)
			r := Fence(append(Words(c.args), "--quiet", "-f", form, "-o", file)...)
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatalf("fence %s -f %s: %v; it says\n%s", c.args, form, err, r.Errors)
			}
			lines = append(lines, released.Fields(t, c.args+" "+form, text)...)
			if beside, err := os.ReadFile(file + ".meta.json"); err == nil {
				// An empty list does not show the type of its elements. The run with --end cut does.
				beside = bytes.Replace(beside, []byte(`"caveats": []`), []byte(`"caveats": [""]`), 1)
				lines = append(lines, released.Fields(t, c.args+" "+form+" meta.json", beside)...)
			}
		}
	}
	for name := range ReportFiles(t) {
		lines = append(lines, "report: file "+name)
	}
	released.Check(t, filepath.Join(home, "testdata/released/fields.txt"), lines, *golden.Update)
}

// TestReleasedFilesOpenWhole reads each kind of file that people keep. What is written again after reading is the same file,
// and what replays a run gives the run of that day.
func TestReleasedFilesOpenWhole(t *testing.T) {
	comment := regexp.MustCompile(`(?m)^#.*\n| # .*$`)
	t.Chdir("testdata/released")
	for _, c := range []struct{ args, want string }{
		{"lanes --schedule schedule.json -f log", "lease.log"},
		{"lanes --seed 7 --horizon 20s --end cut -f ndjson", "lease.ndjson"},
		{"run scenario.yaml --script messages.script -f log", "messages.log"},
		{"compare --params params.yaml --print-params", "params.yaml"},
		{"compare --params params.json --print-params", "params.yaml"},
		{"causality messages.log -f json", "causality.json"},
		{"snapshot solve exercise.yaml -f csv", "exercise.csv"},
		{"compare --params 0.4.0/params.yaml --print-params", "0.4.0/params.yaml"},
		{"compare --params 0.4.0/params.json --print-params", "0.4.0/params.yaml"},
		{"lanes --schedule 0.4.0/finish.json -f log", "0.4.0/finish.log"},
		{"lanes --schedule 0.4.0/rare.json -f log", "0.4.0/rare.log"},
		{"run 0.5.0/system.log -f log", "0.5.0/system.log"},
		// 0.6.0/leader.log is only read, below: its release on cancel was too short, so running it gives another log.
		{"run 0.6.0/partition.log -f log", "0.6.0/partition.log"},
		{"run 0.6.0/bully.log -f log", "0.6.0/bully.log"},
		{"run 0.6.0/raft.log -f log", "0.6.0/raft.log"},
		{"run 0.7.0/head-start.log -f log", "0.7.0/head-start.log"},
		{"lanes --schedule 0.8.0/rmw.json -f log", "0.8.0/rmw.log"},
		{"compare --params 0.8.0/params.yaml --print-params", "0.8.0/params.yaml"},
		{"lanes --schedule 0.9.0/warm.json -f log", "0.9.0/warm.log"},
		{"compare --params 0.9.0/params.yaml --print-params", "0.9.0/params.yaml"},
		{"lanes --schedule 0.10.0/long.json -f log", "0.10.0/long.log"},
		{"compare --params 0.10.0/params.yaml --print-params", "0.10.0/params.yaml"},
		{"compare --params 0.11.0/params.yaml --print-params", "0.11.0/params.yaml"},
		{"snapshot solve 0.6.0/exercise.yaml -f csv", "0.6.0/exercise.csv"},
	} {
		got, want := MustRun(t, append(Words(c.args), "--quiet")...), ReadFile(t, c.want)
		if strings.HasSuffix(c.want, "log") || strings.HasSuffix(c.want, "ndjson") { // whose first line has the command
			_, got, _ = strings.Cut(got, "\n")
			_, want, _ = strings.Cut(want, "\n")
		}
		if strings.HasSuffix(c.want, "yaml") { // whose comments are for people
			got, want = comment.ReplaceAllString(got, ""), comment.ReplaceAllString(want, "")
		}
		if got != want {
			t.Errorf("fence %s: got\n%s\nwant\n%s", c.args, got, want)
		}
	}
}

// TestReleasedRunsKeepTheirDefaults repeats runs of 0.11.0 whose command lines would now give another run, or be
// refused. Its incident.log is only read, because a fault that cannot recur now counts from the start of the run.
func TestReleasedRunsKeepTheirDefaults(t *testing.T) {
	t.Chdir("testdata/released/0.11.0")
	const scripted = "run locks/etcd -n 2 --set pause=file(storms.csv) --script each-hold.script"
	for args, log := range map[string]string{
		"lanes --schedule storms.json": "storms.log",      // pauses that were drawn independently
		"run each-hold.log":            "each-hold.log",   // a recorded pause in every hold
		"run warm.log":                 "warm.log",        // a warm-up, and recorded pauses at a given rate
		"run short-lead.log":           "short-lead.log",  // no warm-up, and the default outage
		"run look.log":                 "look.log",        // a poll period that does not follow renew
		"run uncorrected.log":          "uncorrected.log", // timings that Patroni would correct

		scripted + " --set pause-at=uniform(0.0,1.0)": "each-hold.log", // the changelog's step for a script
	} {
		r := Fence(Words(args + " --quiet -f log")...)
		_, got, _ := strings.Cut(r.Out, "\n") // the first line has the command
		_, want, _ := strings.Cut(ReadFile(t, log), "\n")
		if got != want {
			t.Errorf("fence %s: got\n%s%s\nwant\n%s", args, got, r.Errors, want)
		}
	}
}

// The parameter files of 0.11.0 state the rate that they took from a recording. --print-params now leaves that out, so
// this test compares the parameters themselves.
func TestReleasedParametersKeepTheirRecordings(t *testing.T) {
	t.Chdir("testdata/released/0.11.0")
	var want map[string]any
	if err := json.Unmarshal([]byte(ReadFile(t, "recorded.json")), &want); err != nil {
		t.Fatal(err)
	}
	want["failover-loses"] = []any{1.0, 2.0} // a schedule's notation for "1-2"
	for _, name := range []string{"recorded.yaml", "recorded.json"} {
		var schedule struct{ Params map[string]any }
		if err := json.Unmarshal([]byte(MustRun(t, "schedule", "--params", name, "-f", "json")), &schedule); err != nil {
			t.Fatal(err)
		}
		for key, value := range want {
			if got := schedule.Params[key]; !reflect.DeepEqual(got, value) {
				t.Errorf("%s: %s is %v, want %v", name, key, got, value)
			}
		}
	}
}

// TestReleasedLogsOpenWhole includes a log of each family, and one that was converted from an application's CSV file,
// with the events that were assumed on that day.
func TestReleasedLogsOpenWhole(t *testing.T) {
	t.Chdir("testdata/released")
	names := []string{"lease.log", "lease.ndjson", "messages.log", "history.log", "application.log",
		"application.ndjson", "election.log", "election.ndjson",
		"0.4.0/finish.log", "0.4.0/rare.log", "0.4.0/leader.log", "0.4.0/unread.log", "0.5.0/system.log",
		"0.6.0/leader.log", "0.6.0/bully.log", "0.6.0/raft.log", "0.6.0/downtime.log",
		"0.7.0/head-start.log", "0.7.0/release.log", "0.8.0/rmw.log", "0.9.0/warm.log", "0.10.0/long.log",
		"0.11.0/storms.log", "0.11.0/each-hold.log", "0.11.0/warm.log", "0.11.0/short-lead.log", "0.11.0/look.log",
		"0.11.0/uncorrected.log", "0.11.0/incident.log"}
	for _, file := range frame.Must(os.ReadDir("families")) {
		names = append(names, "families/"+file.Name())
	}
	for _, name := range names {
		write := trace.Write
		if strings.HasSuffix(name, ".ndjson") {
			write = trace.WriteNDJSON
		}
		if strings.HasPrefix(name, "families/") {
			MustRun(t, "audit", name)
		} else if strings.HasPrefix(name, "application") {
			if r := Fence("audit", name); r.Code != 1 || !strings.Contains(r.Out, "work_destroyed=1") {
				t.Errorf("fence audit %s: exit code %d\n%s%s", name, r.Code, r.Out, r.Errors)
			}
		}
		var again strings.Builder
		l, err := trace.Read(strings.NewReader(ReadFile(t, name)))
		if err == nil {
			err = write(&again, l)
		}
		if err != nil || again.String() != ReadFile(t, name) {
			t.Errorf("%s, read and written: %v; got\n%s", name, err, again.String())
		}
	}
}

// TestReleasedLessonsAndPatternsOpenWhole looks only for what the files say, since the words around it may change.
func TestReleasedLessonsAndPatternsOpenWhole(t *testing.T) {
	t.Chdir("testdata/released")
	const audit = "audit scheduler-a.log scheduler-b.log --patterns patterns.yaml"
	for _, c := range []struct {
		args string
		code int
		want []string
	}{
		{"explain lesson.yaml", 0, []string{"between the two phases", "Boss  crashes", "In doubt: A, B"}},
		{"explain lesson.yaml --question", 0, []string{"Who is in doubt?"}},
		{audit, cli.ExitFound, []string{"both held jobs for 5 s", "lock service unreachable", "10:02:00",
			"our scheduler never logs its renewals"}},
		{"audit scheduler-a.log --patterns patterns/starter.yaml", cli.ExitUnknown, []string{"scheduler-a"}},
		{"audit scheduler-a.log scheduler-b.log --patterns patterns/undecided.yaml", cli.ExitUnknown,
			[]string{"became leader of jobs"}},
		{"audit election.log", cli.ExitFound, []string{"both held kube-system/kube-scheduler for 17.5 s",
			"holder silent"}},
		{"audit 0.7.0/release.log", cli.ExitFound, []string{"both held ops/jobs for 77 s", "ReleaseOnCancel"}},
		{"audit election.ndjson", cli.ExitFound, []string{"both held the leader lock for 16.2 s", "holder silent"}},
		{"audit ../../../../data/elections/patroni-sigstop --patterns patterns/patroni.yaml", cli.ExitFound,
			[]string{"both held the leader lock for 16.2 s"}},
		{"audit ../../../../data/elections/k8s-sigstop --patterns patterns/client-go.yaml", cli.ExitFound,
			[]string{"both held kube-system/kube-scheduler for 17.5 s"}},
	} {
		r := Fence(Words(c.args)...)
		if r.Code != c.code || slices.ContainsFunc(c.want, func(s string) bool { return !strings.Contains(r.Out, s) }) {
			t.Errorf("fence %s: want exit code %d and %q; got %d\n%s%s", c.args, c.code, c.want, r.Code, r.Out,
				r.Errors)
		}
	}
}

// TestReleasedLessonsOfEachFamilyHold runs a lesson of each family, since each family has keys and steps of its own.
// Explain exits with 0 only if the outcome is the one that the lesson expects.
func TestReleasedLessonsOfEachFamilyHold(t *testing.T) {
	for _, name := range samples(t, "lessons*/*") {
		MustRun(t, "explain", name)
	}
}

// samples returns the paths of the released files that match a pattern.
func samples(t *testing.T, pattern string) []string {
	t.Helper()
	names := frame.Must(filepath.Glob(filepath.Join(Getwd(t), "testdata/released", pattern)))
	if len(names) == 0 {
		t.Fatalf("no released file matches %s", pattern)
	}
	return names
}

// TestReleasedSheetsKeepTheirMarks marks a sheet of each topic, filled in with the answers of its release. Explain
// exits with 0 only if the variant still has the same question, and every answer is right.
func TestReleasedSheetsKeepTheirMarks(t *testing.T) {
	for _, name := range samples(t, "sheets/*") {
		MustRun(t, "explain", name)
	}
	r := Fence("explain", "testdata/released/sheet.yaml")
	for _, want := range []string{"variant 17", "6 of 8 right", "1 wrong", "1 blank", "Ann"} {
		if !strings.Contains(r.Out, want) {
			t.Errorf("the marks of sheet.yaml lack %q:\n%s%s", want, r.Out, r.Errors)
		}
	}
}

// TestReleasedEvidencePatternsOpenWhole covers the keys for stalls, reasons, remedies, renewals and lapses. It reads
// the JSON, in which the causes are released values.
func TestReleasedEvidencePatternsOpenWhole(t *testing.T) {
	const losses, elections = "../../fencekit/leaders/testdata/losses/", "../../data/elections/"
	shedlock := filepath.Join(t.TempDir(), "jobs-1.log")
	WriteFile(t, shedlock, "2026-03-02 10:00:00.000 DEBUG Locked 'nightly', lock will be held at most until "+
		"2026-03-02T10:00:30Z\n2026-03-02 10:00:15.000 WARN Can't extend lock nightly\n"+
		"2026-03-02 10:01:00.000 DEBUG Task finished, lock 'nightly' released\n")
	for _, c := range []struct{ patterns, logs, want string }{
		{"client-go", elections + "k8s-sigstop", `"holder silent"`},
		{"patroni", elections + "patroni-clean", `"clean handover"`},
		{"etcd", losses + "etcd-text-slow-disk", `"slow disk"`},
		{"keepalived", losses + "keepalived-script-weight", `"health check failed"`},
		{"raft", losses + "consul-partition", `"lock service unreachable"`},
		{"redis", losses + "redis-partition", `"lock service unreachable"`},
		{"zookeeper", losses + "zookeeper-sigstop", `"holder silent"`},
		{"shedlock", shedlock, `"nightly"`},
	} {
		for _, file := range samples(t, "patterns-*/"+c.patterns+".yaml") {
			r := Fence("audit", c.logs, "--patterns", file, "-f", "json")
			if r.Code == cli.ExitBadInput || !strings.Contains(r.Out, c.want) {
				t.Errorf("%s: exit code %d, want %s in\n%s%s", file, r.Code, c.want, r.Out, r.Errors)
			}
		}
	}
}

// The key "stops serving" gives the time without a primary, both in a pattern file and in a converted log.
func TestReleasedDowntimeIsMeasured(t *testing.T) {
	t.Chdir("testdata/released")
	for _, args := range []string{
		"audit ../../../../data/elections/patroni-clean --patterns patterns-0.6.0/patroni.yaml",
		"audit 0.6.0/downtime.log",
	} {
		var got []struct {
			Leaders struct {
				Changes []struct {
					Downtime time.Duration `json:"downtime_ns"`
				}
			}
		}
		if err := json.Unmarshal([]byte(MustRun(t, Words(args+" -f json")...)), &got); err != nil {
			t.Fatal(err)
		}
		if changes := got[0].Leaders.Changes; len(changes) != 1 || changes[0].Downtime != 2581*time.Millisecond {
			t.Errorf("fence %s: got %+v, want one change with a downtime of 2.581 s", args, changes)
		}
	}
}

// TestReleasedReportsAreNotLogs puts each stored report beside the logs of an election.
func TestReleasedReportsAreNotLogs(t *testing.T) {
	log := ReadFile(t, "../../fencekit/leaders/testdata/losses/keepalived-kill/lb-1.log")
	for _, name := range samples(t, "reports*/*") {
		folder := t.TempDir()
		WriteFile(t, filepath.Join(folder, "lb-1.log"), log)
		WriteFile(t, filepath.Join(folder, filepath.Base(name)), ReadFile(t, name))
		if r := Fence("audit", folder); !strings.Contains(r.Out+r.Errors, "skipped as Fence's own output") {
			t.Errorf("%s was not skipped:\n%s%s", name, r.Out, r.Errors)
		}
	}
}

// The wording of a report can also identify it, so TestReleasedReportsAreNotLogs would miss a change to the marker.
func TestReleasedMarkersAreIntact(t *testing.T) {
	marked := slices.Concat(samples(t, "reports-0.4.0/*"), samples(t, "reports-0.6.0/history.txt"),
		samples(t, "reports-0.6.0/loss.[mt]*"), samples(t, "reports-0.7.0/advice.txt"),
		samples(t, "reports-0.8.0/advice.txt"))
	for _, name := range marked {
		text := ReadFile(t, name)
		if _, intact := signature.FindMarker([]byte(text), int64(len(text))); !intact {
			t.Errorf("%s has no intact marker", name)
		}
	}
}

// TestReleasedHistoriesOpenWhole finds the six committed transactions of one history, with their operations, in each form.
func TestReleasedHistoriesOpenWhole(t *testing.T) {
	t.Chdir("testdata/released")
	committed := regexp.MustCompile(`"type":"ok".*"T\w+"`)
	numbers := regexp.MustCompile(`\b\d+\b`) // of processes and values, which are given anew in writing
	operations := func(text string) []string {
		return slices.Sorted(slices.Values(committed.FindAllString(numbers.ReplaceAllString(text, "N"), -1)))
	}
	want := operations(ReadFile(t, "history.jsonl"))
	for _, name := range []string{"history.log", "history.edn", "history.jsonl"} {
		if got := operations(MustRun(t, "history", name, "-f", "jsonl")); len(got) != 6 || !slices.Equal(got, want) {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, want)
		}
	}
}

// TestReleasedFramesOpenWhole reads tables with the files beside them, and writes them again.
func TestReleasedFramesOpenWhole(t *testing.T) {
	for _, name := range []string{"testdata/released/compare.csv", "testdata/released/trials.json"} {
		again := filepath.Join(t.TempDir(), filepath.Base(name))
		f, err := frame.ReadFile(name)
		if err == nil {
			err = f.WriteFile(again)
		}
		if err != nil {
			t.Fatal(err)
		}
		if got, want := ReadFile(t, again), ReadFile(t, name); got != want {
			t.Errorf("%s, read and written: got\n%s\nwant\n%s", name, got, want)
		}
		// The columns of an old file get their roles when it is read. Everything else must be as it was.
		var got, want struct {
			Frame struct {
				Version int
				Caption string
				Columns []struct{ Name, Kind, Unit, Meaning, Method string }
			}
		}
		for file, into := range map[string]any{again: &got, name: &want} {
			if err := json.Unmarshal([]byte(ReadFile(t, file+".meta.json")), into); err != nil {
				t.Fatal(err)
			}
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s, its columns: got\n%v\nwant\n%v", name, got, want)
		}
	}
}
