package main

import (
	"path/filepath"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/families"
	"fence/internal/golden"
	"fence/internal/testenv"
)

func TestAnAuditAnswersFirstAndOnce(t *testing.T) {
	t.Chdir("../..")
	if !strings.Contains(ReadFile(t, "docs/reference/file-formats.md"), RowsAudit) {
		t.Fatal("the manual has another command")
	}
	r := Fence(Words(RowsAudit)...)
	first, _, _ := strings.Cut(r.Out, "\n")
	if n := strings.Count(r.Out+r.Errors, "\n"); n > 40 || r.Code != cli.ExitFound ||
		!strings.Contains(first, "9.25 s") {
		t.Errorf("exit code %d and %d lines:\n%s%s", r.Code, n, r.Out, r.Errors)
	}
	said, at := strings.Join(strings.Fields(r.Out+r.Errors), " "), 0
	for _, once := range []string{first, "5 12:00:40.250 ",
		"findings: 10 ", "no work destroyed Violated", "no lost update Unknown", "counters: grants=2",
		"each row names the worker"} {
		if strings.Count(said, once) != 1 || strings.Index(said, once) < at {
			t.Errorf("%q is not said once and in its place:\n%s%s", once, r.Out, r.Errors)
		}
		at = strings.Index(said, once)
	}
	golden.Check(t, "testdata/audit-rows.txt", r.Out+r.Errors)
	all := Fence(Words(RowsAudit + " --all")...).Out
	for _, rest := range []string{"Who held what", "fence on writes", "stale_token_applied: "} {
		if !strings.Contains(all, rest) {
			t.Errorf("--all lacks %q", rest)
		}
	}
	golden.Check(t, "testdata/audit-rows-all.txt", all)
}

// Who tries a margin wants to see what it does.
func TestABriefAuditShowsTheMarginThatIsTried(t *testing.T) {
	for args, want := range map[string]string{"": " 3 s", " --margin 2s": "\nmargin 2 s  "} {
		if out := Fence(Words("audit ../../docs/reference/audits.md" + args)...).Out; !strings.Contains(out, want) {
			t.Errorf("%q: want %q in\n%s", args, want, out)
		}
	}
}

func TestCommandsBeginWithTheirAnswer(t *testing.T) {
	testenv.Slow(t)
	for args, want := range map[string]string{
		"compare --postures all": "Four postures stop all the damage: " +
			"fencing, strict, check+fencing, validated.",
		"compare --sources none": "No write destroys newer work in " +
			"these 150 trials, even with no protection.",
		"compare --trials 10": "10 trials are too few to tell an " +
			"expiry check from fencing. Try --trials 1000.",
		"compare --trials 1": "One trial is too few to tell no protection from fencing.",
		"compare --rmw --end cut": "Every posture loses updates: check " +
			"31, fencing 163, unprotected 936. To fence",
		"compare --rmw --postures all": "Only validation stops all the damage in these 150 trials.",
		"compare --failover lossy --end cut": "Every posture overwrites newer " +
			"work: check 22, fencing 68, unprotected 609.",
		"compare --postures check --end cut": "Newer work is destroyed 11 times with a check.",
		"compare --horizon 1ms --end cut":    "No client attempts a write",
		"sources --wide":                     "When each fault is tested alone, only pauses destroy newer work.",
		"sources --trials 1":                 "One trial is too few to tell which faults cause the damage.",
		"sources --rmw": "When each fault is tested alone, " +
			"only pauses and network delay lose updates.",
		"margin --trials 80": "80 trials " +
			"are too few to show whether a margin reduces the damage.",
		"margin --trials 100 --margins 1s --end cut": "A margin " +
			"of 1 s aborts 49 % of the writes.",
		"margin --trials 1000 --margins 1s,0s": "No margin up to 1 s stops all the damage.",
		"drift --trials 100":                   "100 trials are too few to show that a margin absorbs clock drift.",
		"failover -f md":                       "A failover that loses tokens breaks fencing.",
		"failover --postures unprotected":      "150 trials are too few to show whether lost tokens add to the",
		"explain --seed 7 --posture check":     "C1 is paused until its lease is over, and the check aborts its write.",
		"explain --seed 7 --sources none":      "C1 writes while it holds the lock",
		"costs mutex -n 2,5 --runs 2 --algorithms coordinator,ricart-agrawala": "With 5 processes, one entry to " +
			"the critical section costs 3 to 8 messages. Only ricart-agrawala (8 messages) is fair.",
		"run checkout":                          "In this run, 12 of 12 expectations hold.\n",
		"run mutex/block-nothing":               "In this run, 1 of 3 rules is violated (mutual exclusion)",
		"run mutex/coordinator --until 3ms":     "In this unfinished run, ",
		"run partition --explore":               "Over all orders of events, 2 of 5 expectations are violated",
		"run checkout --explore --max-states 3": "Over the orders explored so far, ",
	} {
		if r := Fence(Words(args)...); !strings.HasPrefix(r.Out, want) {
			t.Errorf("%s: want %q first, got\n%.300s%s", args, want, r.Out, r.Errors)
		}
	}
	for _, f := range families.All { // their frames have different columns
		out := MustRun(t, "costs", f.Name, "-n", "3", "--runs", "1", "--algorithms", f.Algorithms[0].Name, "--quiet")
		if !strings.HasPrefix(out, "With 3 processes, ") {
			t.Errorf("costs %s: got\n%.300s", f.Name, out)
		}
	}
}

