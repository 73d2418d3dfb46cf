package renewal

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/recordings"
	"fence/internal/input/envelope/envelopetest"
	"fence/internal/testenv"
)

// A damageCase is a recording with a known truth, on its way into files.
type damageCase struct {
	*rand.Rand
	sample
	dir      string
	role     string
	envelope envelopetest.Format
	events   []event
	lost     bool // the events lose the lease
	culprit  int  // index of the line without which they do not

	lines  []envelopetest.Entry
	others [][]event // further processes in the same file
	args   []string  // what the flags name, if a damage has written the files
}

// An outcome is what a damage may do to the answer.
type outcome int

const (
	keepsRate  outcome = iota // the answer is that of the clean recording
	isRevealed                // a remaining line shows it, so there is no false all-clear
	isHidden                  // no line shows it
	notApplicable
)

var damages = []struct {
	name  string
	apply func(*damageCase) outcome
}{
	{"none", func(*damageCase) outcome { return keepsRate }},
	{"reverse", func(c *damageCase) outcome { slices.Reverse(c.lines); return keepsRate }},
	{"shuffle", (*damageCase).shuffle},
	{"duplicate", (*damageCase).duplicate},
	{"give twice", (*damageCase).giveTwice},
	{"merge", (*damageCase).merge},
	{"rotate", (*damageCase).rotate},
	{"shift a zone", (*damageCase).shiftZone},
	{"respell the dates", (*damageCase).respellDates},
	{"wrap", (*damageCase).wrap},
	{"cut", (*damageCase).cut},
	{"drop", (*damageCase).drop},
	{"add a column", (*damageCase).addColumn},
	{"thousands", (*damageCase).groupThousands},
	{"leave it to the monitor", (*damageCase).leaveToMonitor},
}

func newDamageCase(seed uint64, dir string) *damageCase {
	r := rand.New(rand.NewPCG(seed, 45))
	c := &damageCase{Rand: r, dir: dir, sample: pick(r, slices.Concat(logSamples(), otherSamples())),
		envelope: envelopetest.Formats()[0]}
	c.role = pick(r, strings.Fields(c.roles))
	if c.isLog && r.IntN(4) > 0 {
		c.envelope = pick(r, envelopetest.Formats())
	}
	var long []time.Duration
	switch r.IntN(4) {
	case 0:
	case 1:
		if c.timed && c.role != "section" {
			long = []time.Duration{9 * time.Second, 9 * time.Second, 9 * time.Second}
		}
	default:
		long = []time.Duration{25 * time.Second}
	}
	c.lost = long != nil
	c.events = history(r, time.FixedZone("", (r.IntN(20)-8)*3600), long)
	c.culprit = max(2, slices.IndexFunc(c.events, func(e event) bool { return e.length > 5*time.Second })+len(long)/2)
	return c
}

func pick[T any](r *rand.Rand, all []T) T { return all[r.IntN(len(all))] }

func (c *damageCase) isTable() bool { return strings.Contains(c.roles, "section") }

func (c *damageCase) text(lines []envelopetest.Entry, envelope envelopetest.Format) string {
	if c.header == "" {
		return envelope.Write(lines)
	}
	return c.header + "\n" + envelope.Write(lines)
}

// save writes a file, packed if its name says so, and returns its path.
func (c *damageCase) save(name, text string) string {
	data := []byte(text)
	if strings.HasSuffix(name, ".gz") {
		var b bytes.Buffer
		w, _ := gzip.NewWriterLevel(&b, gzip.BestSpeed)
		w.Write(data)
		w.Close()
		data = b.Bytes()
	}
	path := filepath.Join(c.dir, name)
	if err := os.WriteFile(path, data, 0o600); err != nil {
		panic(err)
	}
	return path
}

func (c *damageCase) shuffle() outcome {
	c.Shuffle(len(c.lines), func(i, j int) { c.lines[i], c.lines[j] = c.lines[j], c.lines[i] })
	return keepsRate
}

// duplicate repeats all lines, or some. Equal rows of a table may be different stops.
func (c *damageCase) duplicate() outcome {
	if c.isTable() {
		return notApplicable
	}
	if c.IntN(2) == 0 {
		c.lines = slices.Concat(c.lines, c.lines[c.IntN(len(c.lines)/2):])
		return keepsRate
	}
	for i := len(c.lines) - 1; i >= 0; i -= 1 + c.IntN(2) {
		c.lines = slices.Insert(c.lines, i, c.lines[i])
	}
	return keepsRate
}

