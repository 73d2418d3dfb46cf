package report_test

import (
	"os"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/golden"
	"fence/report"
)

func story(t *testing.T) *audit.Story {
	t.Helper()
	l := frame.Must(trace.Read(strings.NewReader(`
0 | svc | grant   | to=A token=1
1 | A   | pause   | for=5
2 | A   | hiccup
6 | svc | grant   | to=B token=2
7 | S   | applied | by=B token=2
8 | S   | applied | by=A token=1`)))
	l.Header.Remarks = []string{"the file was read kindly"}
	return frame.Must(audit.Tell(l, 0))
}

func TestEveryFormOfAnAuditHasTheSameNotes(t *testing.T) {
	s := story(t)
	r := report.Audit("x.log", s)
	golden.Check(t, "testdata/audit.txt", r.String())
	quoted := map[string]string{"txt": `"pause"`, "md": `"pause"`, "html": "&#34;pause&#34;",
		"tex": `\textquotedbl{}pause\textquotedbl{}`}
	for _, r.All = range []bool{false, true} {
		for format, pause := range quoted {
			var b strings.Builder
			if err := r.Write(&b, format); err != nil {
				t.Fatal(err)
			}
			text := strings.Join(strings.Fields(b.String()+string(frame.Must(r.Bytes(format)))), " ")
			for _, want := range []string{"read kindly", "unknown kinds: hiccup", s.Report.Remarks[0].Sentence,
				"Fence did not check 1 " + pause + " event",
				"findings: ", "no work destroyed", "What would have prevented it", "x.log: 6 events"} {
				if strings.Count(text, want) < 2 {
					t.Errorf("%s, all %v: lacks %q", format, r.All, want)
				}
			}
		}
	}
}

func TestSaveWritesWholeOrNotAtAll(t *testing.T) {
	t.Chdir(t.TempDir())
	r := report.Audit("x.log", story(t))
	for name, start := range map[string]string{"a.HTML": "<!DOCTYPE", "a.md": "## x.log", "a.json": "[",
		"a.txt": r.String()} {
		if err := r.Save(name); err != nil || !strings.HasPrefix(string(frame.Must(os.ReadFile(name))), start) {
			t.Errorf("%s: %v, or it does not begin with %q", name, err, start)
		}
	}
	r.Case = 2
	for name, want := range map[string]string{"b.docx": "must be txt, md", "b": "must be txt, md", "b.html": "has 1 case"} {
		if err := r.Save(name); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", name, err, want)
		}
	}
	if left := frame.Must(os.ReadDir(".")); len(left) != 4 {
		t.Errorf("got %v", left)
	}
}
