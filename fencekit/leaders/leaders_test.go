package leaders_test

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/leaders"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// files are the texts of hosts.
type files map[string]string

func (f files) read(r *leaders.Reader) (*trace.Log, error) {
	for _, host := range slices.Sorted(maps.Keys(f)) {
		if err := r.Add(host+".log", host, strings.NewReader(f[host])); err != nil && !errors.Is(err, leaders.ErrNone) {
			return nil, err
		}
	}
	return r.Log()
}

func (f files) tell(t *testing.T, r leaders.Reader) *leaders.Story {
	t.Helper()
	l, err := f.read(&r)
	if err != nil {
		t.Fatal(err)
	}
	s, err := leaders.Tell(l)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func recording(t testing.TB, name string) files {
	paths, _ := filepath.Glob("../../data/elections/" + name + "/*.log")
	all := files{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		all[strings.TrimSuffix(filepath.Base(path), ".log")] = string(text)
	}
	return all
}

// want is the gravest change and the verdict. Without a cause there must be no change.
type want struct {
	between leaders.Between
	seconds float64
	cause   leaders.Cause
	verdict audit.Outcome
}

func (w want) check(t *testing.T, name string, s *leaders.Story) {
	t.Helper()
	got := want{verdict: s.Audit.Report.Verdicts[0].Outcome}
	for _, c := range s.Worst(1) {
		got.between, got.seconds, got.cause = c.Between, c.Length.Seconds(), c.Cause
	}
	if math.Abs(got.seconds-w.seconds) < 0.1 {
		got.seconds = w.seconds
	}
	if got != w {
		t.Errorf("%s: got %+v, want %+v: %s", name, got, w, s.Answer)
	}
}

// The answers were worked out from the injected faults and the files, before there was a reader.
func TestRecordedIncidents(t *testing.T) {
	killed, calm := want{leaders.Unsure, 0, leaders.Unknown, audit.Unknown}, want{verdict: audit.OK}
	clean := func(seconds float64) want { return want{leaders.Gap, seconds, leaders.Clean, audit.OK} }
	frozen := func(seconds float64) want { return want{leaders.Overlap, seconds, leaders.Silent, audit.Violated} }
	outage := func(seconds float64) want { return want{leaders.Gap, seconds, leaders.Unreachable, audit.OK} }
	for name, w := range map[string]want{
		"k8s-clean": clean(0.96), "k8sjson-clean": clean(0.05), "patroni-clean": clean(0.13),
		"k8s-sigkill": killed, "k8sjson-sigkill": killed, "patroni-sigkill": killed,
		"k8s-sigstop": frozen(17.5), "k8sjson-sigstop": frozen(19), "k8s-sigstop-verbose": frozen(18.5),
		"patroni-sigstop": frozen(16.2), "patroni-sigstop-agent": frozen(19.1),
		"k8s-etcd-long": outage(19.5), "k8sjson-etcd-long": outage(22.1), "patroni-etcd-long": outage(25.1),
		"k8s-etcd-brief": calm, "k8sjson-etcd-brief": calm, "patroni-etcd-brief": calm,
	} {
		w.check(t, name, recording(t, name).tell(t, leaders.Reader{}))
	}
}

const (
	asks     = " 1 leaderelection.go:1] attempting to acquire leader lease n/l...\n"
	acquires = " 1 leaderelection.go:1] successfully acquired lease n/l\n"
	loses    = " 1 leaderelection.go:1] failed to renew lease n/l: context deadline exceeded\n"
	releases = " 1 server.go:1] \"Requested to terminate, exiting\"\n"
	noise    = " 1 shop.go:1] synced 12 orders\n"
)

func locked(at, until string) string {
	return at + " DEBUG Locked 'my job', lock will be held at most until 2026-03-02T" + until + "Z\n"
}

func finished(at string) string { return at + " DEBUG Task finished, lock 'my job' released\n" }

func TestWordingsAndTimes(t *testing.T) {
	frozen, overran := want{leaders.Overlap, 18, leaders.Silent, audit.Violated},
		want{leaders.Overlap, 40, leaders.Outlasted, audit.Violated}
	b := "I0302 10:20:17.000000" + acquires
	shedlock := func(a, b string) files {
		return files{"a": locked("2026-03-02 "+a+":00:00.010", "10:01:00.005") + finished("2026-03-02 "+a+":05:00.010"),
			"b": locked("2026-03-02 "+b+":02:00.010", "10:03:00.005") + finished("2026-03-02 "+b+":02:40.010")}
	}
	for name, c := range map[string]struct {
		files
		want
	}{
		"v0.35": {files{"b": b, "a": `I0302 10:00:00.000000 1 l.go:1] "Successfully acquired lease" lock="n/l"` + "\n" +
			`I0302 10:20:35.000000 1 l.go:1] "Failed to renew lease" lock="n/l" err="context deadline exceeded"`}, frozen},
		"v0.38, a pause after a recovery": {files{"b": "I0302 10:00:03.000000" + asks + b,
			"a": `I0302 10:00:00.000000 1 l.go:1] "Successfully acquired lease" lock="n/l"
I0302 10:01:12.000000 1 l.go:1] "Failed to renew lease" lock="n/l" err="context deadline exceeded"
I0302 10:01:12.000100 1 l.go:1] "Attempting to recover leader lease..." lock="n/l"
I0302 10:01:14.000000 1 l.go:1] "Successfully recovered lease" lock="n/l"
I0302 10:20:35.000000 1 l.go:1] "Lease lock changed holder" lock="n/l" holder="b"
I0302 10:20:35.000100 1 l.go:1] "Failed to renew lease" lock="n/l" err="lease changed hands or was deleted"
I0302 10:20:35.020000 1 l.go:1] "Giving up on recovering leader lease" lock="n/l"`}, frozen},
		"zap": {files{"b": b, "a": "2026-03-02T10:00:00.000Z\tINFO\tSuccessfully acquired lease\t{\"lock\": \"n/l\"}\n" +
			`{"level":"info","ts":"2026-03-02T11:20:35+01:00","msg":"Failed to renew lease","lock":"n/l"}`}, frozen},
		"new year": {files{"a": "I0601 10:00:00.000000" + acquires + "I0101 00:00:08.000000" + loses,
			"b": "I1231 23:59:50.000000" + acquires}, frozen},
		"leap day": {files{"a": "I0228 10:00:00.000000" + acquires + "I0301 00:00:08.000000" + loses,
			"b": "I0229 23:59:50.000000" + acquires}, frozen},
		"midnight": {files{"a": "09:00:00.000" + acquires + "00:00:08.000" + loses, "b": "23:59:50.000" + acquires}, frozen},
		"a tail":   {files{"b": b, "a": "I0302 10:19:00.000000" + noise + "I0302 10:20:35.000000" + loses}, frozen},
		"a zone in the envelope": {files{"b": "2026-03-02T10:20:17.000200000Z " + b,
			"a": "2026-03-02T10:00:00.000200000Z I0302 12:00:00.000000" + acquires +
				"2026-03-02T10:20:35.000200000Z I0302 12:20:35.000000" + loses}, frozen},
		"newest first, and twice": {files{"b": b + b,
			"a": "I0302 10:20:35.000000" + loses + "I0302 10:00:00.000000" + acquires}, frozen},
		"a restart before the change": {files{"b": b,
			"a": "I0302 10:00:00.000000" + acquires + "I0302 10:20:07.000000" + asks},
			want{leaders.Gap, 10, leaders.Unknown, audit.OK}},
		"a follower shuts down": {files{"b": b, "a": "I0302 10:00:00.000000" + asks + "I0302 10:20:35.000000" + releases},
			want{verdict: audit.OK}},
		"a release logged late": {files{"b": b, "a": "I0302 10:00:00.000000" + acquires + "I0302 10:20:17.050000" + releases},
			want{leaders.Gap, 0, leaders.Clean, audit.OK}},
		"two tails": {files{"a": "I0302 10:00:00.000000" + noise + "I0302 10:15:00.000000" + loses,
			"b": "I0302 10:00:00.000000" + noise + "I0302 10:05:00.000000" + loses},
			want{leaders.Unsure, 0, leaders.Unknown, audit.Unknown}},
		"a leader's log is missing": {files{"a": "I0302 10:00:00.000000" + asks, "b": "I0302 10:00:00.000000" + asks + b},
			want{leaders.Unsure, 0, leaders.Unknown, audit.Unknown}},
		"a follower's last words": {files{"b": b, "a": "I0302 10:00:00.000000" + acquires + "I0302 10:20:10.000000" + loses +
			"I0302 10:20:12.000000" + asks + "I0302 10:20:40.000000 stopped leading\n"},
			want{leaders.Gap, 7, leaders.Unknown, audit.OK}},
		"whole seconds below finer ones": {files{"b": b, "a": "I0302 10:00:00.000000" + acquires +
			"E0302 10:20:10.600000 error retrieving resource lock n/l: dial tcp\n" + "I0302 10:20:10.700000" + loses +
			"2026-03-02T10:20:10Z\tINFO\tWait completed, proceeding to shutdown the manager\n"},
			want{leaders.Gap, 6.3, leaders.Unreachable, audit.OK}},
		"another process exits": {files{"b": b, "a": "Mar  2 10:00:00 a one[1]: I0302 10:00:00.000000" + acquires +
			"Mar  2 10:01:00 a two[2]: I0302 10:01:00.000000 leaderelection lost\n" +
			"Mar  2 10:20:35 a one[1]: I0302 10:20:35.000000" + loses}, frozen},
		"ShedLock, a long lease in some zone": {files{"a": locked("2026-03-02 12:00:00.010", "14:00:00.005") +
			finished("2026-03-02 14:30:00.010"), "b": "2026-03-02 12:00:00.030 Not executing 'my job'. It's locked."},
			want{verdict: audit.OK}},
		"one host":        {files{"a": "I0302 10:00:00.000000" + acquires}, want{verdict: audit.Unknown}},
		"ShedLock in UTC": {shedlock("10", "10"), overran}, "ShedLock in the east": {shedlock("11", "11"), overran},
		"ShedLock in the west": {shedlock("05", "05"), overran}, "ShedLock in two zones": {shedlock("05", "19"), overran},
		"ShedLock in two threads": {files{"a": locked("10:00:00.010", "10:01:00.005") +
			locked("10:02:00.010", "10:03:00.005") +
			finished("10:02:40.010") + finished("10:05:00.010")}, overran},
	} {
		c.check(t, name, c.tell(t, leaders.Reader{}))
	}
}

func TestOffsetsAndSkew(t *testing.T) {
	f := files{"a": "I0302 10:00:00.000000" + acquires + "I0302 10:20:35.000000" + loses,
		"b": "I0302 12:20:17.000000" + acquires}
	if s := f.tell(t, leaders.Reader{}); !strings.Contains(s.Answer, "--offset b=-2h") {
		t.Errorf("the answer does not point at the zone: %q", s.Answer)
	}
	r := leaders.Reader{Offsets: map[string]time.Duration{"b": -2 * time.Hour}}
	want{leaders.Overlap, 18, leaders.Silent, audit.Violated}.check(t, "offset", f.tell(t, r))
	l, _ := f.read(&r)
	l.Header.Doubt.Skew = 20 * time.Second
	s, _ := leaders.Tell(l)
	want{leaders.Unsure, 0, leaders.Unknown, audit.Unknown}.check(t, "skew", s)
	_, err := f.read(&leaders.Reader{Offsets: map[string]time.Duration{"c": 1}})
	if err == nil {
		t.Fatal("an offset for an unknown host is accepted")
	}
	goldenSentences(t)["an unknown host"] = err.Error()
}

// drawn writes the logs of a random succession of leaders. It says whether two truly led at once, and whether the
// later end of such a pair was logged.
func drawn(random *rand.Rand) (f files, overlap, witnessed bool) {
	f = files{}
	at := time.Date(2026, 12, 31, 23, 50, 0, 0, time.UTC)
	write := func(host string, at time.Time, line string) { f[host] += at.Format("I0102 15:04:05.000000") + line }
	turn := random.IntN(3)
	for _, host := range []string{"a", "b", "c"} {
		write(host, at, asks)
	}
	for terms := 2 + random.IntN(6); terms > 0; terms-- {
		host := string(rune('a' + turn%3))
		write(host, at, acquires)
		next := at.Add(time.Duration(100+random.IntN(200)) * time.Second)
		end := next.Add(-time.Duration(1+random.IntN(20)) * time.Second)
		late := terms > 1 && random.IntN(6) == 0
		if late {
			end = next.Add(time.Duration(1+random.IntN(20)) * time.Second)
		}
		killed := random.IntN(4) == 0
		if !killed {
			write(host, end, []string{loses, releases}[random.IntN(2)])
		}
		write(host, end.Add(time.Duration(1+random.IntN(30))*time.Second), asks)
		overlap, witnessed = overlap || late, witnessed || late && !killed
		at, turn = next, turn+1+random.IntN(2)
	}
	for host := range f { // the logs are collected together
		write(host, at.Add(time.Minute), noise)
	}
	return f, overlap, witnessed
}

func TestNoVerdictIsTheOppositeOfTheTruth(t *testing.T) {
	testenv.Slow(t)
	seen := map[audit.Outcome]int{}
	for seed := range uint64(150) {
		f, overlap, witnessed := drawn(rand.New(rand.NewPCG(seed, 35)))
		s := f.tell(t, leaders.Reader{})
		verdict := s.Audit.Report.Verdicts[0].Outcome
		told := s.Worst(1)[0].Between == leaders.Overlap
		unsure := slices.ContainsFunc(s.Changes,
			func(c *leaders.Change) bool { return c.Between == leaders.Unsure && c.From != nil && c.To != nil })
		if seen[verdict]++; told != witnessed || (verdict == audit.Violated) != witnessed || overlap && verdict == audit.OK ||
			!told && unsure != (verdict == audit.Unknown) {
			t.Fatalf("seed %d: overlap %v, witnessed %v, but %s: %s\n%v", seed, overlap, witnessed, verdict, s.Answer, f)
		}
	}
	if len(seen) != 3 {
		t.Errorf("the verdicts are %v", seen)
	}
}

// The story and the rules of leases find overlaps in different ways, and must agree on any jumble of lines.
func TestStoryAndAuditAgree(t *testing.T) {
	testenv.Slow(t)
	said := []string{asks, acquires, acquires, loses, releases, noise, " successfully renewed lease n/l\n", " stopped leading\n",
		" error retrieving resource lock n/l: dial tcp\n"}
	for seed := range uint64(150) {
		random, f := rand.New(rand.NewPCG(seed, 36)), files{}
		at := time.Date(2026, 3, 2, 10, 0, 0, 0, time.UTC)
		for range 3 + random.IntN(12) {
			at = at.Add(time.Duration(random.IntN(3)*random.IntN(20_000)) * time.Millisecond)
			f[string(rune('a'+random.IntN(3)))] += at.Format("I0102 15:04:05.000000") + said[random.IntN(len(said))]
		}
		l, err := f.read(new(leaders.Reader))
		if err != nil { // it has only noise
			continue
		}
		s, _ := leaders.Tell(l)
		told := slices.ContainsFunc(s.Changes, func(c *leaders.Change) bool { return c.Between == leaders.Overlap })
		if v := s.Audit.Report.Verdicts[0]; told != (v.Outcome == audit.Violated) {
			t.Errorf("seed %d: %s, but %s\n%v", seed, s.Answer, v, f)
		}
	}
}

func Example() {
	var r leaders.Reader
	r.Add("a.log", "a", strings.NewReader(`
I0302 10:00:00.120000 1 leaderelection.go:271] successfully acquired lease shop/operator
I0302 10:20:35.000000 1 leaderelection.go:297] failed to renew lease shop/operator: context deadline exceeded`))
	r.Add("b.log", "b", strings.NewReader(`
I0302 10:20:17.000000 1 leaderelection.go:271] successfully acquired lease shop/operator`))
	l, err := r.Log()
	if err != nil {
		panic(err)
	}
	story, _ := leaders.Tell(l)
	c := story.Changes[0]
	fmt.Println(c.From.Host, c.To.Host, c.Between, c.Length, c.Cause)
	// Output: a b overlap 18s holder silent
}
