package episode

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/consensus"
	"fence/fencekit/election"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/lesson"
	"fence/fencekit/mutex"
	"fence/fencekit/protocol"
	"fence/fencekit/steps"
	"fence/fencekit/termination"
	"fence/fencekit/txn"
	"fence/internal/action"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
	"fence/plots"
)

// draw runs an algorithm. The knobs are pairs of a name and a value.
func draw(t *testing.T, f *protocol.Family, algorithm string, n int, seed uint64,
	knobs ...string) (Run, *steps.Diagram) {
	s := protocol.Setting{N: n, Seed: seed}
	for pair := range slices.Chunk(knobs, 2) {
		s = s.With(pair[0], pair[1])
	}
	c := frame.Must(f.Config(algorithm, s))
	r := Run{f, algorithm, frame.Must(f.RunConfig(t.Context(), c)).Log}
	return r, frame.Must(r.Diagram(t.Context(), c))
}

func laneNames(d *steps.Diagram) []string {
	return sliceutil.Map(d.Lanes, func(l steps.Lane) string { return l.Name })
}

var sentence = regexp.MustCompile(`^[A-Z0-9]\S*( \S+){2,}\.$`)

func checkPicture(t *testing.T, d *steps.Diagram, needsMark bool) {
	t.Helper()
	if _, err := plots.Steps(d); err != nil {
		t.Error(err)
	}
	if !sentence.MatchString(d.Title) || strings.HasPrefix(d.Title, "At ") && strings.Contains(d.Title, " ms ") {
		t.Errorf("title %q: want a sentence that does not begin with a time", d.Title)
	}
	if needsMark && d.Stressed == steps.None {
		t.Errorf("%q: no step is marked", d.Title)
	}
}

func TestEveryRunCanBeDrawn(t *testing.T) {
	testenv.Slow(t)
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			t.Run(f.Name+"/"+a.Name, func(t *testing.T) {
				c := frame.Must(f.Config(a.Name, protocol.Setting{N: cmp.Or(a.N, 3)}))
				crash := "at 7ms crash " + c.Nodes[1].Name
				for i, knobs := range [][]string{nil, nil, {"fault", crash, "until", "1s"}} {
					r, d := draw(t, f, a.Name, cmp.Or(a.N, 3+i%2), uint64(i+1), knobs...)
					if r.Log.IsLease() != (d == nil) {
						t.Fatalf("run %d: only leases may lack a diagram, and they must", i)
					}
					if d == nil {
						return
					}
					checkPicture(t, d, r.find().isViolation())
					if len(d.Messages) > mostArrowsOfWhole {
						t.Errorf("run %d has %d arrows", i, len(d.Messages))
					}
				}
			})
		}
	}
}

// Some violations are too rare for a random run, but the lessons provoke them.
func TestEveryLessonsViolationCanBeDrawn(t *testing.T) {
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			if len(a.Breaks) == 0 {
				continue
			}
			t.Run(f.Name+"/"+a.Name, func(t *testing.T) {
				s := frame.Must(frame.Must(lesson.Load(f, a.Name)).Run(t.Context()))
				if s.Diagram.Leases != nil {
					return // drawn on a time axis
				}
				s.Diagram.Title, s.Diagram.Stressed = "", steps.None
				verdicts := sliceutil.Map(s.Rules, func(v lesson.Verdict) audit.Verdict { return v.Verdict })
				Run{f, a.Name, s.Log}.Retitle(s.Diagram, verdicts)
				checkPicture(t, s.Diagram, true)
			})
		}
	}
}

func TestContentionShowsTheWaitAndMarksItsReason(t *testing.T) {
	for _, n := range []int{2, 3, 20} {
		_, d := draw(t, &mutex.Family, "ricart-agrawala", n, 1)
		end := len(d.Steps) - 1
		waits := slices.ContainsFunc(d.States, func(s steps.State) bool { return s.Words == "waits" && s.To == end })
		if !waits || d.Who(end) != "P2" || !d.Steps[d.Stressed].Actions.Has(action.Defer, "P2") {
			t.Errorf("n = %d: want P2 to be deferred, and to wait until the last step; got %v and\n%v", n, d.States, d)
		}
		inside := sliceutil.Where(d.States, func(s steps.State) bool { return s.Words == "inside" })
		if len(inside) != 2 || inside[0].To == steps.None || inside[0].To >= inside[1].From {
			t.Errorf("n = %d: want two sections, one after the other, got %v", n, inside)
		}
	}
}

