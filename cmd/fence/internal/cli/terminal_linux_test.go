package cli_test

import (
	"bytes"
	"context"
	"os"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/rootcmd"
)

// What a terminal cannot show is refused, in one line; the text forms go there.
func TestNoPictureGoesToATerminal(t *testing.T) {
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer terminal.Close()
	for _, format := range []string{"png", "pdf"} {
		var errs bytes.Buffer
		args := strings.Fields("compare --trials 2 --quiet -f " + format)
		a := &cli.App{Ctx: context.Background(), Args: args, Stdout: terminal, Stderr: &errs}
		want := "fence: format = " + format + ": cannot be written to a terminal; name a file with -o, or use a pipe\n"
		if code := a.Run(rootcmd.NewRoot); code != cli.ExitBadInput || errs.String() != want {
			t.Errorf("%s: got %d and %q, want %q", format, code, errs.String(), want)
		}
	}
}