func (c *damageCase) giveTwice() outcome {
	if c.role == "section" {
		return notApplicable
	}
	text := c.text(c.lines, c.envelope)
	c.args = []string{c.save("a.log", text), c.save(pick(c.Rand, []string{"a.log", "a (1).log", "a.log.gz"}), text)}
	return keepsRate
}

func (c *damageCase) merge() outcome {
	if !c.envelope.NamesHost {
		return notApplicable
	}
	for i := range 1 + c.IntN(2) {
		other := history(c.Rand, time.UTC, nil)
		c.others = append(c.others, other)
		c.lines = append(c.lines, c.entries(fmt.Sprint("app-", i+1), other)...)
	}
	if c.IntN(3) == 0 {
		return c.shuffle()
	}
	slices.SortStableFunc(c.lines, func(a, b envelopetest.Entry) int { return a.Time.Compare(b.Time) })
	return keepsRate
}

// rotate writes three files whose names are in no order. One pattern names them, or two that overlap, or they are
// concatenated.
func (c *damageCase) rotate() outcome {
	if !c.isLog {
		return notApplicable
	}
	a, b := 3+c.IntN(3), len(c.lines)-3-c.IntN(3)
	parts := [][]envelopetest.Entry{c.lines[:a], c.lines[a:b], c.lines[b:]}
	names := c.Perm(3)
	if c.IntN(3) == 0 {
		c.lines = slices.Concat(parts[names[0]], parts[names[1]], parts[names[2]])
		return keepsRate
	}
	for i, part := range parts {
		c.save(fmt.Sprint("gc.log.", names[i], pick(c.Rand, []string{"", ".gz"})), c.text(part, c.envelope))
	}
	pattern := func(i, j int) string { return filepath.Join(c.dir, fmt.Sprintf("gc.log.[%d%d]*", names[i], names[j])) }
	all := filepath.Join(c.dir, "gc.log*")
	c.args = pick(c.Rand, [][]string{{all}, {all, pattern(1, 2)}, {pattern(1, 2), pattern(0, 1)}})
	return keepsRate
}

// shiftZone moves the collector's clock against the program's.
func (c *damageCase) shiftZone() outcome {
	if c.envelope.Name == "bare" {
		return notApplicable
	}
	shift := time.Duration(c.IntN(25)-12) * time.Hour
	for i := range c.lines {
		c.lines[i].Time = c.lines[i].Time.Add(shift)
	}
	return keepsRate
}

var isoDate = regexp.MustCompile(`2026-\d\d-\d\d[T ][\d:]{8}[.,]\d{3}(?:[+-]\d{4})?`)

// respellDates writes the program's dates in another way. The numeric ones fit several orders.
func (c *damageCase) respellDates() outcome {
	if !isoDate.MatchString(c.lines[0].Text) {
		return notApplicable
	}
	layouts, result := []string{"2006/01/02", "02.01.2006", "2 Jan 2006", "02/Jan/2006", "Mon Jan 2 2006"}, keepsRate
	if c.IntN(2) == 0 {
		layouts = []string{"01/02/2006", "02/01/2006", "06/01/02", "02/01/06", "02.01.06", "02-Mrz-2006"}
		result = isRevealed
	}
	layout := pick(c.Rand, layouts) + " 15:04:05.000"
	for i := range c.lines {
		c.lines[i].Text = isoDate.ReplaceAllStringFunc(c.lines[i].Text, func(date string) string {
			const wall = "2006-01-02 15:04:05.000"
			t, err := time.Parse(wall, strings.Replace(date[:len(wall)], "T", " ", 1))
			if err != nil {
				panic(err)
			}
			return t.Format(layout)
		})
	}
	return result
}

// wrap breaks the culprit's line anywhere, or all lines at a width.
func (c *damageCase) wrap() outcome {
	lines := strings.Split(c.text(c.lines, c.envelope), "\n")
	if c.whole != nil || c.header == "# recorded: 48h\npause_ms" { // two numbers cannot be told from one
		return notApplicable
	}
	width := 60 + c.IntN(60)
	everywhere := c.IntN(2) == 0
	for i, line := range lines {
		if everywhere {
			lines[i] = string(bytes.Join(slices.Collect(slices.Chunk([]byte(line), width)), []byte("\n")))
		} else if strings.Contains(line, c.lines[c.culprit].Text) {
			at := 1 + c.IntN(len(line)-1)
			lines[i] = line[:at] + "\n" + line[at:]
		}
	}
	c.args = []string{c.save("a.log", strings.Join(lines, "\n"))}
	return isRevealed
}