func TestEarlyAnnouncementShowsTheJobInFlight(t *testing.T) {
	_, d := draw(t, &termination.Family, "known-children", 2, 1, "jobs", "3")
	if !slices.ContainsFunc(d.Messages, func(m steps.Message) bool { return m.Words == "j1" && isInFlight(m) }) {
		t.Errorf("j1 is missing:\n%v", d)
	}
}

func TestTimeoutShowsThePartitionAndWhatItLoses(t *testing.T) {
	for story, want := range map[string]string{"minority": "append", "timed-out": "ack"} {
		_, d := draw(t, &consensus.Family, "raft", 3, 1, "story", story)
		lost := sliceutil.Count(d.Messages, func(m steps.Message) bool { return m.Type == want && m.Lost != "" })
		if lost != 2 || d.Who(0) != "network" || d.Lanes[0].Name != "client" || d.Who(d.Stressed) != "P1" {
			t.Errorf("%s: want a partition, two lost %ss and a mark at P1, got\n%v", story, want, d)
		}
	}
}

func TestAnAnswerIsDrawnWithItsQuestion(t *testing.T) {
	_, d := draw(t, &election.Family, "bully", 3, 1, "watch", "300ms", "writes", "10",
		"fault", "at 50ms pause P3 for 100ms")
	asksP2 := func(m steps.Message) bool { return m.Type == "election" && d.Lanes[m.To].Name == "P2" }
	if got := sliceutil.Count(d.Messages, asksP2); got != 2 {
		t.Errorf("P2 is asked %d times, want 2:\n%v", got, d)
	}
}

func TestRaftNeedNotElectTheHighestID(t *testing.T) {
	r, d := draw(t, &election.Family, "raft", 2, 1, "delay", "1ms")
	if r.find().isViolation() || d.Who(d.Stressed) != "P1" {
		t.Errorf("want P1's victory, got\n%v", d)
	}
}

func TestNoteExplainsOnlyWhatIsDrawn(t *testing.T) {
	d := &steps.Diagram{Messages: []steps.Message{{Words: "append #4"}}}
	if got := styles["consensus"].explain(d); strings.Count(got, "4") != 2 {
		t.Errorf("got %q, want a note on #4", got)
	}
	if got := styles["termination"].explain(d); got != "" {
		t.Errorf("got %q without a job", got)
	}
}

func TestReplyOfACrashedSiteIsDrawn(t *testing.T) {
	_, d := draw(t, &txn.Family, "partitioned-one-phase", 1, 1, "programs", "w(x) w(y)", "think", "0s",
		"delay", "5ms", "fault", "at 12ms crash S1; at 13ms restart S1")
	if !slices.ContainsFunc(d.Messages, func(m steps.Message) bool { return m.Type == "ok" && d.Who(m.Sent) == "S1" }) {
		t.Errorf("S1's reply is missing:\n%v", d)
	}
}

func TestClientWithOneTransactionHasItsName(t *testing.T) {
	for count, want := range map[string]string{"1": "T", "2": "P"} {
		_, d := draw(t, &txn.Family, "strict-2pl", 2, 1, "transactions", count)
		if got := laneNames(d); !slices.Equal(got, []string{want + "1", want + "2"}) {
			t.Errorf("%s transactions each: lanes %v", count, got)
		}
	}
}

func TestLabelsAreWrittenOnceUnlessThatIsAmbiguous(t *testing.T) {
	var messages []steps.Message
	for i, kind := range []string{"election", "election", "ok", "write", "ok", "election"} {
		messages = append(messages, steps.Message{Type: kind, Words: kind, Sent: max(i, 1), Received: 9})
	}
	messages = append(messages, steps.Message{Type: "ok", Words: "ok", Sent: 7, Received: steps.None})
	labelOnce(messages)
	got := sliceutil.Map(messages, func(m steps.Message) string { return m.Words })
	if want := []string{"election", "", "ok", "write", "", "election", "ok"}; !slices.Equal(got, want) {
		t.Errorf("labels %q, want %q", got, want)
	}
}

func TestAnElectionShowsEveryProcessAndTheAnnouncement(t *testing.T) {
	for seed := range uint64(5) {
		_, d := draw(t, &election.Family, "bully", 5, seed+1)
		for lane, name := range laneNames(d)[:4] {
			isTold := func(m steps.Message) bool { return m.Type == "coordinator" && m.To == lane }
			if !slices.ContainsFunc(d.Messages, isTold) {
				t.Errorf("seed %d: %s is not told who won:\n%s", seed+1, name, d)
			}
		}
	}
}
