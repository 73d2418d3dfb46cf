package recordings

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"
)

const iputilsTitle = "PING db (192.0.2.1) 56(84) bytes of data.\n"

// replies returns the lines of replies. If step is not 0, they have stamps that are so far apart for each number.
func replies(step float64, numbers ...int) string {
	var b strings.Builder
	for _, n := range numbers {
		if step > 0 {
			fmt.Fprintf(&b, "[%.6f] ", 1.8e9+step*float64(n))
		}
		fmt.Fprintf(&b, "%sicmp_seq=%d ttl=64 time=0.5 ms\n", reply, uint16(n))
	}
	return b.String()
}

func pingTotals(sent, received, ms int) string {
	return fmt.Sprintf("%d packets transmitted, %d received, 50%% packet loss, time %dms\n", sent, received, ms)
}

func TestConsecutiveLostPingsAreAnOutage(t *testing.T) {
	const bsdTitle = "PING db (192.0.2.1): 56 data bytes\n"
	late := reply + "icmp_seq=2 ttl=64 time=2500 ms\n"
	dated := "2026-03-02 10:00:01 " + replies(0, 1) + "2026-03-02 10:00:21 " + replies(0, 11)
	check(t, LoadOutages, []stopCase{
		{"by the summary", iputilsTitle + replies(0, 1, 2, 23, 25) + pingTotals(25, 4, 24000),
			"[19s-21s@0s 0s-2s@21s] over 24s", ""},
		{"by -D", iputilsTitle + replies(0.5, 1, 12), "[4.5s-5.5s@0s] over 5.5s", ""},
		{"by dates", dated, "[16s-20s@0s] over 20s", ""},
		{"by the stated length", "# recorded: 10s\n" + bsdTitle + replies(0, 0, 9), "[7s-9s@0s] over 10s", ""},
		{"without any time", bsdTitle + replies(0, 0, 9), "does not say how long", ""},
		{"IPv6 on Linux", "PING ::1(::1) 56 data bytes\n" + replies(0, 1, 2, 3) + pingTotals(3, 3, 2000), "[] over 2s", ""},
		{"numbers wrap", replies(1, 65534, 65539), "[3s-5s@0s] over 5s", ""},
		{"at both ends", iputilsTitle + replies(0, 4) + pingTotals(9, 1, 8000), "[2s-4s@0s 4s-6s@4s] over 8s", ""},
		{"until the last line", replies(1, 1, 2) + "no answer yet for icmp_seq=5\n", "[2s-4s@0s] over 4s", ""},
		{"a late reply", iputilsTitle + replies(0, 1, 3, 4) + late + pingTotals(4, 4, 3000), "[2.5s@0s] over 3s", ""},
		{"two runs", strings.Repeat(iputilsTitle+replies(0, 1, 2)+pingTotals(2, 2, 1000), 2), "[] over 3s", ""},
		{"filtered", hour + replies(0, 1, 9) + pingTotals(9, 9, 8000), "[500µs 500µs]", ""},
	})
}

func TestASimulationTakesThePingsThatItsParameterNeeds(t *testing.T) {
	open := holding(iputilsTitle + replies(0, 1, 22, 101) + pingTotals(101, 3, 100_000))
	const trip = 500 * time.Microsecond
	for parameter, want := range map[string][]any{
		"outage": {[]time.Duration{20 * sec, 78 * sec}, 2 * sec},
		"wire":   {[]time.Duration{trip, trip, trip}, time.Duration(0)},
	} {
		d, err := ParserFor(parameter, open).Parse("file(a)")
		if err != nil {
			t.Fatal(err)
		}
		if r := d.Recordings()[0]; !reflect.DeepEqual([]any{r.Durations, r.Recorded}, want) {
			t.Errorf("%s: got %v, want %v", parameter, r, want)
		}
	}
}

func TestFioIsRecognisedAndRefused(t *testing.T) {
	for _, text := range []string{
		"0, 52000, 1, 4096, 0\n1, 48000, 1, 4096, 0\n",
		"500, 52000, 90000, 0, 4096, 8192, 0x4000\n",
		"job: (g=0): rw=write, bs=(R) 4096B-4096B\nfio-3.36\nStarting 1 process\n",
		"{\n  \"fio version\" : \"fio-3.36\",\n",
	} {
		name, _ := Identify(strings.NewReader(text))
		if _, err := LoadOutages("a", holding(text), time.Hour); name != fioFormat.name || err == nil {
			t.Errorf("%q: got %q, %v", text, name, err)
		}
	}
}
