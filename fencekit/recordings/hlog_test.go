package recordings

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	hdr "github.com/HdrHistogram/hdrhistogram-go"

	"fence/fencekit/dist"
)

func interval(t testing.TB, h *hdr.Histogram, length time.Duration, perMillisecond float64) string {
	encoded, err := h.Encode(hdr.V2CompressedEncodingCookieBase)
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("0.100,%.3f,%.3f,%s\n", length.Seconds(), float64(h.Max())/perMillisecond, encoded)
}

// hiccupLog records as jHiccup does: five seconds of running time, and the pauses.
func hiccupLog(t testing.TB, sleep time.Duration, pauses ...time.Duration) string {
	h, length := hdr.New(20_000, int64(30*24*time.Hour), 2), 5*time.Second
	h.RecordValues(60_000, int64(length/sleep)*9/10)
	for _, d := range pauses {
		h.RecordCorrectedValue(int64(d), int64(sleep))
		length += d
	}
	return interval(t, h, length, 1e6)
}

func TestHiccupsAreThePausesThatWereRecorded(t *testing.T) {
	law := dist.Must(dist.Parse("mix(0.5:uniform(3ms,20ms),0.3:uniform(20ms,500ms),0.1:700ms,0.1:uniform(1s,30s))"))
	for seed := range uint64(60) {
		s := dist.NewStream(seed, "pauses")
		var want []time.Duration
		for range 1 + seed%20 {
			want = append(want, law.Draw(&s))
		}
		r, err := Load("a.hlog", holding(hiccupLog(t, time.Millisecond, want...)), 0)
		slices.Sort(want)
		slices.Sort(r.Durations)
		if err != nil || !slices.EqualFunc(r.Durations, want, func(a, b time.Duration) bool { return a <= b+b/100 && a >= b-b/20 }) {
			t.Errorf("seed %d: got %v, %v, want %v", seed, r.Durations, err, want)
		}
	}
}

func TestHistograms(t *testing.T) {
	h := hdr.New(1, 1e9, 3)
	h.RecordValues(500, 2)
	h.RecordValue(2000)
	micro, nano := interval(t, h, time.Second, 1e3), interval(t, h, time.Second, 1e6)
	for _, c := range []struct{ text, column, want string }{
		{micro, "", "[2ms 500µs 500µs] in 997ms"},
		{nano, "", "[2µs 500ns 500ns]"},
		{nano, ":us", "[2ms 500µs 500µs]"},
		{"Tag=a," + micro, "", "[2ms 500µs 500µs]"},
		{"Tag=a," + nano + micro, "", "[2ms 500µs 500µs] in 997ms"},
		{"Tag=a," + nano + "Tag=b," + micro, "", `the tags "a b"; name one`},
		{"Tag=a," + nano + "Tag=b," + micro, "a:ms", "[2s 500ms 500ms]"},
		{micro, "a", "without tags"},
		{micro + micro[:40], "", "[2ms 2ms 500µs 500µs]"},
		{micro + micro[:40], "", "as milliseconds: line 2"},
		{micro + micro[:9], "", "damaged: line 2"},
		{interval(t, hdr.New(1, 1e9, 3), time.Second, 1), "", "without any values"},
		{hiccupLog(t, time.Millisecond), "", "[65.535µs]"},
		{hiccupLog(t, time.Millisecond/10, 50*time.Millisecond), "", "[50.07ms]"},
	} {
		if got := outcome(c.text, c.column); !strings.Contains(got, c.want) {
			t.Errorf("%.40q, column %q: got %.300s, want %q", c.text, c.column, got, c.want)
		}
	}
}

func TestHugeCountsKeepTheirShares(t *testing.T) {
	h := hdr.New(1, 1e9, 3)
	h.RecordValues(100, 3e12)
	h.RecordValues(900, 1e12)
	r, err := Load("a.hlog", holding(interval(t, h, time.Hour, 1e6)), 0)
	if err != nil || len(r.Durations) != maxValues || slices.Index(r.Durations, 100) != maxValues/4 ||
		!strings.Contains(r.Remark, "one value in 4000000") {
		t.Errorf("got %d values, %v, %v", len(r.Durations), r.Remark, err)
	}
}
