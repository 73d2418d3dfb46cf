package signature

import (
	"strings"
	"testing"
)

func TestFindMarker(t *testing.T) {
	for _, format := range []string{"txt", "md", "html", "tex"} {
		report := "x\nx\n" + Marker(format, 4)
		for _, c := range []struct {
			name, text    string
			found, intact bool
		}{
			{"as written", report, true, true},
			{"notes above", "Monday\n" + report, true, false},
			{"notes below", report + "Monday\n", true, false},
			{"twice", report + report, true, false},
			{"CR LF", strings.ReplaceAll(report, "\n", "\r\n"), true, false},
			{"quoted in a log", "10:00:00 saw " + strings.TrimSpace(Marker(format, 13)) + "\n", false, false},
			{"the folder of fence report", "x\nfence-report 2\n", false, false},
		} {
			for _, skipped := range []int{0, 2} { // only the end of a long file is read
				found, intact := FindMarker([]byte(c.text[skipped:]), int64(len(c.text)))
				if found != c.found || intact != c.intact {
					t.Errorf("%s, %s: found %t, intact %t; want %t, %t", format, c.name, found, intact, c.found,
						c.intact)
				}
			}
		}
	}
	if got := Marker("csv", 4); got != "" {
		t.Errorf("csv: got %q, want no marker", got)
	}
}

func TestHasCommand(t *testing.T) {
	for text, want := range map[string]bool{
		"x; fence 0.4.0\nfence newcommand logs\n":        true,
		"## x; fence 0.4.0\n\n`fence newcommand logs`\n": true,
		"I ran\nfence audit logs\n":                      false,
		"x; fence 0.4.0\n":                               false,
	} {
		if got := HasCommand([]byte(text)); got != want {
			t.Errorf("%q: got %t, want %t", text, got, want)
		}
	}
}
