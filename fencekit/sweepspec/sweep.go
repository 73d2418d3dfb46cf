package sweepspec

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
	"fence/internal/sweep"
	"fence/internal/usererr"
)

// A word is an argument of the form name=list.
type word struct{ name, list string }

// parseWords splits each argument into its name and its list. Each name must be known, and appear once.
func parseWords(texts, known []string, aliases map[string]string) (all []word, err error) {
	for _, text := range texts {
		name, list, ok := strings.Cut(text, "=")
		w := word{strings.TrimSpace(name), strings.TrimSpace(list)}
		if to, ok := aliases[w.name]; ok {
			w.name = to
		}
		switch {
		case !ok:
			return nil, fmt.Errorf("%q: must be a name and its values, such as name=1,2 or name=from..to/step", text)
		case slices.ContainsFunc(all, func(o word) bool { return o.name == w.name }):
			return nil, fmt.Errorf("%s is given twice; separate several values with commas", w.name)
		case !slices.Contains(known, w.name[strings.LastIndex(w.name, ".")+1:]): // P2.offset is a knob of one process
			hint := usererr.NameHint(w.name, known)
			return nil, fmt.Errorf("unknown name %q; %sthe names are %s", w.name, hint, strings.Join(known, ", "))
		}
		all = append(all, w)
	}
	return all, nil
}

// A Grid is a sweep of the lease model, as read from its arguments.
type Grid struct {
	Reader
	Options fencekit.GridOptions
	Idle    []string // see [Reader.FindIdle]

	own  Own
	seed string // it is read last, since its meaning depends on the trials
}

// Own holds the user's additions to the lease model.
type Own struct {
	Postures []lease.Posture // the argument postures can name them, and without it they follow the default ones
	Params   []string
}

// GridNames returns the names that [ReadGrid] accepts.
func GridNames() []string {
	names := sliceutil.Map(fencekit.Parameters(), func(a fencekit.Parameter) string { return a.Name })
	return append(names, "trials", "seed", "postures", "params", "versus", "precision", "rows", "end", "sampling")
}

// PreciseTrials is the default number of trials with a precision, where it is only an upper limit.
const PreciseTrials = 100_000

// DefaultTrials returns the number of trials for a sweep that gives none. With rare sampling it is 0, which is
// automatic.
func DefaultTrials(e *fencekit.Experiment, opt fencekit.GridOptions) int {
	switch {
	case e.Sampling == fencekit.RareSampling:
		return 0
	case opt.Precision != "":
		return PreciseTrials
	}
	return e.Trials
}

// ReadGrid reads the arguments of a sweep of the lease model. Each is a flag of fence grid without its dashes. Every
// file that the sweep depends on is opened by open.
func ReadGrid(texts []string, open fencekit.Opener) (Grid, error) {
	return ReadGridOf(fencekit.New(), Own{}, texts, open)
}

// ReadGridOf is like [ReadGrid], but starts from an experiment that knows the user's parameters.
func ReadGridOf(e fencekit.Experiment, own Own, texts []string, open fencekit.Opener) (Grid, error) {
	g := Grid{Reader: Reader{Experiment: e}, own: own, seed: sweep.FormatSeed(e.FirstSeed())}
	for _, p := range own.Postures {
		if !strings.Contains(p.Name, "+") { // like the check and the fence, which are defaults only on their own
			g.Experiment.Postures = append(g.Experiment.Postures, p)
		}
	}
	words, err := parseWords(texts, append(GridNames(), own.Params...), map[string]string{"posture": "postures"})
	if err != nil {
		return g, err
	}
	for _, w := range words { // the file comes first, wherever it is listed
		if w.name == "params" {
			if err := g.ReadFile(w.list, open); err != nil {
				return g, fmt.Errorf("params: %w", err)
			}
		}
	}
	for _, w := range words {
		if err := g.read(w, open); err != nil {
			return g, err
		}
	}
	err = g.finish(slices.ContainsFunc(words, func(w word) bool { return w.name == "trials" }))
	return g, err
}

