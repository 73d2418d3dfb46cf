package frame

import (
	"testing"
)

func TestNearest(t *testing.T) {
	for _, c := range []struct {
		word, want string
		among      []string
	}{
		{"xx", "xa", []string{"abc", "xa", "ax"}}, // the first of several
		{"leese", "lease", []string{"lease", "clients"}},
		{"wir", "wire", []string{"wire-off", "wire"}},
		{"wireoff", "wire-off", []string{"wire-off", "wire"}},
		{"trials_unlocked_aplied", "trials_unlocked_applied", []string{"trials", "trials_unlocked_applied"}},
		{"zzz", "", []string{"lease", "clients"}},
		{"", "", []string{"lease", "S"}},
		{"x", "", []string{"a", "b"}}, // nothing is left of the word
		{"nn", "n", []string{"id", "n"}},
		{"n", "no", []string{"id", "no"}},
		{"N", "n", []string{"id", "n"}},
		{"SEED", "seed", []string{"seeds", "seed"}},
		{"Größe", "GRÖSSE", []string{"x", "GRÖSSE"}},
		{"abc", "", []string{"axy"}}, // two of three characters are others
		{"ab", "", []string{"cd"}},
	} {
		if got := Nearest(c.word, c.among); got != c.want {
			t.Errorf("%q: got %q, want %q", c.word, got, c.want)
		}
	}
}
