package player_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/testenv"
	"fence/player"
)

// Whatever the parameters, a page is small, needs nothing from elsewhere, and has no mark outside its picture.
func TestPagesOfAnyParameters(t *testing.T) {
	testenv.Slow(t)
	wrong := regexp.MustCompile(`(width|height|x|x1|x2)=-|NaN|%!|(src|href)=`)
	older := regexp.MustCompile(`token (\d+) is older than (\d+)`)
	for name, change := range map[string]func(e *fencekit.Experiment){
		"published":      func(*fencekit.Experiment) {},
		"a single seed":  func(e *fencekit.Experiment) { e.Seed, e.Trials = 707, 1 },
		"early release":  func(e *fencekit.Experiment) { e.Params.EarlyRelease = true },
		"lossy failover": func(e *fencekit.Experiment) { e.Params.Failover, e.Params.EarlyRelease = lease.Lossy, true },
		"four writes":    func(e *fencekit.Experiment) { e.Params.Writes, e.Params.ReadModifyWrite = 4, true },
		"a fence of reads": func(e *fencekit.Experiment) {
			e.Params.ReadModifyWrite, e.Params.Fence = true, lease.OnReadsAndWrites
		},
		"many clients":  func(e *fencekit.Experiment) { e.Params.Clients = 40 },
		"one client":    func(e *fencekit.Experiment) { e.Params.Clients = 1 },
		"a short lease": func(e *fencekit.Experiment) { e.Params.Lease /= 30 },
	} {
		e := fencekit.New()
		change(&e)
		page, err := player.Lease(t.Context(), e)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		var b strings.Builder
		if err := page.Write(&b); err != nil {
			t.Fatal(err)
		}
		if b.Len() > 400_000 {
			t.Errorf("%s: %d bytes, want 400,000 at most", name, b.Len())
		}
		if found := wrong.FindStringIndex(b.String()); found != nil {
			t.Errorf("%s: %s", name, b.String()[max(0, found[0]-80):found[1]+20])
		}
		if cell, err := page.Bytes("html"); err != nil || !strings.Contains(string(cell), `</iframe><div><img `) {
			t.Errorf("%s: no picture follows the frame: %v", name, err)
		}
		for _, x := range older.FindAllStringSubmatch(b.String(), -1) {
			if len(x[1]) > len(x[2]) || len(x[1]) == len(x[2]) && x[1] >= x[2] {
				t.Errorf("%s: %s", name, x[0])
			}
		}
	}
}

// Both seeds share a token. Seed 27 shows it, although it has another race without failovers. Seed 2 has no button:
// there the storage without a fence, which the page shows first, holds no work of the same token to overwrite.
func TestSharedTokensAreShown(t *testing.T) {
	for seed, want := range map[uint64]bool{2: false, 27: true} {
		e := fencekit.New()
		e.Seed, e.Trials, e.Params.WarmUp = seed, 1, 0
		if _, err := fencekit.Pick(t.Context(), e, fencekit.SameToken); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		page, err := player.Lease(t.Context(), e)
		if err != nil {
			t.Fatal(err)
		}
		var b strings.Builder
		if err := page.Write(&b); err != nil {
			t.Fatal(err)
		}
		for _, part := range []string{"data-find=same-token", "One overwrote the other"} {
			if got := strings.Contains(b.String(), part); got != want {
				t.Errorf("seed %d: the page has %q: got %t, want %t", seed, part, got, want)
			}
		}
	}
}

