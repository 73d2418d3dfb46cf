package plots_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/plots"
)

// race draws the stale write under postures.
func race(o plots.Race, postures ...lease.Posture) (*plots.Figure, error) {
	var runs []*trace.Log
	for _, p := range postures {
		log, err := replayed(p)
		if err != nil {
			return nil, err
		}
		runs = append(runs, log)
	}
	return o.Figure(runs...)
}

func ExampleRace_Figure() {
	figure, err := race(plots.Race{}, lease.Unprotected, lease.Fencing)
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(figure.Title)
	fmt.Println(strings.ReplaceAll(figure.Alt, ". ", ".\n"))
	// Output:
	// Client 1 wakes up after its lock expired and destroys newer work; a fence prevents it
	// From 0.5 s to 3.5 s, the lane “Lock service” shows “Client 1 has the lock, token 1”.
	// From 3.5 s to 5.535 s, it shows “Client 2 has the lock, token 2”.
	// From 0.5 s to 1.5 s, the lane “Client 1” shows “works”.
	// From 1.5 s to 3.5 s, it shows “paused”.
	// From 3.5 s to 9.5 s, it shows “its lock expired”.
	// From 9.5 s to 10.535 s, it shows “thinks it has the lock”.
	// From 3.5 s to 5.535 s, the lane “Client 2” shows “works”.
	// From 0.5 s to 5.535 s, the lane “Store, no fence” shows “older work”.
	// From 5.535 s to 10.535 s, it shows “work of client 2”.
	// From 10.535 s to 12.542 s, it shows “work of client 1”.
	// At 10.535 s, it says “newer work destroyed here”.
	// From 0.5 s to 5.535 s, the lane “Store, fenced” shows “older work”.
	// From 5.535 s to 12.542 s, it shows “work of client 2”.
	// At 10.535 s, it says “refused: token 1 is older than 2”.
}

func init() {
	gallery = append(gallery,
		drawn{"race", func() (*plots.Figure, error) { return race(plots.Race{}, lease.Unprotected, lease.Fencing) }},
		drawn{"race-refused", func() (*plots.Figure, error) {
			names := map[string]string{"C1": "billing", "C2": "a worker whose name is long", "S": "orders"}
			return race(plots.Race{Names: names}, lease.Strict)
		}})
}

// The title says what happens, and the store what becomes of the write.
func TestRaceSaysWhatHappens(t *testing.T) {
	for _, c := range []struct {
		seed     uint64
		from     time.Duration
		postures []lease.Posture
		title    string
		says     string
	}{
		{543, 0, []lease.Posture{lease.Unprotected, lease.Fencing},
			"Client 3 wakes up after its lock expired and destroys newer work; a fence prevents it", "refused: token 2 is older than 3"},
		{543, 0, []lease.Posture{lease.Fencing},
			"Client 3 wakes up after its lock expired and writes; the store refuses it", "older than 3"},
		{543, 0, []lease.Posture{lease.Validated},
			"Client 3 wakes up after its lock expired and writes; the store refuses it",
			"refused: its lock expired"},
		{939, 115 * time.Second, []lease.Posture{lease.Unprotected, lease.Fencing}, "A write of client 3 arrives after its lock expired",
			"From 115.782 s to 118.962 s, the lane “Store, fenced” shows “older work”. " +
				"From 118.962 s to 119.599 s, it shows “work of client 3”. " +
				"At 118.962 s, it says “written without the lock”"},
	} {
		p := lease.Default()
		var runs []*trace.Log
		for _, posture := range c.postures {
			log, err := lease.Log(lease.Draw(&p, c.seed), posture)
			if err != nil {
				t.Fatal(err)
			}
			runs = append(runs, log)
		}
		figure, err := plots.Race{From: c.from}.Figure(runs...)
		if err != nil || figure.Title != c.title || !strings.Contains(figure.Alt, c.says) {
			t.Errorf("seed %d: got %v, %v, want %q, %q", c.seed, figure, err, c.title, c.says)
		}
	}
}

