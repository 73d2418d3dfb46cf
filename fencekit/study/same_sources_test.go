package study

import (
	"os"
	"strings"
	"testing"

	"fence/internal/golden"
)

// withFaults returns a small sweep with some more arguments.
func withFaults(words string) Table {
	return sweepWith("postures=check trials=5 margin=0s,1s " + words).Select("abort_pct")
}

// combinationsOf returns the calls that set two tables beside each other.
func combinationsOf(a, b Table) []func() {
	return []func(){
		func() { Concat("part=a,b", a, b) },
		func() { Concat("", b, a) },
		func() { a.Join(b, "margin") },
		func() { b.Plot("margin", "abort_pct").Overlay("a", a.Plot("margin", "abort_pct")) },
	}
}

func TestEssayFaultsAreNotComparedWithOnlySome(t *testing.T) {
	const slow, pauses = "wire=exp(100ms)", "pause=exp(1s) pause-p=0.1 work=1s"
	const all = slow + " " + pauses + " step=1s step-every=20s"
	for _, c := range []struct{ a, b, remedy string }{
		{"", slow, `"sources=all"`},
		{"lease=4s", pauses, `"sources=pauses"`},
		{"", slow + " drift=100", `"sources=pauses+steps+delay+drift"`},
		{"", "clients=2", noMistake},
		{"", slow + " sources=all", noMistake},
		{"", slow + " sources=delay", noMistake},
		{"sources=all", slow, noMistake},
		{"", all, noMistake},
		{all, slow, noMistake},
		{pauses, slow, noMistake},
	} {
		t.Run(c.a+" beside "+c.b, func(t *testing.T) {
			refuses(t, c.remedy, combinationsOf(withFaults(c.a), withFaults(c.b))...)
		})
	}
}

func TestSourcesOfEveryPartAreChecked(t *testing.T) {
	t.Chdir(t.TempDir())
	usual, slow := withFaults(""), withFaults("wire=exp(100ms)")
	listed := withFaults("sources=pauses")
	plot := func(t Table) Figure { return t.Plot("margin", "abort_pct") }
	stored := func(t Table, name string) Table {
		saved(t, name)
		return Read(name)
	}
	filed := func(name, text string) Table {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		return withFaults("params=" + name)
	}
	refuses(t, `"sources=delay"`,
		func() { Concat("", Concat("", usual, listed), slow) },
		func() { plot(listed).Overlay("usual", plot(usual)).Overlay("slow", plot(slow)) },
		func() { Concat("", stored(usual, "usual.csv"), stored(slow, "slow.csv")) },
		func() { Concat("", usual, With(Set("wire=exp(100ms)")).Sweep("trials=5")) },
		func() { Concat("", usual, filed("slow.json", `{"wire": "exp(100ms)"}`)) })
	accepts(t,
		func() { Concat("", usual, filed("listed.json", `{"wire": "exp(100ms)", "sources": "delay"}`)) },
		func() { Concat("", slow, twoDisks()) })
}

func TestCaptionsGiveEachPartItsOwnFaults(t *testing.T) {
	usual, delayed, paused := withFaults(""), withFaults("sources=delay"), withFaults("sources=pauses")
	joined := usual.Join(delayed, "margin")
	captions := []string{
		Concat("part=a,b", usual, delayed).shortCaption(),
		Concat("part=a,b,c", usual, delayed, paused).shortCaption(),
		joined.Select("abort_pct", "abort_pct_right").about("abort_pct", "abort_pct_right").shortCaption(),
		joined.Plot("margin", "abort_pct_right").Figure().Caption,
		usual.Plot("margin", "abort_pct").Overlay("delayed", delayed.Plot("margin", "abort_pct")).Figure().Caption,
		mistake(func() { Concat("part=a,b", usual, withFaults("wire=exp(100ms)")) }),
	}
	golden.Check(t, "testdata/faults_of_parts.txt", strings.Join(captions, "\n")+"\n")
}
