package fencekit

import (
	"os"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
)

// experimentWith returns the default experiment with settings such as "lease=5s work=1s".
func experimentWith(t testing.TB, settings string) *Experiment {
	t.Helper()
	e := new(New())
	if err := setAll(e, settings); err != nil {
		t.Fatal(err)
	}
	return e
}

// writeRecordings writes small recordings into a new working folder.
func writeRecordings(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"timed.csv": "# recorded: 100s\nstart_s,pause_ms\n10,4000\n14.5,5000\n",
		"short.csv": "# recorded: 1s\nstart_s,pause_ms\n0.1,40\n0.5,50\n",
		"steps.csv": "# recorded: 1h\nstep_ms\n300\n900\n",
	} {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

func TestARefusalOffersTheValueThatCompletesAFault(t *testing.T) {
	writeRecordings(t)
	for settings, paste := range map[string]string{
		"pause=exp(3s)":                       "pause-p=0.29",
		"pause=file(timed.csv) pause=exp(3s)": "pause-p=0.29",
		"pause-rate=0.1":                      "pause=uniform(1s,17s)",
		"step=1s sources=all":                 "step-every=exp(18s)",
		"step-every=1m sources=all":           "step=uniform(150ms,2.5s)",
		"wire=exp(2ms) lease=2s":              "work=uniform(390ms,2.85s)",

		"lease=2s":                         "",
		"lease=2s failover=lossy":          "",
		"pause=file(timed.csv)":            "",
		"step=file(steps.csv) sources=all": "",
		"pause=0s sources=all":             "",
		"pause-p=0 sources=all":            "",
	} {
		err := CheckFaults(experimentWith(t, settings))
		if (err == nil) != (paste == "") || err != nil && !strings.HasSuffix(err.Error(), " "+paste) {
			t.Errorf("%s: got %v, want the value %q", settings, err, paste)
		}
		if err := CheckFaults(experimentWith(t, settings+" "+paste)); err != nil {
			t.Errorf("%s %s: %v", settings, paste, err)
		}
	}
}

func TestOnlyAnOwnFaultNeedsAThinkTime(t *testing.T) {
	for settings, want := range map[string]bool{
		"": true, "sources=pauses": true, "failover=lossy lease=5s": true, "wire=exp(1s) think=5s": true,
		"wire=exp(1s)": false, "pause=1s pause-p=0.29": false,
	} {
		e := experimentWith(t, settings)
		e.Trials = 2
		if got := evidence.HasPace(frame.Must(Compare(t.Context(), *e))); got != want {
			t.Errorf("%s: got %v, want %v", settings, got, want)
		}
	}
}

func TestAGivenRateOverridesARecordingInEitherOrder(t *testing.T) {
	writeRecordings(t)
	for settings, want := range map[string]float64{
		"pause=file(timed.csv)":                0.02,
		"pause=file(timed.csv) pause-rate=0.5": 0.5,
		"pause-rate=0.5 pause=file(timed.csv)": 0.5,
		"pause=file(timed.csv) pause-p=0.5":    0,
		"pause-p=0.5 pause=file(timed.csv)":    0,
	} {
		p := &experimentWith(t, settings).Params
		if isReplayed := !p.Replay().IsZero(); p.PauseRate != want || isReplayed != (want == 0.02) {
			t.Errorf("%s: got the rate %v and the replay %v, want the rate %v", settings, p.PauseRate, isReplayed, want)
		}
	}
	for settings, want := range map[string]string{
		"step=file(steps.csv)":               "exp(30m)",
		"step-every=1m step=file(steps.csv)": "1m",
	} {
		if got := experimentWith(t, settings).Params.StepEvery.String(); got != want {
			t.Errorf("%s: got %s, want %s", settings, got, want)
		}
	}
}

func TestRowsWithGivenRatesAreDrawnAlike(t *testing.T) {
	writeRecordings(t)
	rates := Axis{Name: "pause-rate", Values: []string{"0.01", "0.02"}} // the second is the recorded one
	for _, row := range frame.Must(Combinations(*experimentWith(t, "pause=file(timed.csv)"), []Axis{rates})) {
		if !row.Params.Replay().IsZero() {
			t.Errorf("the row with the rate %v replays the recording", row.Params.PauseRate)
		}
	}
}

func TestARecordingMustBeAsLongAsAHold(t *testing.T) {
	writeRecordings(t)
	for settings, isValid := range map[string]bool{
		"pause=file(short.csv)":                false,
		"pause=file(short.csv) work=900ms":     true,
		"pause=file(short.csv) pause-rate=0.1": true,
	} {
		if err := experimentWith(t, settings).Validate(); (err == nil) != isValid {
			t.Errorf("%s: got %v", settings, err)
		}
	}
}