// A fence refuses for a token that it has seen, which may have come with a read, and knows nothing of leases.
func TestRaceSaysWhyAFenceRefuses(t *testing.T) {
	for _, c := range []struct {
		seed    uint64
		posture lease.Posture
		change  func(*lease.Params)
		says    string
	}{
		{2, lease.Fencing, func(p *lease.Params) { p.ReadModifyWrite, p.Fence = true, lease.OnReadsAndWrites }, "refused: token 5 is older than 6"},
		{3, lease.Strict, func(p *lease.Params) { p.Writes = 2 }, "was used before"},
		{4, lease.Strict, func(p *lease.Params) { p.Writes, p.ReadModifyWrite = 2, true }, "was used before"},
	} {
		p := lease.Default()
		p.End = lease.EndCut
		c.change(&p)
		log, err := lease.Log(lease.Draw(&p, c.seed), c.posture)
		if err != nil {
			t.Fatal(err)
		}
		if figure, err := (plots.Race{}).Figure(log); err != nil || !strings.Contains(figure.Alt, c.says) {
			t.Errorf("seed %d: got %v, %v, want %q", c.seed, figure, err, c.says)
		}
	}
}

func TestRaceWithoutOne(t *testing.T) {
	if _, err := (plots.Race{}).Figure(); err == nil || err.Error() != "plots: race: no run is given" {
		t.Error(err)
	}
	_, err := race(plots.Race{To: time.Second}, lease.Unprotected)
	if want := "plots: race: no write arrives after its lock expired; try another seed, " +
		"or draw every event as lanes"; err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

// A log of somebody else's may tell less: here the writes arrive and were never seen to leave, and no hold has a name.
func TestRaceOfALogThatTellsLess(t *testing.T) {
	whole, err := replayed(lease.Unprotected)
	if err != nil {
		t.Fatal(err)
	}
	less := trace.New(trace.Header{Family: "lease"})
	for _, e := range whole.Events {
		if e.Kind == trace.KindSend || e.Kind == trace.KindRequest {
			continue
		}
		less.Add(e.At, e.Actor, e.Kind, slices.DeleteFunc(slices.Clone(e.Fields), func(f trace.Field) bool {
			return f.Key == "id" || f.Key == "hold"
		})...)
	}
	figure, err := plots.Race{}.Figure(less)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := figure.Bytes("svg"); err != nil || !strings.Contains(figure.Alt, "newer work destroyed here") {
		t.Errorf("got %s, %v", figure, err)
	}
}

// A holder that is stopped all the time does not make the alternative text a list of pauses.
func TestRaceWithManyPauses(t *testing.T) {
	p := lease.Default()
	p.PauseRate, p.Pause = 20, dist.Must(dist.LogNormal(20*time.Millisecond, 2))
	for seed := range uint64(50) {
		log, err := lease.Log(lease.Draw(&p, seed), lease.Unprotected)
		if err != nil {
			t.Fatal(err)
		}
		figure, err := plots.Race{}.Figure(log)
		if err == nil && (len(figure.Alt) > 2200 || !strings.Contains(figure.Alt, "Only the end of")) {
			t.Errorf("seed %d: %d characters: %.300s", seed, len(figure.Alt), figure.Alt)
		}
		if err == nil {
			return
		}
	}
	t.Error("no race")
}

// A write that a strict fence refuses while its lease is live is no race.
func TestRaceIsNotARefusalUnderALiveLease(t *testing.T) {
	p := lease.Default()
	p.Sources, p.Writes = 0, 2
	log, err := lease.Log(lease.Draw(&p, 1), lease.Strict)
	if err != nil {
		t.Fatal(err)
	}
	if figure, err := (plots.Race{}).Figure(log); err == nil {
		t.Errorf("got a race: %s", figure)
	}
}

func TestRaceShowsALostUpdateOnlyAfterARead(t *testing.T) {
	for _, reads := range []bool{false, true} {
		p := lease.Default()
		p.ReadModifyWrite = reads
		log, err := lease.Log(lease.Draw(&p, 7), lease.Fencing)
		if err != nil {
			t.Fatal(err)
		}
		figure, err := plots.Race{From: 20 * time.Second, To: 21 * time.Second}.Figure(log)
		if err != nil {
			t.Fatal(err)
		}
		for _, words := range []string{"“Client 2”", "“work of client 2”", "update of client 2 lost"} {
			if strings.Contains(figure.Alt, words) != reads {
				t.Errorf("reads = %v: want %q only with reads, got %q", reads, words, figure.Alt)
			}
		}
	}
}

func TestRaceLabelsNarrowBoxes(t *testing.T) {
	figure := frame.Must(plots.Race{From: 97 * time.Second}.Figure(frame.Must(seeded(59, lease.Unprotected))))
	words := wordsIn(t, figure)
	for _, want := range []string{"token 18", "token 19", "no lock!"} {
		if !strings.Contains(words, want) {
			t.Errorf("no label says %q:\n%s", want, words)
		}
	}
	for _, finding := range overlaps(t, figure) {
		t.Error(finding)
	}
}
