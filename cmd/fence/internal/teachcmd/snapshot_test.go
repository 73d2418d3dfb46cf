package teachcmd_test

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

func TestOnlyASolutionMarksTheSpuriousToken(t *testing.T) {
	for line, solved := range map[string]bool{"solve exam": true, "solve exam --question": false, "exercise": false} {
		svg := MustRun(t, Words("snapshot "+line+" -f svg")...)
		marked := strings.Contains(strings.ToLower(svg), "#d55e00")
		if named := strings.Contains(svg, "The token on D→F is spurious"); marked != solved || named != solved {
			t.Errorf("%s: marked is %v and named is %v, want %v", line, marked, named, solved)
		}
		if !strings.Contains(svg, ">A has started.") && line != "exercise" {
			t.Errorf("%s: the key is not drawn", line)
		}
	}
}
