package leaders_test

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/leaders"
	"fence/internal/golden"
	"fence/internal/testenv"
)

// A timedLine is a line with its time of day. A line without a time has that of the line above it.
type timedLine struct {
	text string
	at   time.Duration
}

// An incident has the lines of each file. A file belongs to the host that its name has before the first dot.
type incident map[string][]timedLine

func incidentOf(logs files) incident {
	all := incident{}
	for name, text := range logs {
		var at time.Duration
		for line := range strings.Lines(text) {
			if own, found := leaders.TimeOfDay(line); found {
				at = max(at, own) // some lines have only whole seconds
			}
			all[name] = append(all[name], timedLine{line, at})
		}
	}
	return all
}

func hostOf(file string) string {
	host, _, _ := strings.Cut(file, ".")
	return host
}

// A window selects the lines of some hosts from one time of day to another.
type window struct {
	hosts    []string
	from, to time.Duration
}

func (w window) String() string {
	clock := func(at time.Duration) string { return time.Time{}.Add(at).Format("15:04:05.999999") }
	return fmt.Sprintf("%v from %s to %s", w.hosts, clock(w.from), clock(w.to))
}

func (w window) contains(other window) bool {
	isMissing := func(host string) bool { return !slices.Contains(w.hosts, host) }
	return w.from <= other.from && other.to <= w.to && !slices.ContainsFunc(other.hosts, isMissing)
}

// An excerpt is the story of a window.
type excerpt struct {
	window
	*leaders.Story
}

// ofDay converts a time of the story to a time of day.
func (x excerpt) ofDay(at time.Duration) time.Duration {
	if at == leaders.Never {
		return at
	}
	return x.Audit.Log().Header.Origin.OfDay() + at
}

func (x excerpt) verdict() audit.Outcome { return x.Audit.Report.Verdicts[0].Outcome }

// excerpt reports false if the window has no election.
func (in incident) excerpt(t *testing.T, w window) (excerpt, bool) {
	logs := files{}
	for name, lines := range in {
		var text strings.Builder
		for _, l := range lines {
			if w.from <= l.at && l.at <= w.to {
				text.WriteString(l.text)
			}
		}
		if slices.Contains(w.hosts, hostOf(name)) && text.Len() > 0 {
			logs[name] = text.String()
		}
	}
	l, err := logs.read(new(leaders.Reader))
	if errors.Is(err, leaders.ErrNone) {
		return excerpt{}, false
	}
	if err != nil {
		t.Fatalf("%v: %v", w, err)
	}
	s, err := leaders.Tell(l)
	if err != nil {
		t.Fatalf("%v: %v", w, err)
	}
	return excerpt{w, s}, true
}

func (in incident) hosts() (hosts []string) {
	for _, name := range slices.Sorted(maps.Keys(in)) {
		hosts = append(hosts, hostOf(name))
	}
	return slices.Compact(hosts)
}

// cuts returns the times of the lines that the whole story uses, and of their neighbours. A cut at any other line only
// adds more noise.
func (in incident) cuts(whole excerpt) (times []time.Duration) {
	for _, e := range whole.Audit.Log().Events {
		lines := in[strings.TrimSuffix(e.File, ".log")]
		for _, l := range lines[max(0, e.Line-2):min(e.Line+1, len(lines))] {
			times = append(times, l.at)
		}
	}
	slices.Sort(times)
	return slices.Compact(times)
}

// windows returns every window between two cuts for every subset of the hosts.
func windows(hosts []string, cuts []time.Duration) (all []window) {
	for subset := 1; subset < 1<<len(hosts); subset++ {
		var some []string
		for i, host := range hosts {
			if subset>>i&1 == 1 {
				some = append(some, host)
			}
		}
		for i, from := range cuts {
			for _, to := range cuts[i:] {
				all = append(all, window{some, from, to})
			}
		}
	}
	return all
}

// termOf returns the term of x that a smaller excerpt shows as own, or nil.
func (x excerpt) termOf(part excerpt, own *leaders.Term) (found *leaders.Term) {
	for _, t := range x.Terms {
		if own != nil && t.Host == own.Host && (x.ofDay(t.From) <= part.ofDay(own.To) || found == nil && !t.Acquired) {
			found = t
		}
	}
	return found
}

// counterparts returns the changes of x that end the same term as a change of a smaller excerpt.
func (x excerpt) counterparts(part excerpt, c *leaders.Change) (found []*leaders.Change) {
	for _, other := range x.Changes {
		if other.From != nil && other.From == x.termOf(part, c.From) {
			found = append(found, other)
		}
	}
	return found
}

// A proof lists the overlaps that the lines of a window prove.
type proof struct {
	window
	overlaps []string
}

func (x excerpt) proof() proof {
	p := proof{window: x.window}
	for _, c := range x.Changes {
		if c.Between == leaders.Overlap {
			p.overlaps = append(p.overlaps, min(c.From.Host, c.To.Host)+" and "+max(c.From.Host, c.To.Host))
		}
	}
	if x.verdict() == audit.Violated {
		p.overlaps = append(p.overlaps, "the verdict")
	}
	return p
}

