package cli_test

import (
	"bytes"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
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
		a := &cli.App{Ctx: t.Context(), Args: Words(c.args), Stdout: &out, Stderr: &out}
		a.OnProgress = func(int, int) {
			if told++; a.TrialsRunning() != c.want {
				t.Errorf("%s, report %d: trials run: got %v", c.args, told, !c.want)
			}
		}
		if code := a.Run(rootcmd.NewRoot); code != cli.ExitFine || told == 0 || a.TrialsRunning() {
			t.Errorf("%s: got %d after %d reports, and trials run at the end: %v", c.args, code, told,
				a.TrialsRunning())
		}
	}
}
