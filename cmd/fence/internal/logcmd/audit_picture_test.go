package logcmd_test

import (
	"fmt"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

func TestAuditDrawsACase(t *testing.T) {
	t.Chdir(t.TempDir())
	var log string
	for i := range 60 { // every hold has a lock of its own and writes too late
		log += fmt.Sprintf("11:%02d:01|svc|grant|lock=L%[1]d to=idle%[1]d token=1 until=11:%02[1]d:02\n", i)
		log += fmt.Sprintf("11:%02d:03|S|applied|obj=o%[1]d by=idle%[1]d token=1\n", i)
	}
	log += `12:00:01|svc|grant|lock=L to=<i> token=1 until=12:00:31
12:00:32|svc|grant|lock=L to=B token=2 until=12:01:02
12:00:33|S|applied|obj=x by=B token=2
12:00:47|S|applied|obj=x by=<i> token=1
`
	WriteFile(t, "x.log", log)
	WriteFile(t, "healthy.log",
		"0|svc|grant|to=A token=1 until=9\n5|S|applied|by=A token=1\n10|svc|grant|to=B token=2\n12|S|applied|by=B token=2\n")
	WriteFile(t, "versions.log", "0|S|event-applied|obj=x ver=2\n7|S|event-applied|obj=x ver=1\n")
	WriteFile(t, "app.csv", "time,actor,event\n12:00:00,A,grant\n")
	for _, c := range []struct {
		command   string
		code      int
		want, not string
	}{
		{"audit x.log -f svg", 1, "destroyed|>12:00:10<|1 write under a valid lease and 1 without one", "svc L"},
		{"audit x.log -f svg --case 3", 1, "idle2|Case 3 of 61", "idle1"},
		{"audit x.log -f html --case 30", 1, `open=""><summary>Case 30 of|&lt;i&gt;|fence on writes|12 more rows|50 more cases`, "<i>"},
		{"audit x.log -f svg --case 62", 2, "has 61 cases", "<svg"},
		{"audit x.log --case 1", 2, "add -o incident.svg", "Case"},
		{"audit healthy.log -f svg", 3, " 7 ms| 5 ms| and 0 without one", "applied without"},
		{"audit versions.log -f svg", 1, "version 2|stale applied|>7 ms<", "dense"},
		{"audit app.csv -f html", 0, "each row names the worker", "<script"},
		{"audit app.csv -f md", 0, "assumed when reading the log", "<script"},
		{"audit app.csv -f json", 0, "reader_remarks", "<script"},
		{"player x.log", 0, "until 11:00:02.|>11:00:01<", "000 ms<"},
		{"causality x.log -f mermaid", 0, "until=11#58;00#58;02, 11#58;00#58;01", " ms"},
	} {
		r := Fence(strings.Fields(c.command)...)
		if r.Code == 2 {
			r.Out += r.Errors
		}
		if r.Code != c.code || strings.Contains(r.Out, c.not) {
			t.Errorf("%s: got code %d, want %d and no %q; %s", c.command, r.Code, c.code, c.not, r.Errors)
		}
		for want := range strings.SplitSeq(c.want, "|") {
			if !strings.Contains(r.Out, want) {
				t.Errorf("%s: want %q in %.600s", c.command, want, r.Out)
			}
		}
	}
}