// finish completes the experiment once all words are read, and makes its combinations.
func (g *Grid) finish(hasTrials bool) error {
	e := &g.Experiment
	if e.Params.End == lease.EndAuto {
		e.Params.End = lease.EndFinish
	}
	if !hasTrials {
		e.Trials = DefaultTrials(e, g.Options)
	}
	if err := errors.Join(g.Resolve(), e.Set("seed", g.seed)); err != nil {
		return err
	}
	e.PinSeed()
	if err := g.Combine(); err != nil {
		return err
	}
	g.Idle = g.FindIdle(nil)
	g.AllowUnused() // the sweep checks the combinations together
	return nil
}

// read applies a word. A parameter with several values becomes an axis.
func (g *Grid) read(w word, open fencekit.Opener) (err error) {
	e := &g.Experiment
	switch w.name {
	case "params":
		return nil
	case "versus":
		g.Options.Versus = w.list
		return CheckNotEmpty(w.name, w.list)
	case "precision":
		g.Options.Precision = w.list
		return CheckNotEmpty(w.name, w.list)
	case "rows":
		g.Options.EachTrial = w.list == "trials"
		if !g.Options.EachTrial && w.list != "means" {
			return fmt.Errorf("rows = %q: must be trials or means", w.list)
		}
		return nil
	case "sampling":
		return e.Sampling.UnmarshalText([]byte(w.list))
	case "end":
		return e.Set(w.name, w.list)
	case "postures":
		e.Postures, err = g.parsePostures(w.list)
		return err
	case "trials":
		e.Trials, err = parseCount(w)
		return err
	case "seed":
		x, err := ParseAxis(w.name, w.list)
		if err != nil {
			return err
		}
		g.seed = x.Values[0]
		if len(x.Values) > 1 {
			g.Vary(x)
		}
		return nil
	}
	x := fencekit.Axis{Name: w.name}
	if slices.Contains(g.own.Params, w.name) {
		x.Values, err = ParseKnob(w.name, w.list)
	} else if _, err = fencekit.LookupParameter(w.name); err == nil {
		x, err = ParseAxis(w.name, w.list)
	}
	if err != nil {
		return err
	}
	g.readRecordings(w.name, x.Values, open)
	if len(x.Values) == 1 {
		return g.Set(w.name, x.Values[0])
	}
	g.Vary(x)
	return nil
}

// parsePostures is like [lease.ParsePostures], but also knows the user's postures.
func (g *Grid) parsePostures(list string) ([]lease.Posture, error) {
	all := append(lease.Postures(), g.own.Postures...)
	return usererr.ChooseList("", "posture", all, func(p lease.Posture) string { return p.Name }, list)
}

// CheckNotEmpty returns an error if the argument versus or precision has an empty value. The engine would silently
// ignore such an argument.
func CheckNotEmpty(name, value string) error {
	if value != "" {
		return nil
	}
	example := "margin:0s"
	if name == "precision" {
		example = "work_destroyed:10%"
	}
	return fmt.Errorf("%s needs a value, such as %s", name, example)
}

func parseCount(w word) (int, error) {
	n, err := strconv.Atoi(w.list)
	if err != nil || n < 1 {
		return 0, fmt.Errorf("%s = %q: must be a single whole number, 1 or more", w.name, w.list)
	}
	return n, nil
}

// Costs is a sweep of a family, as read from its arguments.
type Costs struct {
	Options protocol.CostOptions
	Varied  []string // the knobs with several values
	Set     []string // the others, each as its name and its value
	Remarks []string // which algorithms are skipped
	Files   []string // the names of the files that the settings depend on
	Assumed []string // what was assumed in reading them
}

// CostsNames returns the names that [ReadCosts] accepts for a family.
func CostsNames(f *protocol.Family) []string {
	knobs := sliceutil.Map(f.AllKnobs(), func(k protocol.Knob) string { return k.Name })
	return append([]string{"algorithm", "n", "runs", "seed", "rows", "versus"}, knobs...)
}