func (c *damageCase) cut() outcome {
	if c.mark == "" {
		return notApplicable
	}
	text := c.lines[c.culprit].Text
	text = text[:1+c.IntN(len(text)-1)]
	c.lines[c.culprit].Text = text
	if c.IntN(3) == 0 {
		c.shuffle()
	}
	if c.counts || strings.Contains(text, c.mark) {
		return isRevealed
	}
	return isHidden
}

func (c *damageCase) drop() outcome {
	if c.whole != nil {
		at := 1 + c.IntN(len(c.lines)-1)
		c.lines = slices.Delete(c.lines, at, at+1)
		return isRevealed
	}
	c.lines = slices.Delete(c.lines, c.culprit, c.culprit+1)
	if c.counts {
		return isRevealed
	}
	return isHidden
}

// addColumn puts a harmless column of durations before or behind the true one, whose name may suggest a setting or a
// time stamp.
func (c *damageCase) addColumn() outcome {
	if !c.isTable() {
		return notApplicable
	}
	comment, names, _ := strings.Cut(c.header, "\n")
	names = strings.Replace(names, "pause_ms", pick(c.Rand, []string{"max_pause_ms", "full_gc_ms", "node_b_ms",
		"stw_ms", "stop_ms", "target_host_ms", "over_limit_ms", "event_ms", "gc_time_ms", "total_ms"}), 1)
	name := pick(c.Rand, []string{"avg_pause_ms", "young_gc_ms", "wait_ms", "duration_ms", "node_a_ms"})
	inFront := c.IntN(3) > 0
	join := func(added, rest string) string {
		if inFront {
			return added + "," + rest
		}
		return rest + "," + added
	}
	c.header = comment + "\n" + join(name, names)
	for i := range c.lines {
		c.lines[i].Text = join(fmt.Sprint(1+c.IntN(900)), c.lines[i].Text)
	}
	return isRevealed
}

var lastNumber = regexp.MustCompile(`(\d\d?)(\d{3}(?:\.000ms|ms|\+0\.10.*)?)$`)

func (c *damageCase) groupThousands() outcome {
	separator := pick(c.Rand, []string{",", ".", " ", "'"})
	if c.whole != nil || !lastNumber.MatchString(c.lines[0].Text) || c.name == "HdrHistogram" {
		return notApplicable
	}
	quoted := c.isTable() && c.IntN(2) == 0
	for i := range c.lines {
		if c.isTable() && c.events[i].length < 5*time.Second { // short stops are below a thousand
			c.lines[i].Text = lastNumber.ReplaceAllString(c.lines[i].Text, fmt.Sprint(100+c.IntN(900)))
		} else if quoted {
			c.lines[i].Text = lastNumber.ReplaceAllString(c.lines[i].Text, `"${1}`+separator+`$2"`)
		} else if c.events[i].length > 5*time.Second {
			c.lines[i].Text = lastNumber.ReplaceAllString(c.lines[i].Text, "${1}"+separator+"$2")
		}
	}
	padded := c.isTable() && slices.ContainsFunc(c.events, func(e event) bool {
		return e.length > 5*time.Second && e.length.Milliseconds()%10 == 0
	})
	if separator == "." && !padded {
		return isHidden // 25.417 is a plain decimal
	}
	return isRevealed
}

// leaveToMonitor stops the machine, which a pause monitor sees and the runtime does not.
func (c *damageCase) leaveToMonitor() outcome {
	if !c.isLog || c.name == "monitor" {
		return notApplicable
	}
	e := c.events[c.culprit]
	e.end, e.length = e.end.Add(5*time.Minute), 45*time.Second
	c.lines = slices.Insert(c.lines, c.culprit, envelopetest.Entry{Host: "app-0", Time: e.end, Text: monitorLine(e)})
	c.lost = true
	return isRevealed
}

// ask answers for some files as the command does, from few moments.
func (c *damageCase) ask(files []string) (*Advice, error) {
	q := Question{Lease: Presets()[0].Lease, WriteEvery: time.Second}
	for _, file := range files {
		var s recordings.Stops
		var err error
		switch c.role {
		case "pauses":
			s, err = recordings.LoadPauses(file, recordings.Open, 0)
			q.Stops = append(q.Stops, s)
		case "outages":
			s, err = recordings.LoadOutages(file, recordings.Open, 0)
			q.Outages = append(q.Outages, s)
		default:
			q.Lease = Lease{Lasts: 15 * time.Second, Look: every("1s"), Replicas: 3}
			q.Lease.Work, err = recordings.LoadSections(file, recordings.Open, 0)
		}
		if err != nil {
			return nil, err
		}
	}
	q.Target = 1
	a, err := q.estimate(200)
	if err == nil {
		a.addRisks(func(_, _ *Lease) string { return "" }) // the losses of variants are slow, and are not judged here
	}
	return a, err
}

