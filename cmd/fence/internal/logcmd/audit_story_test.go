package logcmd_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/audit"
)

func TestAuditTellsTheStoryInEveryForm(t *testing.T) {
	for _, format := range []string{"table", "md", "json"} {
		out := strings.Join(strings.Fields(Fence("audit", "../../../../docs/reference/audits.md", "--margin", "2s", "--all",
			"-f", format).Out), " ")
		wants := []string{"noticed the loss after 4 s", "more than 3 s left", "only 180 ms before"}
		if format == "json" {
			wants = []string{"noticed 4 s after", "unlocked writes is 3 s", "180 ms more at 12:03:07, and A's write 18"}
		}
		for _, want := range append(wants, "expired at 12:03:10", "margin 2 s", "ran over", "destroyed B's write") {
			if !strings.Contains(out, want) {
				t.Errorf("%s: want %q in %s", format, want, out)
			}
		}
	}
	if r := Fence("audit", "-", "--margin", "-1s"); r.Code != 2 || !strings.Contains(r.Errors, "must be 0 or more") {
		t.Errorf("a negative margin: got %d, %s", r.Code, r.Errors)
	}
}

// Fifty holds run over, and only the last destroys work. The client's name would be markup, and would clear a terminal.
func TestAuditOfManyCases(t *testing.T) {
	t.Chdir(t.TempDir())
	var log string
	for i := 1; i <= 50; i++ {
		log += fmt.Sprintf("%d0|svc|grant|to=WHO token=%[1]d until=%[1]d1\n%[1]d5|S|applied|id=w%[1]d by=WHO token=%[1]d\n", i)
	}
	log += "600|svc|grant|to=B token=51\n601|S|applied|id=b by=B token=51\n602|S|applied|id=last by=WHO token=50\n"
	WriteFile(t, "x.log", strings.ReplaceAll(log, "WHO", `"# <b>\x1b[2J"`))
	brief, all, md := Fence("audit", "x.log").Out, Fence("audit", "x.log", "--all").Out,
		Fence("audit", "x.log", "-f", "md").Out
	if strings.Count(brief, "\nCase ") != 3 || !strings.Contains(brief, "Case 50 of 50") || strings.Count(all, "\nCase ") != 50 {
		t.Errorf("want the worst cases, and 50 with --all; got\n%s", brief)
	}
	if strings.Contains(brief+all+md, "\x1b") || strings.Contains(md, "<b>") || strings.Contains(md, "- # ") {
		t.Errorf("a name is not escaped: %q", md)
	}
	var rows []struct {
		Holds  []audit.Hold
		Writes []audit.Write
	}
	err := json.Unmarshal([]byte(Fence("audit", "x.log", "-f", "json").Out), &rows)
	if err != nil || len(rows[0].Holds) != 51 || len(rows[0].Writes) != 52 {
		t.Errorf("JSON: got %+v, %v", rows, err)
	}
}

func TestAuditOfASimulatedRunWritesSeconds(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, Words("lanes --seed 7 -o run.log")...)
	out := Fence("audit", "run.log").Out
	if !strings.HasPrefix(out, "C1 wrote 5.752 s after") || !strings.Contains(out, " 96.337 s ") ||
		!strings.Contains(out, "C1 is paused for 15.818 s") {
		t.Errorf("got\n%s", out)
	}
	if !strings.Contains(Fence("audit", "run.log", "-f", "json").Out, "At 96336.556256 ms") {
		t.Error("JSON must keep the exact times")
	}
}
