package main

import (
	"bytes"
	"testing"
)

// What is said of a program that does not stop depends on whether trials run: they do while their progress is shown.
func TestTrialsAreKnownToRun(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct {
		args string
		want bool
	}{{"compare --trials 3", true}, {"lanes --clients 40 --horizon 3m -o x.svg", false}} {
		told := 0
		var out bytes.Buffer
		a := &app{ctx: t.Context(), args: words(c.args), stdout: &out, stderr: &out}
		a.observe = func(int, int) {
			if told++; a.running.Load() != c.want {
				t.Errorf("%s, report %d: trials run: got %v", c.args, told, !c.want)
			}
		}
		if code := a.run(); code != exitFine || told == 0 || a.running.Load() {
			t.Errorf("%s: got %d after %d reports, and trials run at the end: %v", c.args, code, told, a.running.Load())
		}
	}
}
