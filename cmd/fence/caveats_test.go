package main

import (
	"bytes"
	"encoding/json"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/fencekit/locks"
	"fence/fencekit/study"
	"fence/internal/testenv"
	"fence/plots"
)

// inputFormats are read by other programs, or by Fence again, and have no place for a sentence.
var inputFormats = []string{"log", "ndjson", "shiviz", "chrome", "mermaid", "yaml", "edn", "jsonl"}

// A caveatRun is a quick use of a command.
type caveatRun struct {
	args      string
	refuses   string // the formats that the command has only with other arguments
	isInput   string // further formats that have no place for a sentence
	isSlow    bool   // short mode tries only one format
	hasNoWork bool   // with these arguments, --work is not that of the lease model
}

// caveatRuns has the commands that need arguments, or would be slow without. Any other command runs without arguments.
var caveatRuns = map[string]caveatRun{
	"advise":            {args: "--outages 45s", isSlow: true, hasNoWork: true},
	"atomicity nested":  {args: "data/exercises/nested-trip.txt", isSlow: true},
	"audit":             {args: "data/elections/k8s-clean", isInput: "json"},
	"causality":         {args: "checkout"},
	"clock":             {args: "data/clocks/drawn-tracking.log"},
	"claims":            {isSlow: true},
	"atomicity crashes": {isSlow: true},
	"compare":           {args: "--trials 5"},
	"control":           {args: "--trials 5"},
	"costs":             {args: "mutex -n 2,3 --runs 2"},
	"drift":             {args: "--trials 5"},
	"explain":           {args: "--seed 7", refuses: "html csv json"},
	"failover":          {args: "--trials 5"},
	"graph":             {args: "snapshot/chandy-lamport"},
	"grid":              {args: "--vary margin=0s,1s --vary clients=2,3 --trials 5"},
	"history":           {args: "data/transfers.history"},
	"lanes":             {args: "--to 10s"},
	"margin":            {args: "--trials 5"},
	"player":            {args: "--seed 7 --trials 1"},
	"run":               {args: "checkout"},
	"schedule":          {isInput: "json"},
	"snapshot cut":      {args: "snapshot/chandy-lamport"},
	"snapshot lattice":  {args: "two-edits"},
	"snapshot solve":    {args: "exam"},
	"sources":           {args: "--trials 5"},
	"time errors":       {isSlow: true},
	"time offsets":      {args: "clocksync/ntp -n 1"},
	"time precision":    {isSlow: true},
	"time seismic":      {isSlow: true},
	"time wedge":        {args: "clocksync/ntp -n 1"},
	"trials":            {args: "--trials 5"},
}

// formsOf returns the formats of a command, and "brief" if it has that flag.
func formsOf(cmd *cobra.Command) (forms []string) {
	if format := cmd.Flags().Lookup("format"); format != nil {
		forms = slices.Clone(format.Annotations["words"])
	}
	if cmd.Flags().Lookup("brief") != nil && forms != nil {
		forms = append(forms, "brief")
	}
	return forms
}

var (
	latexComment = regexp.MustCompile(`(?m)^%.*$`)
	htmlImage    = regexp.MustCompile(`(?s)<svg.*?</svg>|<img [^>]*>`)
)

