package protocolcmd_test

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/protocolcmd"
	"fence/fencekit/families"
	"fence/internal/display"
	"fence/report/document"
)

func TestListFamilyNamesEverythingOnce(t *testing.T) {
	for _, f := range families.All {
		out := MustRun(t, "run", "--list", f.Name)
		var names []string
		for _, a := range f.Algorithms {
			names = append(names, f.Name+"/"+a.Name)
		}
		for _, k := range f.AllKnobs() {
			names = append(names, protocolcmd.KnobFlag(k))
		}
		for _, name := range names {
			if n := strings.Count(out, "\n  "+name+" "); n != 1 {
				t.Errorf("%s: %q is listed %d times", f.Name, name, n)
			}
		}
		for line := range strings.SplitSeq(out, "\n") {
			if display.Width(line) > document.Wide || strings.HasSuffix(line, " ") {
				t.Errorf("%s: the line %q is too long or ends in a space", f.Name, line)
			}
		}
	}
	locks := strings.Join(strings.Fields(MustRun(t, "run", "--list", "locks")), " ")
	if want := ". It sets renew=lease/3 and deadline=lease. "; !strings.Contains(locks, want) {
		t.Errorf("got %s\nwant %q in it", locks, want)
	}
	out := strings.Join(strings.Fields(MustRun(t, "run", "--list", "mutex")), " ")
	if want := `It can violate "fair by happens-before". It tolerates a crash`; !strings.Contains(out, want) {
		t.Errorf("got %s\nwant %q in it", out, want)
	}
}
