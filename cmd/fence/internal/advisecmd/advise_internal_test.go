package advisecmd

import "testing"

func TestParseRate(t *testing.T) {
	for text, want := range map[string]float64{
		"1/year": 1, "1/y": 1, "2 / month": 24, "1/1000years": 0.001, "1/73d": 5, "1/1752h": 5, "1/2 min": 262800,
		"1/36d12h": 10, "1/P73D": 5, "1/0d": 0, "1/30": 0, "1/-1h": 0, "0/year": 0, "1/1M": 0,
	} {
		if got, err := parseRate(text); got != want || (err != nil) != (want == 0) {
			t.Errorf("%s: got %v, %v; want %v", text, got, err, want)
		}
	}
}
