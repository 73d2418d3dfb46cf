package papertable

import "testing"

func TestRoundingAddsNoNine(t *testing.T) {
	for x, want := range map[float64]string{
		99.99998: "99.99998", 99.99889: "99.9989", 99.96: "99.96", 98.96: "98.96", 99.9266931: "99.93", 99: "99.0",
		97.26: "97.3", 99.99999999999999: "100.0", 0.99996: "0.99996", 999.96: "1,000.0",
	} {
		if got := formatFixed(x, 1); got != want {
			t.Errorf("%v: got %s, want %s", x, got, want)
		}
	}
}
