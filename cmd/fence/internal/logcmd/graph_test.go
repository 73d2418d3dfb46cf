package logcmd_test

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

func TestGraphNamesWhatItCannotRead(t *testing.T) {
	t.Chdir(t.TempDir())
	for event, want := range map[string]string{"waits|lock=x": "perhaps wait", "wait|lock=X": "nobody", "wait|lock=x mode=IX": "may be wrong"} {
		WriteFile(t, "w.log", "0|A|hold|lock=x\n1|B|"+event+"\n")
		if r := Fence("graph", "w.log"); r.Code != 0 || !strings.Contains(Unwrapped(r.Out), want) {
			t.Errorf("%s: got %+v, want %s", event, r, want)
		}
	}
}
