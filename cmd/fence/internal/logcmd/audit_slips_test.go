package logcmd_test

import (
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
)

func TestAuditRefusesAMisspeltEventInWords(t *testing.T) {
	r := Fence("audit", "../../../../data/incident.csv", "--map", "time=ts,actor=worker,event=action", "--words",
		"acquired=grant,saved=aplied")
	if r.Code != 2 || !strings.Contains(r.Errors, "did you mean applied") {
		t.Errorf("got %+v", r)
	}
}

func TestAuditAcceptsTheEventsThatTheManualLists(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "a.csv", "time,actor,event\n12:00:00,a,grant\n12:00:10,b,grant\n12:00:14,a,oops\n12:00:20,b,release\n")
	for _, event := range []string{"grant", "renew", "release", "lost", "work", "applied", "refused"} {
		r := Fence("audit", "a.csv", "--words", "oops="+event)
		if r.Code == cli.ExitBadInput || event == "lost" && !strings.Contains(r.Out, "both_held=1") {
			t.Errorf("%s: got %+v", event, r)
		}
	}
}