// The end of a span is that of its own thread.
func TestThreadsEndTheirOwnSpans(t *testing.T) {
	l := trace.New(trace.Header{Family: "scenario"})
	for i, thread := range []string{"a", "b", "a", "b"} {
		l.Add(time.Duration(i), "P", []trace.Kind{trace.KindBegin, trace.KindEnd}[i/2], trace.S("span", "cs"), trace.S("thread", thread))
	}
	page, err := player.Log(l, "")
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := page.Write(&b); err != nil {
		t.Fatal(err)
	}
	ends := map[string]bool{}
	for _, bar := range regexp.MustCompile(`<foreignObject x=([\d.]+)% y=\d+ width=([\d.]+)%`).FindAllStringSubmatch(b.String(), -1) {
		from, _ := strconv.ParseFloat(bar[1], 64)
		width, _ := strconv.ParseFloat(bar[2], 64)
		ends[fmt.Sprintf("%.1f", from+width)] = true
	}
	if len(ends) != 2 {
		t.Errorf("two bars end at %v", ends)
	}
}

// A long log is shown up to a number of events, and the page says so. Labels stay text.
func TestPagesOfLogs(t *testing.T) {
	l := trace.New(trace.Header{Family: "scenario"})
	for i := range 2 * player.MostEvents {
		l.Add(0, fmt.Sprintf("<b>%d", i%9), trace.KindSend, trace.S("msg", fmt.Sprint("<i>", i/2)), trace.S("id", fmt.Sprint("&", i)))
	}
	page, err := player.Log(l, "<script>")
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := page.Write(&b); err != nil {
		t.Fatal(err)
	}
	text := b.String()
	if !strings.Contains(text, "The first 500 of 1000 events") || len(text) > 400_000 || strings.Contains(text, "<i>0") || strings.Contains(text, "<b>0") {
		t.Errorf("%d bytes: %.3000s", len(text), text)
	}
	if _, err := player.Log(trace.New(trace.Header{}), ""); err == nil {
		t.Error("a log without events has a page")
	}
	if _, err := page.Bytes("png"); err == nil {
		t.Error("a page is a picture")
	}
}

func TestRareSamplingIsRefused(t *testing.T) {
	e := fencekit.New()
	e.Sampling = fencekit.RareSampling
	if _, err := player.Lease(t.Context(), e); err == nil {
		t.Error("got no error")
	}
}

func TestOnlyAnUnobservedZeroHasAnUpperLimit(t *testing.T) {
	e := fencekit.New()
	e.Trials, e.Params.Lease, e.Params.WarmUp = 20, 10*time.Second, 0
	e.OnHorizon = func(fencekit.HorizonCheck) {}
	page, err := player.Lease(t.Context(), e)
	var html strings.Builder
	if err != nil || page.Write(&html) != nil {
		t.Fatal(err)
	}
	var board struct {
		Rows   map[string][][2]int
		Limits map[string][]string
	}
	_, data, _ := strings.Cut(html.String(), `"board":`)
	if err := json.NewDecoder(strings.NewReader(data)).Decode(&board); err != nil {
		t.Fatal(err)
	}
	limits := 0
	for posture, pairs := range board.Rows {
		for i, pair := range pairs {
			hasLimit := board.Limits[posture][i] != ""
			if want := pair[0] == 0 && (posture == "check" || posture == "unprotected"); hasLimit != want {
				t.Errorf("%s, margin %d: %d writes destroy work, and the limit is %q", posture, i, pair[0],
					board.Limits[posture][i])
			}
			if hasLimit {
				limits++
			}
		}
	}
	if limits == 0 {
		t.Error("no count is an unobserved zero")
	}
}

func TestPagesSkipTheWarmUp(t *testing.T) {
	e := fencekit.New()
	e.Trials, e.Params.ReadModifyWrite = 30, true
	log, err := e.Log(1, lease.Unprotected)
	if err != nil {
		t.Fatal(err)
	}
	page, err := player.Log(log, "")
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := page.Write(&b); err != nil {
		t.Fatal(err)
	}
	first := slices.IndexFunc(log.Events, func(event trace.Event) bool { return event.At >= e.WarmUp() })
	if want := fmt.Sprintf("Events %d to ", first+1); first < 1 || !strings.Contains(b.String(), want) {
		t.Errorf("the page of the log lacks %q", want)
	}
}
