package main

import (
	"flag"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/logfile"
	"fence/fencekit/trace"
	"fence/internal/lint/released"
	"fence/live/backend"
)

var update = flag.Bool("update", false, "add what is new to the released lists; nothing is taken out of them")

// kept has the lists of what is released, and files that the released program wrote. Those are never written anew.
const kept = "testdata/released/"

// TestReleasedNamesStay covers the names of this module that the user docs show.
func TestReleasedNamesStay(t *testing.T) {
	released.CheckNames(t, kept+"names.txt", released.Names(t, "../../..."), *update)
}

func TestReleasedCommandsAndFlagsStay(t *testing.T) {
	root := newRoot(new(backend.Ledger))
	root.AddCommand(experiments()...)
	released.Check(t, kept+"commands.txt", released.Commands(root), *update)
}

// TestReleasedFieldsStay runs each experiment once, since each starts a server. Its JSON has the names of its CSV.
func TestReleasedFieldsStay(t *testing.T) {
	t.Parallel()
	var lines []string
	add := func(code int, command, form, more string) {
		out, _ := exits(t, code, command+" -f "+form+" "+more)
		lines = append(lines, released.Fields(t, command+" "+form, []byte(out))...)
	}
	for _, form := range []string{"csv", "json"} {
		add(exitFine, "--service redis", form, "--lease 10ms"+staleWriteSchedule)
		add(exitFinding, "linear", form, staleWriteLog)
	}
	add(exitFinding, "drill", "csv", "--service redis --lease 1s -- "+holderOfKind("no-exclusion"))
	add(exitFine, "drill", "json", "--service redis --faults reset --runs 1 -- "+holderOfKind("correct")) // no field is null
	short := map[string]string{"sql-cost": "--writes 3", "isolation": "--random 1"}
	for _, c := range experiments() {
		if c.Name() != "linear" {
			add(exitFine, c.Name(), "csv", short[c.Name()])
		}
	}
	trial := strings.TrimPrefix(trialOnRedis, "trial") + staleWriteSchedule
	add(exitFine, "trial", "json", trial+changedClient(t, "send {self.token}", "abort"))
	add(exitFinding, "trial", "json", trial+changedClient(t, "send {self.token}", "send 99"))
	released.Check(t, kept+"fields.txt", lines, *update)
}

// drillLog was kept by drill --logs. Its holder went on writing while its rival had the lock.
const drillLog = "partition-1.ndjson"

func TestReleasedDrillLogKeepsItsVerdict(t *testing.T) {
	report := frame.Must(audit.Of(frame.Must(logfile.Read(kept + drillLog))))
	if got := report.Verdicts[0]; got.Outcome != audit.Violated {
		t.Errorf("%s: got %v, want a violation of mutual exclusion", drillLog, got)
	}
}

// Each fault has events of its own. The holder in these logs has tokens, and checks its lock before each write.
func TestReleasedLogsOfEachFaultOpenWhole(t *testing.T) {
	for fault, want := range map[string]audit.Outcome{
		"reset": audit.OK, "crash": audit.OK, "restart": audit.OK,
		"late-grant": audit.Violated, "freeze": audit.Violated,
	} {
		path := kept + "0.11.0/" + fault + "-1.ndjson"
		log := frame.Must(logfile.Read(path))
		var again strings.Builder
		if err := trace.WriteNDJSON(&again, log); err != nil {
			t.Fatal(err)
		}
		if again.String() != string(frame.Must(os.ReadFile(path))) {
			t.Errorf("%s, read and written: got\n%s", path, &again)
		}
		if got := frame.Must(audit.Of(log)).Verdicts[0]; got.Outcome != want {
			t.Errorf("%s: got %v, want mutual exclusion to be %v", path, got, want)
		}
	}
}

// TestReleasedExitCodesStay holds the numbers that scripts test. The other tests use the constants.
func TestReleasedExitCodesStay(t *testing.T) {
	got := [...]int{exitFine, exitFinding, exitBadInput, exitUntested, exitInterrupted}
	if want := [...]int{0, 1, 2, 3, 130}; got != want {
		t.Errorf("exit codes: got %v, want %v", got, want)
	}
}

func TestReleasedFilesOpenWhole(t *testing.T) {
	const run = "stale-write.unprotected.redis-sqlite.ndjson"
	for _, name := range []string{run, "waits.log", "isolation.log", drillLog} {
		write := map[string]func(io.Writer, *trace.Log) error{".log": trace.Write, ".ndjson": trace.WriteNDJSON}[filepath.Ext(name)]
		text := string(frame.Must(os.ReadFile(kept + name)))
		var again strings.Builder
		if err := write(&again, frame.Must(trace.Read(strings.NewReader(text)))); err != nil || again.String() != text {
			t.Errorf("%s, read and written: %v; got\n%s", name, err, &again)
		}
	}
	for name, code := range map[string]int{run: exitFinding, "quorum.edn": exitFine} {
		got, _ := exits(t, code, "linear -f csv "+kept+name)
		if want := string(frame.Must(os.ReadFile(kept + name + ".linear.csv"))); got != want {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, want)
		}
	}
}