// judge returns how the answer for the damaged files came out, or why it is wrong.
func (c *damageCase) judge(clean string, cleanIsLost bool, expected outcome) (string, error) {
	files := []string{c.save("clean", clean)}
	for i, other := range c.others {
		files = append(files, c.save(fmt.Sprint("clean", i), c.text(c.entries("", other), envelopetest.Formats()[0])))
	}
	want, err := c.ask(files)
	if err != nil || want.Doubts != nil || want.Options[0].Lost.Estimate > 0 != cleanIsLost {
		return "", fmt.Errorf("the clean recording gives %v, %v", told(want), err)
	}
	if c.args == nil {
		c.args = []string{c.save("a"+c.envelope.Extension, c.text(c.lines, c.envelope))}
	}
	got, err := c.ask(c.args)
	switch {
	case expected == keepsRate && (err != nil || got.Doubts != nil || !sameRate(got, want)):
		return "", fmt.Errorf("got %v, %v\nwant %v", told(got), err, told(want))
	case err != nil:
		return "refused", nil
	case got.Doubts != nil && (got.Proposed != nil || strings.HasPrefix(got.Answer()[0], "The lease holds")):
		return "", fmt.Errorf("settings or an all-clear despite a doubt: %v", told(got))
	case got.Doubts != nil:
		return "in doubt", nil
	case got.Options[0].Lost.Estimate > 0 == c.lost && got.Proposed != nil:
		return "right, with settings", nil
	case got.Options[0].Lost.Estimate > 0 == c.lost:
		return "right", nil
	case c.lost && expected == isHidden:
		return "hidden", nil
	case c.lost:
		return "", fmt.Errorf("a false all-clear: %v", told(got))
	}
	if c.whole != nil && got.Options[0].Least == 0 { // without one of its edges, a bucket may reach the lease
		return "in doubt", nil
	}
	return "", fmt.Errorf("a false alarm: %v", told(got))
}

// sameRate allows for stamps that an envelope rounds to seconds.
func sameRate(a, b *Advice) bool {
	near := func(x, y float64) bool { return math.Abs(x-y) <= 0.002*y }
	got, want := a.Options[0].Lost, b.Options[0].Lost
	return near(got.Estimate, want.Estimate) && near(got.High, want.High)
}

func told(a *Advice) string {
	if a == nil {
		return "no answer"
	}
	return fmt.Sprintf("%.5g a year, at most %.5g. %s %q", a.Options[0].Lost.Estimate, a.Options[0].Lost.High,
		a.Summary(), a.Remarks)
}

// TestDamagedRecordings damages recordings with a known truth. No answer may be an all-clear for a lease that is lost,
// unless no remaining line reveals the damage, and none may lose a lease that holds. A doubt rules out settings.
// Envelopes, order, merging, copies and the spelling of dates may not change a rate.
func TestDamagedRecordings(t *testing.T) {
	testenv.Slow(t)
	cases := 400
	if testenv.Long() {
		cases = 10_000
	}
	tally, failures, dir := map[string]int{}, 0, t.TempDir()
	for seed, done := uint64(0), 0; done < cases && failures < 20; seed++ {
		old, _ := filepath.Glob(filepath.Join(dir, "gc.log*"))
		for _, name := range old {
			os.Remove(name)
		}
		c := newDamageCase(seed, dir)
		c.lines = c.entries("app-0", c.events)
		clean, cleanIsLost := c.text(c.lines, envelopetest.Formats()[0]), c.lost
		damage := pick(c.Rand, damages)
		expected := damage.apply(c)
		if expected == notApplicable {
			continue
		}
		done++
		result, err := c.judge(clean, cleanIsLost, expected)
		if err != nil {
			failures++
			t.Errorf("seed %d, --%s, %s in %s, %s: %v", seed, c.role, c.name, c.envelope.Name, damage.name, err)
		}
		tally[result]++
	}
	t.Log(tally)
	// Neither "always in doubt" nor damages that stop mattering may pass.
	for result, percent := range map[string]int{"right, with settings": 60, "in doubt": 8} {
		if 100*tally[result] < percent*cases {
			t.Errorf("%d of %d cases are %s, want at least %d %%", tally[result], cases, result, percent)
		}
	}
	if unanswered := tally["refused"] + tally["hidden"]; 100*unanswered > 10*cases {
		t.Errorf("%d of %d cases are refused or hidden, want at most 10 %%", unanswered, cases)
	}
}
