package logcmd_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

func TestTheAuditOfAWarmedTrialCountsTheWritesOfItsCounters(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a.log")
	MustRun(t, "lanes", "--lease", "10s", "--rmw", "--seed", "12", "-q", "-o", path)
	trial := strings.Split(MustRun(t, Words("trials --lease 10s --rmw --seed 12 --trials 1 --postures unprotected -f csv")...), "\n")
	sent := strings.Split(trial[1], ",")[slices.Index(strings.Split(trial[0], ","), "sent")]
	got := strings.Join(strings.Fields(Fence("audit", path, "--all").Out), " ")
	for _, want := range []string{fmt.Sprintf("Of %s counted writes", sent), "began in the warm-up"} {
		if !strings.Contains(got, want) {
			t.Errorf("the audit lacks %q:\n%s", want, got)
		}
	}
}