// lostIn describes an overlap of p that a larger window lacks, or returns "".
func (p proof) lostIn(others []proof) string {
	for _, overlap := range p.overlaps {
		for _, other := range others {
			if other.contains(p.window) && !slices.Contains(other.overlaps, overlap) {
				return fmt.Sprintf("the overlap of %s is lost in %v", overlap, other.window)
			}
		}
	}
	return ""
}

// contradiction describes how part contradicts the whole x, or returns "".
func (x excerpt) contradiction(part excerpt) string {
	for _, own := range part.Terms {
		// Programs log the end of a term in several lines, and an excerpt may have only the last.
		isOnlyEnd := !own.Acquired && (own.Ending == leaders.Lost || own.Ending == leaders.Released)
		end := part.ofDay(own.To) - x.Audit.Log().Header.Doubt.Resolution
		if t := x.termOf(part, own); t == nil || !isOnlyEnd && end > x.ofDay(t.Latest) {
			return fmt.Sprintf("%s did not lead at %s", own.Host, part.When(own.To))
		}
	}
	for _, c := range part.Changes {
		if problem := x.contradictionOf(part, c); problem != "" {
			return fmt.Sprintf("%s\n%s %s", problem, c.Headline, c.Because)
		}
	}
	for _, c := range x.Changes {
		if part.verdict() == audit.OK && x.verdict() == audit.Violated && part.sees(x, c) {
			return "the verdict is OK, but " + c.Headline
		}
	}
	return ""
}

// sees reports whether a change of the whole is an overlap within the period that all logs of x cover.
func (x excerpt) sees(whole excerpt, c *leaders.Change) bool {
	if c.Between != leaders.Overlap || !slices.Contains(x.Hosts, c.From.Host) || !slices.Contains(x.Hosts, c.To.Host) {
		return false
	}
	from, to := x.CommonPeriod()
	return max(x.ofDay(from), whole.ofDay(c.At)) < min(x.ofDay(to), whole.ofDay(c.At+c.Length))
}

func suggestsOffset(c *leaders.Change) bool {
	return strings.Contains(strings.Join(c.Remedy, " "), "--offset")
}

func isLowerBound(c *leaders.Change) bool { return strings.HasPrefix(c.Spoken(), "at least") }

// contradictionOf is like contradiction for one change.
func (x excerpt) contradictionOf(part excerpt, c *leaders.Change) string {
	if suggestsOffset(c) && !slices.ContainsFunc(x.Changes, suggestsOffset) {
		return "the whole does not doubt the clocks"
	}
	others := x.counterparts(part, c)
	for _, other := range others {
		isSamePair := other.To != nil && other.To == x.termOf(part, c.To)
		if isSamePair && c.Between != leaders.Unsure && other.Between != c.Between {
			return fmt.Sprintf("got %s, the whole has %s", c.Between, other.Between)
		}
		isShorter := c.Between == leaders.Overlap && c.Length > 0 && c.Length < other.Length-time.Second
		if isSamePair && isShorter && !isLowerBound(c) {
			return fmt.Sprintf("got an overlap of %s, the whole has %s", c.Spoken(), other.Spoken())
		}
	}
	// A double run is an incident of two terms, so an excerpt without the second omits it.
	isOmitted := func(other *leaders.Change) bool {
		return other.Cause == leaders.RanTwice && c.Cause == leaders.Clean && other.To != x.termOf(part, c.To)
	}
	if c.Cause == leaders.Unknown || slices.ContainsFunc(others, isOmitted) {
		return ""
	}
	i := slices.IndexFunc(others, func(other *leaders.Change) bool { return other.Cause == c.Cause })
	switch {
	case others == nil:
		return fmt.Sprintf("got %s, the whole has no such change", c.Cause)
	case i < 0:
		return fmt.Sprintf("got %s, the whole has %s", c.Cause, others[0].Cause)
	case c.Proven && !others[i].Proven:
		return fmt.Sprintf("%s is proven, but not in the whole", c.Cause)
	case strings.Contains(c.Advise, "--outages") && strings.Contains(others[i].Advise, "--pauses"):
		return fmt.Sprintf("got %q, the whole has %q", c.Advise, others[i].Advise)
	}
	for _, remedy := range c.Remedy {
		// The whole may add a figure at the end.
		if !strings.Contains(strings.Join(others[i].Remedy, " "), strings.TrimSuffix(remedy, ".")) {
			return fmt.Sprintf("the whole lacks the remedy %q", remedy)
		}
	}
	return ""
}

