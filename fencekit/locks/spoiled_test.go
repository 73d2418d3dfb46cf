package locks

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/internal/applog"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// line is what a host logs of an event of a run.
type line struct {
	at                    time.Duration // by the host's clock
	host, word, token, by string
	ttl                   time.Duration

	event trace.Event // in the run; for a grant, the service's
	when  time.Duration
	term  *term // that it is evidence of, or nil
}

// term is the true time in which a client acted as holder.
type term struct {
	trace.Span
	host, token string
	released    bool
}

// linesOf writes a run as its workers would. A write that arrives after its term is logged by the store.
func linesOf(l *trace.Log, random *rand.Rand) (lines []line) {
	storeLogs, naive := random.IntN(4) == 0, random.IntN(2) == 0 // a naive worker logs a release that has failed
	acting, ledger, grants := map[string]*term{}, trace.NewLedger(), map[string]*trace.Grant{}
	for i, e := range l.Events {
		ledger.Take(e)
		who := cmp.Or(e.First("by"), e.Actor)
		x := line{at: e.At, when: e.At, host: who, token: e.First("token"), event: e, term: acting[who]}
		during := x.term != nil && x.term.token == x.token
		switch e.Kind {
		case trace.KindGrant:
			grants[e.First("to")] = ledger.Current("L")
		case trace.KindRequest:
			x.word = "waiting"
		case trace.KindBegin:
			acting[who] = &term{Span: trace.Span{From: e.At, To: l.Events[len(l.Events)-1].At}, host: who, token: x.token}
			x.word, x.term, x.ttl, x.event = "acquired", acting[who], grants[who].Promised-e.At, l.Events[grants[who].GrantSeq]
		case trace.KindRenew:
			if during {
				x.word, x.ttl = "renewed", grants[who].Promised-e.At
			}
		case trace.KindSend:
			x.word = "working"
		case trace.KindApplied, trace.KindRead:
			if x.word = string(e.Kind); storeLogs || !during {
				x.host, x.by, x.term = "store", who, nil
			}
		case trace.KindEnd:
			switch x.term.To, acting[who] = e.At, nil; {
			case i+1 < len(l.Events) && l.Events[i+1].Kind == trace.KindCrash:
			case e.First("reason") == "lost" || !naive && e.At >= grants[who].To:
				x.word = "lost"
			default:
				x.word, x.term.released = "released", true
			}
		}
		if x.word != "" {
			lines = append(lines, x)
		}
	}
	return lines
}

// spoiled is a log as somebody has it after an incident.
type spoiled struct {
	lines      []line
	step, skew time.Duration
}

var spoilers = []func(*spoiled, *rand.Rand){
	func(s *spoiled, random *rand.Rand) { // kinds of lines are missing
		words := strings.Fields("acquired renewed applied read working released lost waiting")
		for _, i := range random.Perm(len(words))[:1+random.IntN(4)] {
			s.lines = slices.DeleteFunc(s.lines, func(x line) bool { return x.word == words[i] })
		}
	},
	func(s *spoiled, random *rand.Rand) { s.lines = s.lines[random.IntN(len(s.lines)/2+1):] },
	func(s *spoiled, random *rand.Rand) { s.lines = s.lines[:len(s.lines)-random.IntN(len(s.lines)/2+1)] },
	func(s *spoiled, _ *rand.Rand) { s.each(func(x *line) { x.token = "" }) },
	func(s *spoiled, _ *rand.Rand) { s.each(func(x *line) { x.ttl = 0 }) },
	func(s *spoiled, _ *rand.Rand) { s.step = time.Second },
	func(s *spoiled, random *rand.Rand) {
		s.skew = time.Duration(1+random.IntN(3000)) * time.Millisecond
		ahead := map[string]time.Duration{}
		s.each(func(x *line) {
			ahead[x.host] = cmp.Or(ahead[x.host], time.Duration(1+random.Int64N(int64(s.skew))))
			x.at += ahead[x.host]
		})
	},
	func(s *spoiled, random *rand.Rand) { // a chunk is shipped twice
		to := random.IntN(len(s.lines) + 1)
		s.lines = slices.Concat(s.lines[:to], s.lines[max(0, to-1-random.IntN(12)):])
	},
	(*spoiled).join,
}

func (s *spoiled) each(change func(*line)) {
	for i := range s.lines {
		change(&s.lines[i])
	}
}

// join puts the hosts' files behind each other.
func (s *spoiled) join(random *rand.Rand) {
	place := map[string]int{}
	s.each(func(x *line) { place[x.host] = random.Int() })
	slices.SortStableFunc(s.lines, func(x, y line) int { return cmp.Compare(place[x.host], place[y.host]) })
}

func (s *spoiled) String() string {
	layout := "2006-01-02T15:04:05.000Z"
	if s.step == time.Second {
		layout = time.RFC3339
	}
	return "time,actor,event,lock,token,ttl,by\n" + strings.Join(sliceutil.Map(s.lines, func(x line) string {
		return fmt.Sprintf("%s,%s,%s,L,%s,%v,%s\n", time.Unix(1.8e9, int64(x.at)).UTC().Format(layout), x.host, x.word, x.token, x.ttl, x.by)
	}), "")
}

func (s *spoiled) audit(t *testing.T, change func(*trace.Doubt)) audit.Report {
	t.Helper()
	l, err := applog.Options{Words: []string{"acquired=grant", "renewed=renew", "released=release"}}.Read(strings.NewReader(s.String()))
	if err != nil {
		t.Fatalf("%v\n%s", err, s)
	}
	l.Header.Doubt.Skew = s.skew
	change(&l.Header.Doubt)
	story, err := audit.Tell(l, 0)
	if err != nil {
		t.Fatalf("%v\n%s", err, s)
	}
	return story.Report
}

// spoiledRun draws a run, healthy or not, and spoils its log in one way or in several.
func spoiledRun(t *testing.T, seed uint64) (*trace.Log, *spoiled) {
	random := rand.New(rand.NewPCG(seed, 0))
	pick := func(knobs ...string) string { return " " + knobs[random.IntN(len(knobs))] }
	l := run(t, "plain", 2+random.IntN(3), seed, "lease=10s holds=3 writes=3 read=plain think=exp(5s)"+
		pick("work=uniform(10ms,900ms)", "work=uniform(1s,8s)", "work=uniform(2s,25s) renew=3s")+
		pick("look=50ms", "look=1s")+pick("fence=none", "fence=none", "fence=lower")+
		pick("", "", "pause=mix(0.3:uniform(5s,40s),0.7:0s)", "pause=uniform(0s,14s)", "work=uniform(2s,30s)",
			"write-delay=exp(1s)", "failovers=1 failover-loses=2", "|at 4s crash P1; at 20s restart P1"))
	s := &spoiled{lines: linesOf(l, random), step: time.Millisecond}
	only := random.IntN(2 * len(spoilers))
	for i, spoil := range spoilers {
		if i == only || only >= len(spoilers) && random.IntN(5) < 2 {
			spoil(s, random)
		}
	}
	// The truth must answer the same question: workers name no holds, and without tokens the order of grants says what is newer.
	tokens := slices.ContainsFunc(s.lines, func(x line) bool { return x.token != "" })
	for i, e := range l.Events {
		l.Events[i].Fields = sliceutil.Where(e.Fields, func(f trace.Field) bool {
			return f.Key != "hold" && (f.Key != "token" || tokens || e.Kind != trace.KindApplied)
		})
	}
	return l, s
}