// savedProse returns the text in which a saved output states its caveats, without line breaks and escapes.
func savedProse(t *testing.T, name, form string) string {
	t.Helper()
	switch {
	case cli.IsPicture(form):
		name += plots.Beside
	case form == "csv" || form == "json":
		if data, err := os.ReadFile(name + ".meta.json"); err == nil {
			var meta struct{ Caveats []string }
			if err := json.Unmarshal(data, &meta); err != nil {
				t.Fatal(err)
			}
			return strings.ToLower(strings.Join(meta.Caveats, " "))
		}
	}
	text := ReadFile(t, name)
	if form == "tex" {
		text = latexComment.ReplaceAllString(text, "")
	} else if cli.IsPicture(form) {
		text, _, _ = strings.Cut(text, `\caption{`) // the same caption again, for LaTeX
	}
	text = html.UnescapeString(htmlImage.ReplaceAllString(text, ""))
	return strings.ToLower(Unwrapped(strings.NewReplacer(`\`, "", "~", " ").Replace(text)))
}

// saveQuietly runs a command with -q, and returns the prose of the file. The warnings are given to the App beforehand.
func saveQuietly(t *testing.T, line, form string, warnings ...string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "result")
	args := append(Words(line), "-q", "-o", name, "-f", form)
	if form == "brief" {
		args = append(args[:len(args)-1], "table", "--brief")
	}
	var out bytes.Buffer
	a := &cli.App{Ctx: t.Context(), Args: args, Stdin: strings.NewReader(""), Stdout: &out, Stderr: &out,
		MaxTrials: 50}
	a.Warn(warnings...)
	if code := a.Run(rootcmd.NewRoot); code == cli.ExitBadInput {
		t.Fatalf("fence %s: exit code %d: %s", strings.Join(args, " "), code, &out)
	}
	return savedProse(t, name, form)
}

// The writers add the caveats, so no command and no format can leave one out.
func TestEveryCommandSavesACaveatInEveryFormat(t *testing.T) {
	t.Chdir(Checkout)
	commands := 0
	EachCommand(rootcmd.NewRoot(&cli.App{}), func(cmd *cobra.Command) {
		name := strings.TrimPrefix(cmd.CommandPath(), "fence ")
		if strings.HasPrefix(name, "measure") { // it records this machine, which takes real time
			return
		}
		run := caveatRuns[name]
		commands++
		forms := sampleOfForms(formsOf(cmd), commands)
		if run.isSlow && testenv.Short() {
			forms = forms[commands%len(forms):][:1]
		}
		for _, form := range forms {
			if slices.Contains(slices.Concat(inputFormats, strings.Fields(run.refuses+" "+run.isInput)), form) {
				continue
			}
			t.Run(name+"/"+form, func(t *testing.T) {
				line, wantOverruns := name+" "+run.args, 0
				if cmd.Flags().Lookup("work") != nil && !run.hasNoWork { // this caveat comes from the library
					line, wantOverruns = line+" --work 4s", 1
				}
				text := saveQuietly(t, line, form, "the canary has died\nbuy another bird")
				if n := strings.Count(text, "can overrun the lease"); n != wantOverruns {
					t.Errorf("the caveat about the work appears %d times, want %d:\n%s", n, wantOverruns, text)
				}
				if n := strings.Count(text, "canary has died"); n != 1 || strings.Contains(text, "another bird") {
					t.Errorf("the fact appears %d times, want once and without its remedy:\n%s", n, text)
				}
			})
		}
	})
	if commands < 40 {
		t.Errorf("found %d commands, want at least 40", commands)
	}
}

const (
	leadOfKubernetes    = "costs locks --algorithms kubernetes --runs 2 --set lead=1m "
	heatOfDestroyedWork = "grid --vary margin=0s,1s --vary sources=pauses,all --heat work_destroyed_per_hour"
	partitionedEtcd     = "costs locks --algorithms etcd --runs 3 --set lead=3m --set lease=10s " +
		"--set 'fault=at 30s partition leader <-> svc' "
)

// knownCaveats lists results with a phrase of their caveat, in lower case.
var knownCaveats = []struct{ line, phrase string }{
	{"compare --sampling rare --trials 200", "far into their tails"},
	{"compare --end cut", "horizon are not counted"},
	{"compare --horizon 10s --warm-up 0s", "the warm-up is too short"},
	{"compare --margin 1s --postures unprotected", "margin has no effect"},
	{"margin --margins 0s,4s", "every check aborts"},
	{"margin --sampling rare --margins 0s,1s --trials 200", "far into their tails"},
	{"control --horizon 10s --warm-up 0s", "the warm-up is too short"},
	{"grid --vary margin=0s,1s --vary clients=2,3 --precision work_destroyed:1%", "precision was not reached"},
	{"grid --vary margin=1s,6s,7s,8s --vary clients=2,3", "every check aborts"},
	{heatOfDestroyedWork + " --end cut", "horizon are not counted"},
	{"advise --lease 10s --deadline 9s --retry 2s --pauses data/drawn-pauses.csv", "cut off, two replicas can lead"},
	{"advise --preset patroni --lease 134s --deadline 62s --outages 60s", "on zookeeper, two replicas can lead"},
	{leadOfKubernetes + "--set lease=10s --set deadline=9s", "two replicas can lead"},
	{"run locks/kubernetes --set lease=10s --set deadline=9s", "two replicas can lead"},
	{partitionedEtcd, "of runs violated the rule"},
	{"audit data/elections/k8s-sigstop/cp-a.log data/elections/patroni-clean", "only cp-a mentions"},
}

// sampleOfForms returns every third form at the short size, and all otherwise. Successive n take turns.
func sampleOfForms(forms []string, n int) (sample []string) {
	const step = 3
	if !testenv.Short() || len(forms) < step {
		return forms
	}
	for i := n % step; i < len(forms); i += step {
		sample = append(sample, forms[i])
	}
	return sample
}

func TestKnownCaveatsAppearOnceInEveryFormat(t *testing.T) {
	t.Chdir(Checkout)
	for i, c := range knownCaveats {
		cmd, _, err := rootcmd.NewRoot(&cli.App{}).Find(Words(c.line))
		if err != nil {
			t.Fatal(err)
		}
		for _, form := range sampleOfForms(formsOf(cmd), i) {
			if slices.Contains(inputFormats, form) {
				continue
			}
			t.Run(c.line+"/"+form, func(t *testing.T) {
				text := saveQuietly(t, c.line, form)
				isVerdict := cmd.Name() == "audit" // its reason is in the answer, and again in the list of verdicts
				if n := strings.Count(text, c.phrase); n == 0 || n > 1 && !isVerdict {
					t.Errorf("%q appears %d times, want once:\n%s", c.phrase, n, text)
				}
			})
		}
	}
}

func TestStudySavesCaveatsOnceInEveryFormat(t *testing.T) {
	for phrase, table := range map[string]study.Table{
		"every check aborts":        study.Sweep("margin=1s,6s", "trials=20"),
		"far into their tails":      study.Sweep("margin=0s,1s", "sampling=rare", "trials=200"),
		"precision was not reached": study.Sweep("margin=0s,1s", "precision=work_destroyed:1%", "trials=20"),
		"are not counted":           study.Sweep("margin=0s,1s", "end=cut", "trials=20"),
		"two replicas can lead": study.SweepFamily(&locks.Family, "algorithm=kubernetes", "lead=1m", "lease=10s",
			"deadline=9s", "check=clock", "margin=0s,1s", "runs=2"),
	} {
		measure := "work_destroyed_per_trial"
		if phrase == "two replicas can lead" {
			measure = "leaderless_pct"
		}
		for _, table := range []study.Table{table.Select(measure), table.Select(measure).Caption("My own.")} {
			for _, form := range []string{"txt", "md", "html", "tex", "csv", "json", "svg"} {
				name := filepath.Join(t.TempDir(), "result."+form)
				if cli.IsPicture(form) {
					table.Plot("margin", measure).Save(name)
				} else {
					table.Save(name)
				}
				if text := savedProse(t, name, form); strings.Count(text, phrase) != 1 {
					t.Errorf("%s: want %q once in:\n%s", form, phrase, text)
				}
			}
		}
	}
}

// A caveat concerns the rows and columns that are shown. Each phrase is one that knownCaveats finds elsewhere.
func TestCaveatsConcernWhatIsShown(t *testing.T) {
	t.Chdir(Checkout)
	for _, c := range []struct{ line, form, phrase string }{
		{"compare", "brief", "horizon are not counted"},
		{"compare", "svg", "horizon are not counted"},
		{"compare --sources delay", "md", "horizon are not counted"},
		{"compare --end finish", "md", "horizon are not counted"},
		{"grid --vary margin=0s,1s --vary clients=2,3 --rmw --warm-up 0s --heat abort_pct", "svg", "is too short"},
		{"grid --vary margin=1s,6s --postures unprotected", "md", "every check aborts"},
	} {
		if text := saveQuietly(t, c.line, c.form); strings.Contains(text, c.phrase) {
			t.Errorf("fence %s has %q as %s:\n%s", c.line, c.phrase, c.form, text)
		}
	}
}

func TestCaveatsOfDataGoToStandardError(t *testing.T) {
	const line, phrase = "grid --vary margin=1s,6s --trials 5", "every check aborts"
	for flags, want := range map[string][2]int{"-f csv": {0, 1}, "-f json": {0, 1}, "-f csv -q": {0, 0}, "": {1, 0},
		"-q": {1, 0}, "-f md -q": {1, 0}} {
		r := Fence(Words(line + " " + flags)...)
		if got := [2]int{strings.Count(Unwrapped(r.Out), phrase), strings.Count(r.Errors, phrase)}; got != want {
			t.Errorf("with %q, standard output and error have the caveat %v times, want %v", flags, got, want)
		}
	}
}

func TestTheReportSavesItsCaveats(t *testing.T) {
	testenv.Slow(t)
	dir := filepath.Join(t.TempDir(), "report")
	MustRun(t, "report", "-q", "-o", dir, "--pause", "exp(100s)", "--pause-p", "0.29", "--end", "cut")
	for name, form := range map[string]string{"compare.csv": "csv", "report.md": "md", "index.html": "html"} {
		Mentions(t, savedProse(t, filepath.Join(dir, name), form), "horizon are not counted")
	}
}

func TestLaTeXPrintsTheWholeCaption(t *testing.T) {
	text := saveQuietly(t, "grid --vary margin=0s,250ms --vary clients=2,5 --end finish", "tex")
	Mentions(t, text, "by margin, clients and posture", "each setting has 50 trials", "confidence intervals")
}
