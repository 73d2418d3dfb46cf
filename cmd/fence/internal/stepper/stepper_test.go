package stepper

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"fence/fencekit/trace"
	"fence/internal/golden"
	"fence/internal/timetext"
)

func ExampleViewer_Lines() {
	l, _ := trace.Read(strings.NewReader("0 | A | note | text=hello"))
	v := New("a.log", []*trace.Log{l})
	fmt.Println(v.Lines(context.Background(), strings.NewReader("n\njump\n"), io.Discard, 80))
	// Output: step: line 2: unknown command "jump"; fence step -h lists the commands
}

// ring is a log with all that the viewer tells: messages that cross, a loss, a span, a pause, threads, clocks.
const ring = `0 | P1 | send | msg=m1 to=P2 type=request label=request(1)
0 | P1 | send | msg=m2 to=P2,P3 type=request label=request(2)
1 | P2 | state | from=idle to=wanted
4 | P2 | recv | msg=m2 from=P1 type=request label=request(2)
4 | P2 | local | id=A text="create order"
6 | P2 | recv | clock=5.5 msg=m1 from=P1 type=request label=request(1)
7 | P1 | drop | msg=m2 to=P3 reason="queue full"
8 | P1 | begin | span=cs
9 | net | partition | a=P1 b=P2,P3
10 | P1 | pause | for=5
12 | P3 | timer | name=retry
13 | P3 | local | id=B text="\x1b[31mred\x07" thread=w
20 | P1 | end | span=cs
`

