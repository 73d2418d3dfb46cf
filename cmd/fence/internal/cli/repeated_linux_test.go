package cli_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

//testenv:race
func TestRepeatedOutputRereadsAPipe(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	for command, input := range map[string]string{
		"audit %s":           MustRun(t, Words("lanes --seed 7 -f log")...),
		"advise --pauses %s": "# recorded: 100d\npause_ms\n" + strings.Repeat("100\n", 30_000) + "20000\n",
	} {
		r, w, err := os.Pipe()
		if err != nil {
			t.Fatal(err)
		}
		go func() {
			defer w.Close()
			w.WriteString(input)
		}()
		got := Fence(Words(fmt.Sprintf(command, fmt.Sprint("/dev/fd/", r.Fd())) + " -o a.json -o b.json")...)
		r.Close()
		written := Files(t)
		if got.Code > cli.ExitFound || written["a.json"] == "" || written["a.json"] != written["b.json"] {
			t.Errorf("%s: exit code %d, or the files differ:\n%s", command, got.Code, got.Errors)
		}
	}
}
