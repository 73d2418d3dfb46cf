package timestamp

import (
	"math/rand/v2"
	"testing"
)

func TestFastPathAgreesWithTheLayouts(t *testing.T) {
	const alphabet = "0123456789012369:.,-TZ "
	samples := []string{"12:03:04", "23:59:59.100Z", "2026-02-28T12:03:04Z", "2024-12-31 00:03:04.1234567891",
		"2026-03-29T12:00:00+02:00", "2026-03-29 12:00:00.25-05:30"}
	r, fast := rand.New(rand.NewPCG(1, 2)), 0
	for i := range 50_000 {
		text := []byte(samples[i%len(samples)])
		for range r.IntN(3) {
			text[r.IntN(len(text))] = alphabet[r.IntN(len(alphabet))]
		}
		text = text[:len(text)-r.IntN(2)]
		if got, ok := parsePlain(string(text)); ok {
			fast++
			if want, end, err := Prefix(string(text)); got != want || end != len(text) || err != nil {
				t.Fatalf("%s: got %#v, want %#v, %v", text, got, want, err)
			}
		}
	}
	if fast < 10_000 {
		t.Errorf("only %d texts took the fast path", fast)
	}
}