// incidents returns all recordings, and made-up logs of the incidents that none of them has.
func incidents(t *testing.T) map[string]files {
	job := func(clock, text string) string { return "2026-03-02T" + clock + "Z DEBUG " + text + "\n" }
	const finished, taken = "Task finished, lock 'my job' released", "Not executing 'my job'. It's locked."
	all := map[string]files{
		"shedlock-overrun": {
			"a": locked("2026-03-02T09:00:00.010Z", "09:00:30.005") + job("09:00:47.300", finished) +
				job("09:01:00.012", taken),
			"b": job("09:00:00.020", taken) + locked("2026-03-02T09:00:40.010Z", "09:01:10.005") +
				job("09:01:05.100", finished)},
		"shedlock-twice": {
			"a": locked("2026-03-02T09:00:00.010Z", "09:00:30.005") + job("09:00:00.090", finished) +
				locked("2026-03-02T09:01:00.010Z", "09:01:30.005") + job("09:01:00.400", finished),
			"b": locked("2026-03-02T09:00:00.210Z", "09:00:30.205") + job("09:00:00.290", finished) +
				job("09:01:00.200", taken)},
	}
	maps.Copy(all, unheardMasters())
	all["k8s-late-failure"] = lateFailure()
	for _, pattern := range []string{"../../data/elections/*", "../../data/losses/*", "testdata/losses/*"} {
		folders, _ := filepath.Glob(pattern)
		for _, folder := range folders {
			name := filepath.Base(folder)
			all[name] = recording(t, name)
			maps.Copy(all[name], recordedLoss(t, name, ""))
		}
	}
	return all
}

// unheardMasters returns logs in two wordings of keepalived, in which the backup b misses the adverts of the master a.
func unheardMasters() map[string]files {
	logs := func(announces, hearsBackup, hearsMaster string) files {
		return files{
			"a": dated("08:00:06 (VI_1) Entering MASTER STATE", "13:20:12 "+hearsBackup, "13:20:19 "+hearsBackup),
			"b": dated("08:00:09 (VI_1) Entering BACKUP STATE", "13:20:09 "+announces,
				"13:20:10 (VI_1) Entering MASTER STATE", "13:20:19 "+hearsMaster,
				"13:20:19 (VI_1) Entering BACKUP STATE"),
		}
	}
	return map[string]files{
		"keepalived-unheard": logs("(VI_1) Receive advertisement timeout",
			"(VI_1) Received advert from 10.0.0.3 with lower priority 90, ours 100, forcing new election",
			"(VI_1) Master received advert from 10.0.0.2 with higher priority 100, ours 90"),
		"keepalived-1.2-unheard": logs("VRRP_Instance(VI_1) Transition to MASTER STATE",
			"VRRP_Instance(VI_1) Received lower prio advert, forcing new election",
			"VRRP_Instance(VI_1) Received higher prio advert"),
	}
}

// checkExcerpts checks at most n windows of an incident. It returns how many it tried, and how many name a cause.
func checkExcerpts(t *testing.T, in incident, n int) (tried, explained int) {
	whole, _ := in.excerpt(t, window{in.hosts(), 0, 24*time.Hour - 1})
	drawn := windows(in.hosts(), in.cuts(whole))
	rng := rand.New(rand.NewPCG(1, 0))
	rng.Shuffle(len(drawn), func(i, j int) { drawn[i], drawn[j] = drawn[j], drawn[i] })
	drawn = drawn[:min(n, len(drawn))]
	proofs := []proof{whole.proof()}
	for _, w := range drawn {
		part, found := in.excerpt(t, w)
		if !found {
			continue
		}
		if slices.ContainsFunc(part.Changes, func(c *leaders.Change) bool { return c.Cause != leaders.Unknown }) {
			explained++
		}
		if problem := whole.contradiction(part); problem != "" {
			t.Errorf("%v: %s", w, problem)
			continue
		}
		proofs = append(proofs, part.proof())
	}
	for _, p := range proofs {
		if problem := p.lostIn(proofs); problem != "" {
			t.Errorf("%v: %s", p.window, problem)
		}
	}
	return len(drawn), explained
}

// An excerpt may know less than the whole, but never contradicts it, and more lines never lose an overlap.
func TestNoExcerptContradictsTheWhole(t *testing.T) {
	most := 100 // windows of each incident
	if testenv.Short() {
		most = 10
	} else if testenv.Long() {
		most = math.MaxInt
	}
	var tried, explained int
	var counts strings.Builder
	all := incidents(t)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		t.Run(name, func(t *testing.T) {
			n, withCause := checkExcerpts(t, incidentOf(all[name]), most)
			tried += n
			explained += withCause
			fmt.Fprintf(&counts, "%s: %d of %d\n", name, withCause, n)
		})
	}
	t.Logf("%d of %d excerpts name a cause", explained, tried)
	// About a fifth do. An audit that gave up would never contradict anything.
	if explained < tried/8 {
		t.Errorf("only %d of %d excerpts name a cause", explained, tried)
	}
	if most == 100 { // this shows which incident has lost causes
		golden.Check(t, "testdata/golden/excerpts-with-causes.txt", counts.String())
	}
}