// ReadCosts reads the arguments of a sweep of a family. Each is a knob, or a flag of fence costs without its dashes.
// The settings of the result hold the recordings that files has read for them.
func ReadCosts(f *protocol.Family, texts []string, files *protocol.FileReader) (c Costs, err error) {
	words, err := parseWords(texts, CostsNames(f), map[string]string{"algorithms": "algorithm"})
	if err != nil {
		return c, err
	}
	o := &c.Options
	o.Runs, o.Judged = protocol.DefaultRuns, true
	var set []word
	seed := "1"
	named := false // the words name the algorithms one by one
	for _, w := range words {
		switch w.name {
		case "algorithm":
			o.Algorithms, named = sliceutil.Map(split(w.list), strings.TrimSpace), w.list != "all"
			if !named {
				o.Algorithms = f.AlgorithmNames()
			}
			err = checkDistinct(w.name, o.Algorithms)
		case "n":
			if o.Settings, err = ParseSizes(w.list); err == nil {
				sizes := sliceutil.Map(o.Settings, func(s protocol.Setting) string { return strconv.Itoa(s.N) })
				err = checkDistinct(w.name, sizes)
			}
		case "versus":
			o.Versus, err = w.list, CheckNotEmpty(w.name, w.list)
		case "runs":
			o.Runs, err = parseCount(w)
		case "seed":
			seed = w.list
		case "rows":
			err = SetRows(o, w.list)
		default:
			set = append(set, w)
		}
		if err != nil {
			return c, err
		}
	}
	o.SeedIsFirst = true
	if o.Seed, err = ParsePositiveSeed(seed, o.Runs); err != nil {
		return c, err
	}
	if o.Settings == nil {
		o.Settings = protocol.Sizes(Processes)
		if !slices.ContainsFunc(f.Algorithms, func(a protocol.Algorithm) bool { return a.N == 0 }) {
			o.Settings = protocol.Sizes(0) // each its own
		}
	}
	for _, w := range set {
		if err := c.read(w); err != nil {
			return c, err
		}
	}
	c.Files, c.Assumed = files.Read(o.Settings)
	if !named {
		var remark string
		if o.Algorithms, remark = f.Suited(o.Algorithms, o.Settings); remark != "" {
			c.Remarks = append(c.Remarks, remark)
		}
	}
	return c, nil
}

// SetRows sets the kind of rows of a family's costs. [protocol.Family.Costs] checks a value other than runs or means.
func SetRows(o *protocol.CostOptions, rows string) error {
	switch rows {
	case "":
		return errors.New("rows needs a value, such as runs")
	case "runs":
		o.EachRun = true
	case "means":
	default:
		o.Rows = rows
	}
	return nil
}

// read combines every setting with each value of a knob.
func (c *Costs) read(w word) error {
	values, err := ParseKnob(w.name, w.list)
	if err := errors.Join(err, checkDistinct(w.name, values)); err != nil {
		return err
	}
	if len(values) > fencekit.MaxGrid/len(c.Options.Settings) {
		return fmt.Errorf("too many combinations (%d × %d): the limit is %d",
			len(c.Options.Settings), len(values), fencekit.MaxGrid)
	}
	if len(values) > 1 {
		c.Varied = append(c.Varied, w.name)
	} else {
		c.Set = append(c.Set, w.name+" "+values[0])
	}
	c.Options.Settings = protocol.Vary(c.Options.Settings, w.name, values...)
	return nil
}

// checkDistinct returns an error if a value appears twice, which would give two rows with the same label.
func checkDistinct(name string, values []string) error {
	seen := map[string]bool{}
	for _, v := range values {
		if seen[v] {
			return fmt.Errorf("%s %s is named twice", name, v)
		}
		seen[v] = true
	}
	return nil
}