func TestAnswersClaimNoMoreThanTheirTables(t *testing.T) {
	blamed := MustRun(t, Words("sources --trials 3 --failover lossy "+
		"--failover-every exp(3s) --warm-up 0s --brief")...)
	if strings.Contains(blamed, "clock drift alone") {
		t.Errorf("the failovers cause these unlocked writes, but got\n%s", blamed)
	}
	lost := MustRun(t, Words("failover --trials 20 --rmw --brief")...)
	if !strings.Contains(strings.Join(strings.Fields(lost), " "), "Updates are lost too") {
		t.Errorf("want a word on lost updates, got\n%s", lost)
	}
}

func TestScreensHideNoDamage(t *testing.T) {
	testenv.Slow(t)
	for line, want := range map[string]string{
		"grid --vary rmw=false,true --end cut": "with fencing " +
			"and rmw true, an update is lost 163 times",
		"margin --postures check+fencing,check --trials 2000": "No margin stops all the damage",
		"margin --trials 2000 --margins 0s..2s/50ms":          " 2.00 s ",
		"atomicity crashes":                                     "Made by:",
		"margin --trials 5":                                     "5 trials are too few",
		"margin --trials 2000 --margins 0s,9s":                  "Only a margin that aborts every write",
		"compare --postures unprotected,check --trials 5":       "5 trials are too few",
		"compare --margin 10s":                                  "aborts every write",
		"failover --trials 1":                                   "One trial is too few",
		"drift --clock monotonic --trials 3000":                 "even without a margin",
		"grid --vary gap=1s,2s --versus gap:1s --clients 1":     "no row differs from gap 1 s",
		"grid --vary margin=0s,1s --versus margin:0s --end cut": "too few trials to tell whether",
		"control --early-release":                               "do not all face the same races",
		"compare --pauses ../../data/drawn-pauses.csv":          "drawn-pauses.csv",

		"explain --seed 3 --failover lossy --posture fencing --warm-up 0s": "Token 12 was granted twice",
	} {
		Mentions(t, MustRun(t, Words(line+" --brief")...), want)
	}
}

// With --quiet only an error is said on standard error. The exit code is the same.
func TestQuietIsQuiet(t *testing.T) {
	testenv.Slow(t)
	t.Chdir("../..")
	out := " -o " + filepath.Join(t.TempDir(), "x")
	for _, args := range []string{
		RowsAudit + " -f json", RowsAudit + out + ".html", RowsAudit + out + ".svg", "run mutex/block-nothing -f csv",
		"run three-processes --explore -f log", "claims --only pause.destroyed -f csv",
		"compare --trials 2 --margin 9s",
		"advise --pauses data/drawn-pauses.csv -f csv", "history txn/snapshot-isolation --seed 2 -f csv",
		"lanes --pick destroyed", "graph deadlock/ignore -n 5 -f csv",
		"run checkout --explore --max-states 3 --strict -f csv",
	} {
		loud, quiet := Fence(Words(args)...), Fence(Words(args+" --quiet")...)
		if loud.Code == cli.ExitBadInput || quiet.Code != loud.Code || quiet.Errors != "" {
			t.Errorf("%s: exit codes %d and %d, and with --quiet\n%s", args, loud.Code, quiet.Code, quiet.Errors)
		}
	}
}

func TestGridShowsTheAbortsOfThePostureInItsAnswer(t *testing.T) {
	r := Fence("grid", "--vary", "margin=0s,1s", "--postures", "check+fencing,check", "--brief")
	Mentions(t, r.Out, "With an expiry check,", "check aborts")
}
