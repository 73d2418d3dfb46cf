package report_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/report"
)

func TestEvidenceIsCitedAsFileAndLine(t *testing.T) {
	l := &trace.Log{}
	lock := trace.S("lock", "L")
	l.Add(0, "svc", trace.KindGrant, lock, trace.S("to", "a"), trace.D("until", time.Second))
	l.Add(0, "a", trace.KindBegin, lock)
	l.Add(2*time.Second, "svc", trace.KindGrant, lock, trace.S("to", "b"), trace.D("until", 9*time.Second))
	l.Add(2*time.Second, "b", trace.KindBegin, lock)
	l.Add(3*time.Second, "S", trace.KindApplied, trace.S("by", "a"), trace.S("obj", "x"))
	l.Add(4*time.Second, "a", "sighs")
	l.Add(5*time.Second, "a", trace.KindEnd, lock)
	for i := range l.Events {
		l.Events[i].File, l.Events[i].Line = l.Events[i].Actor+".log", 70+i
	}
	if got := l.Places(1, 1, 3, 99); got != "a.log:71, b.log:73, event #99" {
		t.Errorf("the places are %q", got)
	}
	story, err := audit.Tell(l, 0)
	if err != nil {
		t.Fatal(err)
	}
	text, err := report.Audit("logs", story).Bytes("md")
	bare := regexp.MustCompile(`[^:]\b7\d\b`).Find(text)
	if err != nil || bare != nil || !strings.Contains(string(text), "S.log:74") {
		t.Errorf("got %v, a line %q without its file, and\n%s", err, bare, text)
	}
	text, err = report.Audit("logs", story).Bytes("json")
	for _, key := range [][2]string{{`"line":`, `"file":`}, {`"lines":`, `"files":`}} {
		if n := strings.Count(string(text), key[0]); err != nil || n == 0 || n != strings.Count(string(text), key[1]) {
			t.Errorf("got %v, and %s without %s in\n%s", err, key[0], key[1], text)
		}
	}
}
