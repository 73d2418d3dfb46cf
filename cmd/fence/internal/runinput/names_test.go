package runinput_test

import (
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/families"
)

func TestBareAlgorithmNames(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, command := range []string{"run -f csv ", "causality -f csv ", "explain ", "explain --variant 3 --print "} {
		if MustRun(t, Words(command+"ricart-agrawala")...) != MustRun(t, Words(command+"mutex/ricart-agrawala")...) {
			t.Errorf("%s: the bare name gives another result", command)
		}
	}
	for _, f := range families.All {
		for _, name := range f.AlgorithmNames() {
			if len(runinput.AlgorithmsNamed(name)) > 1 && runinput.WithFamily(name) != name {
				t.Errorf("%s is ambiguous, but was taken for %s", name, runinput.WithFamily(name))
			}
		}
	}
	WriteFile(t, "ricart-agrawala", "")
	if got := runinput.WithFamily("ricart-agrawala"); got != "ricart-agrawala" {
		t.Errorf("a file of that name was taken for %s", got)
	}
}
