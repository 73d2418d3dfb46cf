package recordings

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
)

// TestAWrappedLogIsReadAsTheBareOne uses envelopes whose clock has nothing to do with the program's.
func TestAWrappedLogIsReadAsTheBareOne(t *testing.T) {
	const stamp = "2025-01-01T00:00:00.123456789Z"
	docker := func(text string) string {
		return `{"log":` + strconv.Quote(text) + `,"stream":"stderr","time":"` + stamp + `"}`
	}
	envelopes := []func(line string) string{
		func(line string) string { return docker(line[:9]) + "\n" + docker(line[9:]+"\n") },
		func(line string) string {
			return stamp + " stdout P " + line[:9] + "\n" + stamp + " stdout F " + line[9:]
		},
		func(line string) string { return "[pod/a/app] " + stamp + " " + line },
		func(line string) string {
			return `{"__REALTIME_TIMESTAMP":"1735689600000000","SYSLOG_IDENTIFIER":"a","MESSAGE":` +
				strconv.Quote(line) + "}"
		},
	}
	pauses := func(text string) string {
		s, err := LoadPauses("a", holding(text), 0)
		return fmt.Sprintf("%v %v", s, err)
	}
	outages := func(text string) string {
		s, err := LoadOutages("a", holding(text), 0)
		return fmt.Sprintf("%v %v", s, err)
	}
	steps := func(text string) string {
		s, err := ParserFor("step", holding(text)).Read("a", "")
		return fmt.Sprintf("%v %v %v", s.Steps, s.Durations, err)
	}
	const young = "[info][gc] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 9M->3M(20M) 1500.000ms"
	for _, c := range []struct {
		read       func(string) string
		bare, want string
	}{
		{pauses, "Picked up options\n[0.010s][info][gc] Using G1\n[100.000s]" + young, "1.5s"},
		{pauses,
			"Picked up options\n[2026-03-02T10:00:00.000+0000][info][gc] Using G1\n" +
				"[2026-03-02T11:00:00.000+0000]" + young, "1.5s"},
		{pauses, "Picked up options\n2026-03-02 10:00:00,000 INFO Starting JVM pause monitor\n\tat a.B.c(B.java:7)\n" +
			"2026-03-02 11:00:00,000 WARN Detected pause in JVM or host machine (eg GC): " +
			"pause of approximately 1500ms", "1.5s"},
		{outages, `{"ts":"2026-03-02T10:00:00.000Z","caller":"etcdmain/etcd.go:1","msg":"up"}` + "\n" +
			`{"ts":"2026-03-02T11:00:00.000Z","caller":"wal/wal.go:1","msg":"slow fdatasync","took":"1.5s"}`, "1.5s"},
		{steps, "2026-03-02T10:00:00Z System clock was stepped by 1.500000 seconds", "1.5s"},
		{steps, "50935 75440.031 1.500000000 13.778190 0.000351733 0.013380 6", "1.5s"},
	} {
		want := c.read(c.bare + "\n")
		if !strings.Contains(want, c.want) {
			t.Errorf("%s\ngives %s", c.bare, want)
		}
		for _, wrap := range envelopes {
			text := ""
			for line := range strings.SplitSeq(c.bare, "\n") {
				text += wrap(line) + "\n"
			}
			if got := c.read(text); got != want {
				t.Errorf("%s\ngot  %s\nwant %s", text, got, want)
			}
		}
	}
}
