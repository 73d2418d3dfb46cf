package stepper

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/term"
)

func TestAPanicLeavesTheTerminalAsItWas(t *testing.T) {
	keys, err := os.OpenFile("/dev/ptmx", os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer keys.Close()
	out, err := os.Create(filepath.Join(t.TempDir(), "screen"))
	if err != nil {
		t.Fatal(err)
	}
	defer out.Close()
	mode := func() term.State {
		state, err := term.GetState(int(keys.Fd()))
		if err != nil {
			t.Fatal(err)
		}
		return *state
	}
	before, v := mode(), stepperOf(t, ring)
	v.logs[0].lamport = nil // an invariant that is broken
	defer func() {
		if recover() == nil {
			t.Error("it did not panic")
		}
		if shown, _ := os.ReadFile(out.Name()); !strings.HasSuffix(string(shown), leaveScreen) || mode() != before {
			t.Errorf("the terminal was %+v, is %+v, and was sent %q", before, mode(), shown)
		}
	}()
	v.Terminal(context.Background(), keys, out, 0)
}