func stepperOf(t *testing.T, texts ...string) *Viewer {
	t.Helper()
	var logs []*trace.Log
	for _, text := range texts {
		l, err := trace.Read(strings.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		logs = append(logs, l)
	}
	return New("ring.log", logs)
}

// Keys, where they lead (counted from 1, while events are numbered from 0), and what is said then.
func TestStepKeys(t *testing.T) {
	v := stepperOf(t, ring, "5 | X | note | text=other")
	for _, c := range []struct {
		keys string // with blanks between
		at   int
		said string
	}{
		{"n", 2, ""}, {"right", 3, ""}, {"next", 4, ""}, {"p", 3, ""}, {"left", 2, ""}, {"back", 1, ""},
		{"p", 1, "this is the first event"}, {"N", 11, ""}, {"down", 13, ""}, {"n", 13, "this is the last event"},
		{"up", 3, ""}, {"P", 1, ""}, {"page-down page-up", 1, ""}, {"end", 13, ""}, {"home", 1, ""},
		{"g 1 1 enter", 12, ""}, {"g 9 9 enter", 12, "there is no event #99; must be within [#0, #12]"},
		{"g 1 3 enter", 12, "there is no event #13; must be within [#0, #12]"}, {"g A enter", 5, ""}, {"g m 2 enter", 2, ""},
		{"g # 2 enter", 3, ""}, {"g x enter", 3, `no event has the id or message name "x"`}, {"g enter", 3, ""},
		{"g 9 esc", 3, ""}, {"g 0 9 backspace enter", 1, ""}, {"g backspace 1 enter", 2, ""}, {"g up 2 enter", 3, ""},
		{"/ Q U E U E enter", 7, ""}, {"/ enter", 7, `no other event contains "QUEUE"`},
		{"/ m 1 enter", 1, "the search wrapped around to the first event"},
		{"/ enter", 6, ""}, {"/ z z enter", 6, `no event contains "zz"`},
		{"a P 1 enter", 7, ""}, {"n", 8, ""}, {"p p p", 1, ""}, {"p", 1, "this is the first event of P1"}, {"end", 13, ""},
		{"a p 1 enter", 13, `there is no process "p1"; did you mean "P1"?`}, {"a P 3 enter", 12, ""},
		{"n", 12, "this is the last event of P3"},
		{"/ c s enter", 12, `no event contains "cs"`}, {"a enter", 12, ""}, {"n", 13, ""},
		{"x", 13, `unknown key "x"; press ? to list the keys`}, {"esc enter backspace", 13, ""},
		{"? n", 13, ""}, {"t", 1, ""}, {"t", 1, "the file has no more timelines in that direction"}, {"T", 1, ""},
	} {
		for k := range strings.FieldsSeq(c.keys) {
			v.key(k)
		}
		if v.at+1 != c.at || v.said != c.said || v.done {
			t.Fatalf("%s: got event %d and %q, want %d and %q", c.keys, v.at+1, v.said, c.at, c.said)
		}
	}
	v.key("?")
	if v.key("q"); !v.done {
		t.Error("q does not leave the viewer from its help")
	}
}

// What is drawn of lanes: fewer and more events, always with the one that is shown.
func TestStepZoom(t *testing.T) {
	var text strings.Builder
	for i := range 200 {
		text.WriteString(timetext.Millis(time.Duration(i)*time.Millisecond) + " | A | local | text=step\n")
	}
	v := stepperOf(t, text.String())
	for _, zoom := range []string{"", "+", "+", "+", "+", "+", "-", "-", "-", "-", "-", "-", "-", "-"} {
		if zoom != "" {
			v.key(zoom)
		}
		for v.key("home"); ; v.key("n") {
			from, to := v.window()
			if at := v.event().At; at < from || at > to || to-from > 2*time.Duration(v.zoom)*time.Millisecond {
				t.Fatalf("zoom %d, event %d at %v: the lanes show %v to %v", v.zoom, v.at, at, from, to)
			}
			if v.at == 199 {
				break
			}
		}
	}
	if v.zoom != 200 {
		t.Errorf("zoomed out: got %d events, want all 200", v.zoom)
	}
}

// Screens fit, hold no control character, and say what is to be said.
func TestStepScreens(t *testing.T) {
	var out strings.Builder
	for _, c := range []struct {
		keys          string
		width, height int
	}{
		{"", 80, 0}, {"n n n", 80, 0}, {"g 5 enter", 72, 0}, {"g 6 enter", 80, 24}, {"g 8 enter", 80, 24}, {"g 1 1 enter", 80, 24},
		{"g 1 3", 80, 24}, {"enter", 60, 14}, {"?", 80, 24}, {"n x", 80, 24},
	} {
		v := stepperOf(t, ring)
		for k := range strings.FieldsSeq(c.keys) {
			v.key(k)
		}
		out.WriteString("keys: " + c.keys + "\n" + v.screen(c.width, c.height) + "\n")
	}
	golden.Check(t, "testdata/screens.txt", out.String())
	for i := range strings.Count(ring, "\n") {
		for _, size := range [][2]int{{80, 24}, {40, 10}, {30, 8}, {200, 60}, {80, 0}, {1, 1}} {
			for _, key := range []string{"", "?", "g"} {
				v := stepperOf(t, ring)
				v.at = i
				v.key(key)
				screen := strings.TrimSuffix(v.screen(size[0], size[1]), "\n")
				lines := strings.Split(screen, "\n")
				if size[1] > 0 && len(lines) > size[1] {
					t.Errorf("%v: %d lines:\n%s", size, len(lines), screen)
				}
				for _, line := range lines {
					control := strings.ContainsFunc(line, func(r rune) bool { return r < ' ' || r == 0x7f })
					if utf8.RuneCountInString(line) > size[0] || control {
						t.Errorf("%v: the line %q", size, line)
					}
				}
			}
		}
	}
}

// Where not all lanes fit, those of the event and of the other end of its message are there.
func TestStepShowsTheLanesThatMatter(t *testing.T) {
	var text strings.Builder
	for i := range 60 {
		text.WriteString("0 | N" + string(rune('A'+i%26)) + strings.Repeat("x", i/26) + " | local | text=x\n")
	}
	text.WriteString("1 | NA | send | msg=m to=NHxx\n2 | NHxx | recv | msg=m from=NA\n")
	v := stepperOf(t, text.String())
	for v.at = 60; v.at < 62; v.at++ {
		lines := strings.Split(v.screen(80, 24), "\n")
		for _, want := range []string{"NA  ", "NHxx"} {
			if !slices.ContainsFunc(lines, func(line string) bool { return strings.HasPrefix(line, want) }) {
				t.Errorf("event %d: no lane %s:\n%s", v.at+1, want, strings.Join(lines, "\n"))
			}
		}
		if !strings.Contains(strings.Join(lines, "\n"), "of 60 lanes; the screen has no room for more") {
			t.Errorf("event %d: it does not say that lanes are missing:\n%s", v.at+1, strings.Join(lines, "\n"))
		}
	}
}

// A log without logical time is shown all the same, and says why.
func TestStepWithoutLogicalTime(t *testing.T) {
	v := stepperOf(t, "0 | A | local | id=a after=b\n0 | A | local | id=b")
	if screen := v.screen(200,
		0); !strings.Contains(screen, "no logical time: ") || !strings.Contains(screen, "must not have a cycle") {
		t.Errorf("got\n%s", screen)
	}
}

func TestParseKeys(t *testing.T) {
	for _, c := range []struct {
		bytes string
		late  bool
		keys  string
		rest  string
	}{
		{"n", false, "n", ""}, {"\x1b[C\x1bOD\x1b[H\x1b[4~", false, "right left home end", ""}, {"\x1b[5~\x1b[6~", false, "page-up page-down", ""},
		{"\x03", false, "ctrl-c", ""}, {"g\r\x7f\x08", false, "g enter backspace backspace", ""}, {"é長", false, "é 長", ""},
		{"\xc3", false, "", "\xc3"}, {"\xc3", true, "\xc3", ""}, {"\x1b", false, "", "\x1b"}, {"\x1b", true, "esc", ""},
		{"\x1b[", false, "", "\x1b["}, {"\x1b[1;5", false, "", "\x1b[1;5"}, {"\x1b[1;5Cn", false, "n", ""}, {"\x1b[", true, "", ""},
		{"\x1bx", false, "esc x", ""}, {"\x1b\x1b[A", false, "esc up", ""}, {"\x01n", false, "n", ""}, {"\x1b[\x03", false, "ctrl-c", ""},
	} {
		keys, rest := parseKeys([]byte(c.bytes), c.late)
		if strings.Join(keys, " ") != c.keys || string(rest) != c.rest {
			t.Errorf("%q, %v: got %q and %q, want %q and %q", c.bytes, c.late, keys, rest, c.keys, c.rest)
		}
	}
}

// Whatever a terminal sends is read to its end, however it is cut.
func FuzzParseKeys(f *testing.F) {
	f.Add([]byte("\x1b[C\x1bOD\x1b[1;5Cg12\rq"), 3)
	f.Add([]byte("\xe9\x95\xb7\x1b\x1b["), 1)
	f.Fuzz(func(t *testing.T, b []byte, at int) {
		whole, left := parseKeys(slices.Clone(b), false)
		at = min(max(at, 0), len(b))
		first, rest := parseKeys(slices.Clone(b[:at]), false)
		second, over := parseKeys(append(slices.Clone(rest), b[at:]...), false)
		if got := append(first, second...); !slices.Equal(got, whole) || !bytes.Equal(over, left) {
			t.Fatalf("cut at %d: got %q and %q, want %q and %q", at, got, over, whole, left)
		}
		if _, rest := parseKeys(left, true); len(rest) > 0 {
			t.Fatalf("late: %q is left", rest)
		}
	})
}

// The loop of the terminal: a key that comes in parts, a lone escape, an end of the keyboard, an interrupt.
func TestStepLoop(t *testing.T) {
	for _, c := range []struct {
		name  string
		parts []string
		at    int
		want  error
	}{
		{"an arrow in parts", []string{"\x1b", "[", "C", "q"}, 1, nil},
		{"a word that is given up", []string{"g2", "\x1b", "", "n", "q"}, 1, nil},
		{"the end of the keyboard", []string{"nn"}, 2, nil},
		{"Ctrl-C", []string{"n\x03nnn"}, 1, context.Canceled},
		{"Ctrl-C while a word is typed", []string{"g1\x03"}, 0, context.Canceled},
	} {
		v := stepperOf(t, ring)
		typed := make(chan []byte)
		go func() {
			defer close(typed)
			for _, p := range c.parts {
				if p == "" {
					time.Sleep(4 * escapeWait)
					continue
				}
				select {
				case typed <- []byte(p):
				case <-time.After(5 * time.Second):
					return
				}
			}
		}()
		err := stepLoop(context.Background(), v, typed, nil, func() error { return nil })
		if err != c.want || v.at != c.at {
			t.Errorf("%s: got event %d and %v, want %d and %v", c.name, v.at, err, c.at, c.want)
		}
	}
}
