package clitest

import (
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"fence/fencekit/lease"
	"fence/fencekit/renewal"
	"fence/internal/sliceutil"
)

// RowsAudit is the manual's audit of four rows.
const RowsAudit = "audit data/incident.csv --map time=ts,actor=worker,event=action,token=fence --words acquired=grant,saved=applied"

// LossyScenario is a scenario with random losses and delays, in which one expectation does not hold.
const LossyScenario = `nodes: [A, B]
network: [{rule: loss, p: 0.5}, {rule: delay, delay: "exp(20ms)"}]
processes:
  A: [{send: a1, to: B}, {send: a2, to: B}, {send: a3, to: B}, {send: a4, to: B}, {local: end}]
  B: [{local: b}]
expect: [b -> end]
`

// WrongStampLog is a log by hand: it states stamps, the last of them wrong, and the receipt is labelled before its
// sending.
const WrongStampLog = `0 | P1 | local | id=a vc=[1,0] lamport=1
5000 | P1 | send | msg=m to=P2 vc=[2,0]
5010 | P2 | recv | clock=2000 msg=m from=P1 vc=[1,1]
`

// OneLongPause has 2.050e-11 destroyed writes per write without protection and 2.531e-13 with the check, by quadrature.
const OneLongPause = " --lease 10s --work 2s --pause-p 0.05 --sources pauses --think 0s --horizon 30s " +
	"--pause lognormal(100ms,0.75) "

// These flags give the defaults of the lease model. A fault of the user's needs its size and its rate, and may need the
// work and the think time too.
const (
	EssayPause     = " --pause uniform(1s,17s) "
	EssayPauseP    = " --pause-p 0.29 "
	EssayStep      = " --step uniform(150ms,2.5s) "
	EssayStepEvery = " --step-every exp(18s) "
	EssayWork      = " --work uniform(390ms,2850ms) "
	EssayThink     = " --think uniform(250ms,17.5s) "
)

// BrokenParts is an engine whose fence admits whatever comes.
func BrokenParts() lease.Parts {
	return lease.Parts{Judge: func(t *lease.Timeline, p lease.Posture, each lease.Observer) lease.Counts {
		p.Rule = lease.Always
		return lease.Fates(t, p, t.Schedule.Params.Margin, each)
	}}
}

// CopyTraces puts the traces that come with the program into the folder of a test, and returns the folder of the tests.
func CopyTraces(t *testing.T) (home string) {
	t.Helper()
	home, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	for _, name := range []string{"checkout.otlp.json", "checkout.jaeger.json"} {
		text, err := os.ReadFile(filepath.Join(Checkout, "data", "traces", name))
		if err != nil {
			t.Fatal(err)
		}
		WriteFile(t, name, string(text))
	}
	return home
}

var (
	oneReport sync.Once
	theReport map[string]string
)

// ReportFiles is what "fence report -o out" writes, by name without the folder. It is run once for the tests that only
// read.
func ReportFiles(t *testing.T) map[string]string {
	t.Helper()
	oneReport.Do(func() {
		t.Chdir(t.TempDir())
		MustRun(t, "report", "-o", "out")
		theReport = map[string]string{}
		for name, text := range Files(t) {
			theReport[strings.TrimPrefix(name, "out/")] = text
		}
	})
	if theReport == nil {
		t.Fatal("the report has failed in an earlier test")
	}
	return theReport
}

// ReportFigures are the figures of the report, in their order.
var ReportFigures = []string{"race", "compare", "trials", "check-aborts", "postures", "sources", "window",
	"pauses-measured", "cancelled", "delay", "drift", "margin", "pareto", "lease-margin", "failover", "same-token"}

// AllPresets returns the values of fence advise --preset.
func AllPresets() []string {
	return sliceutil.Map(renewal.Presets(), func(p renewal.Preset) string { return p.Name })
}
