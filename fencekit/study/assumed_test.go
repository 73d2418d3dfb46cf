package study

import (
	"bytes"
	"encoding/gob"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
)

// ownFault is a small sweep with a fault of the user's, and the default workload.
const ownFault = "pause=exp(3s) pause-p=0.1 margin=0s,1s postures=check trials=20 "

func TestATargetInTimeNeedsThink(t *testing.T) {
	forms := func(table Table) map[string]Table {
		all := map[string]Table{"swept": table, "decoded": throughGob(t, table)}
		for _, format := range []string{"csv", "json"} {
			path := filepath.Join(t.TempDir(), "t."+format)
			table.Save(path)
			all[format] = Read(path)
		}
		all["selected"] = table.Select("work_destroyed_per_year", "work_destroyed_per_hour", "abort_pct")
		return all
	}
	for words, isRefused := range map[string]bool{
		ownFault:                                true,
		ownFault + "sampling=rare":              true,
		ownFault + "think=10s":                  false,
		ownFault + "think=uniform(250ms,17.5s)": false,
		"margin=0s,1s postures=check trials=20": false,
	} {
		for form, table := range forms(sweepWith(words)) {
			for _, target := range []string{"work_destroyed<=1/year", "work_destroyed_per_hour<=1"} {
				name := words + ", " + form + ", " + target
				refusesIf(t, name, isRefused, "give think", func() { table.Least("margin", target) })
			}
			accepts(t, func() { table.Least("margin", "abort_pct>=10") })
		}
	}
}

func TestCaptionsStateTheWorkloadOnce(t *testing.T) {
	const rest = "work uniform(390ms,2.85s) and gap 25ms"
	for words, want := range map[string]string{
		ownFault:                                "3 clients, think uniform(250ms,17.5s), " + rest,
		ownFault + "clients=1 think=10s":        "1 client, think 10s, " + rest,
		ownFault + "think=5s,10s":               "3 clients, " + rest,
		"margin=0s,1s postures=check trials=20": "",
	} {
		table := sweepWith(words)
		path := filepath.Join(t.TempDir(), "t.csv")
		table.Save(path)
		for form, caption := range map[string]string{
			"table":          table.String(),
			"saved table":    string(frame.Must(table.Select("abort_pct").Bytes("md"))),
			"figure":         table.Plot("margin", "abort_pct").Figure().Caption,
			"re-read table":  Read(path).String(),
			"re-read figure": Read(path).Plot("margin", "abort_pct").Figure().Caption,
		} {
			caption = unwrapped(caption)
			times := min(len(want), 1)
			if strings.Count(caption, "workload has "+want) != times || strings.Count(caption, "gap 25ms") != times {
				t.Errorf("%s, %s: got %q, want the workload %q", words, form, caption, want)
			}
		}
	}
}

// storedByOldRelease returns a table as 0.11.0 would have encoded it for a sweep with some words.
func storedByOldRelease(t *testing.T, table Table, words string) (old Table) {
	t.Helper()
	stored := table.source.stored()
	stored.Draws = 0
	stored.Words = strings.Fields(words)
	var b bytes.Buffer
	out := gob.NewEncoder(&b)
	err := errors.Join(out.Encode(table.f), out.Encode(table.parameters), out.Encode(storedExtras{Source: stored}))
	if err := errors.Join(err, old.GobDecode(b.Bytes())); err != nil {
		t.Fatal(err)
	}
	return old
}

const oneTrial = " postures=check trials=1 rows=trials"

func TestLanesOfAnOldTableRefuseARunThatHasChanged(t *testing.T) {
	inFolderWith(t, map[string]string{
		"timed.csv": "# recorded: 10m\nstart_s,pause_ms\n10,4000\n100,200\n400,5000\n",
		"steps.csv": "# recorded: 1m\nstep_ms\n500\n900\n",
	})
	for words, want := range map[string]string{
		"pause=file(timed.csv)":                                   "a recording with times",
		"step=file(steps.csv) sources=all":                        "recorded rate of clock steps",
		"think=1h work=10s lease=30s pause=exp(20s) pause-p=0.29": "periodic clients",
	} {
		table := sweepWith(words + oneTrial)
		wantCounts(t, throughGob(t, table).log(1), table)
		old := storedByOldRelease(t, table, words+oneTrial)
		wantAll(t, words, mistake(func() { old.Lanes(1) }), "earlier version", want)
	}
}

func TestLanesOfAnOldTableDrawASweepThatIsNowRefused(t *testing.T) {
	for _, c := range []struct{ words, assumed string }{
		{"pause=exp(3s)", "pause-p=0.29"},
		{"pause-p=0.5", "pause=uniform(1s,17s)"},
		{"step=1s sources=all", "step-every=exp(18s)"},
		{"step-every=5s sources=all", "step=uniform(150ms,2.5s)"},
		{"wire=exp(1s) lease=2s", "work=" + lease.Default().Work.String()},
	} {
		refuses(t, c.assumed, func() { sweepWith(c.words + oneTrial) })
		table := sweepWith(c.words + " " + c.assumed + oneTrial)
		old := storedByOldRelease(t, table, c.words+oneTrial)
		wantCounts(t, old.log(1), table)
		accepts(t, func() { old.Lanes(1).Figure() })

		command := member("command", goCall("study.Sweep", nil, strings.Fields(c.words)))
		saved := originOf(append(table.origin().without("command"), command)...)
		if got, want := saved.oldDefaults(), ", but with "+c.assumed; got != want {
			t.Errorf("%s: the advice for a saved table ends in %q, want %q", c.words, got, want)
		}
		if got := table.origin().oldDefaults(); got != "" {
			t.Errorf("%s: the advice for a new table ends in %q", c.words, got)
		}
	}
}
