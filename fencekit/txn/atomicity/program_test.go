package atomicity

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/internal/testenv"
)

func mustRead(t *testing.T, text string) *Program {
	t.Helper()
	p, err := ReadProgram(strings.NewReader(text), "test")
	if err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	return p
}

func cells(f frame.Frame, column string) (all []string) {
	for row := range f.Rows() {
		all = append(all, frame.Must(frame.Cell[string](f, column, row)))
	}
	return all
}

func last(all []string) string { return all[len(all)-1] }

func TestTheLectureLog(t *testing.T) {
	const changes = "[x:0/1] [y:0/2] [x:1/4] "
	const undone = changes + "[x:4/1] [y:2/0] [x:1/0] abort"
	for text, want := range map[string][2]string{
		"x = x+1; y = y+2; x = y*y":        {changes + "commit", "x=4 y=2"},
		"x = x+1; y = y+2; x = y*y; abort": {undone, "x=0 y=0"},
		"x = x+1; y = y+2; x = y*y; crash": {undone, "x=0 y=0"},
		"x = 0;\r\ny = 0;\r\nBEGIN_TRANSACTION;\r\n x := x + 1; // one\r\n y += 2;\r\n x ← y × y;\r\nEND_TRANSACTION;": {
			changes + "commit", "x=4 y=2"},
		"A = 1000; B = -010; Begin(T0); A = A * 1.1 − 50; B = 2 - 3 - -(A + B) / 4 * 2; COMMIT(T0)": {
			"[A:1000/1050] [B:-10/519] commit", "A=1050 B=519"},
	} {
		f := frame.Must(mustRead(t, text).Steps(Log))
		got := [2]string{singleSpaced(strings.Join(cells(f, "log"), " ")), last(cells(f, "after_a_crash"))}
		if got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

// T2 aborts, so its committed children are undone and P takes no part in the commit. N does, for T12.
func TestOnlyHostsWithoutAbortedAncestorsVote(t *testing.T) {
	p := mustRead(t, `begin T at C
		begin T1 at X; a = 1; begin T11 at M; b = 1; abort; begin T12 at N; c = 1; commit; commit
		begin T2 at Y; d = 1; begin T21 at N; e = 1; commit; begin T22 at P; f = 1; commit; abort
		commit`)
	f := frame.Must(p.Steps(Log))
	var voters []string
	hosts, steps, recovered := cells(f, "host"), cells(f, "step"), cells(f, "after_a_crash")
	decision := slices.Index(steps, "decide to commit")
	for i, step := range steps {
		if step == "vote yes" {
			voters = append(voters, hosts[i])
		}
		want := "a=0 b=0 c=0 d=0 e=0 f=0"
		if i >= decision {
			want = "a=1 b=0 c=1 d=0 e=0 f=0"
		}
		if recovered[i] != want {
			t.Errorf("row %d, %s: recovery finds %s, want %s", i, step, recovered[i], want)
		}
	}
	if !slices.Equal(voters, []string{"C", "X", "N"}) {
		t.Errorf("got the voters %v, want C, X and N", voters)
	}
}

// level is an open transaction of the model, which copies all items where the stores use logs and votes.
type level struct {
	host   string
	items  map[string]int
	ran    string // the hosts of its committed descendants
	doomed bool
}

// randomProgram returns a program on three hosts, each with an item of its name, and the items that it must end with.
func randomProgram(r *dist.Stream) (text, want string) {
	text = "a = 1; b = 2; c = 3; begin at a; begin at b; begin at c; abort; abort; abort\n"
	stack := []level{{items: map[string]int{"a": 1, "b": 2, "c": 3}}}
	pick := func() string { return string(rune('a' + r.Uint64n(3))) }
	for n := 0; n < 14 || len(stack) > 1; n++ {
		top, host, choice := stack[len(stack)-1], pick(), r.Uint64n(10)
		switch {
		case len(stack) == 1 || n < 14 && len(stack) < 4 && choice < 3:
			text += "begin at " + host + "\n"
			stack = append(stack, level{host: host, items: maps.Clone(top.items)})
			fallthrough
		case n < 14 && choice < 4:
			top = stack[len(stack)-1]
			text += fmt.Sprintf("%s = %s + %d\n", top.host, host, n)
			top.items[top.host] = top.items[host] + n
		case choice == 4:
			text += "abort\n"
			stack = stack[:len(stack)-1]
		case choice == 5:
			text += "crash " + host + "\n"
			if i := slices.IndexFunc(stack, func(l level) bool { return l.host == host }); i >= 0 {
				stack = stack[:i]
			}
			for i := range stack[1:] {
				l := &stack[i+1]
				l.doomed = l.doomed || strings.Contains(l.ran, host)
			}
		default:
			text += "commit\n"
			stack = stack[:len(stack)-1]
			parent := &stack[len(stack)-1]
			if len(stack) > 1 {
				parent.ran += top.ran + top.host
				parent.doomed = parent.doomed || top.doomed
			}
			if len(stack) > 1 || !top.doomed {
				parent.items = top.items
			}
		}
	}
	items := stack[0].items
	return text, fmt.Sprintf("a=%d b=%d c=%d", items["a"], items["b"], items["c"])
}

func TestRandomProgramsAgainstCopies(t *testing.T) {
	testenv.Slow(t)
	programs, crashed := 300, 6
	if testenv.Short() {
		programs, crashed = 100, 1
	}
	r := dist.NewStream(1, "programs")
	refused := 0
	for i := range programs {
		text, want := randomProgram(&r)
		p := mustRead(t, text)
		for _, m := range []Method{Log, Workspace} {
			_, run, err := p.execute(m)
			if err != nil || run[len(run)-1].after != want {
				t.Fatalf("%s: want %s, got %v, %v in\n%s", m, want, run, err, text)
			}
			if slices.ContainsFunc(run, func(e executed) bool { return e.text == "vote no" }) {
				refused++
			}
			if i < crashed {
				wantAtomic(t, frame.Must(p.Crashes(m, true)), want)
			}
		}
	}
	if refused == 0 {
		t.Error("no program lost a provisional commit")
	}
}

func wantAtomic(t *testing.T, f frame.Frame, final string) {
	t.Helper()
	broken := frame.Must(frame.Where(f, "atomic", func(atomic bool) bool { return !atomic }))
	if broken.Rows() > 0 || last(cells(f, "recovered")) != final {
		t.Errorf("want only atomic rows, and %s in the last:\n%v", final, f)
	}
}

func TestCrashesAcrossHosts(t *testing.T) {
	testenv.Slow(t)
	p := mustRead(t, "x = 5; y = 7; begin; begin at A; x -= 2; commit; begin at B; y += 2; commit; commit; crash A")
	for _, m := range []Method{Log, Workspace} {
		wantAtomic(t, frame.Must(p.Crashes(m, true)), "x=3 y=9")
		wantAtomic(t, frame.Must(p.Crashes(m, false)), "x=5 y=7")
	}
	if got := cells(frame.Must(p.Crashes(LogBehind, true)), "recovered"); !slices.Contains(got, "x=5 y=7 or x=3 y=7") {
		t.Errorf("the broken log never recovers half of the transfer: %q", got)
	}
}

var badPrograms = map[string]string{
	"# nothing":                             "has no assignment",
	"x = 1\nprint x":                        `line 2: "print x": must be an assignment`,
	"x = 1, y = 2":                          `found ","`,
	"x = (1":                                "closing parenthesis",
	"x = 1 +":                               "missing at the end",
	"x == 1":                                `found "="`,
	"x = X + 1":                             "X is never assigned",
	"x = 1 / x":                             "division by zero",
	"x = 7 / 2":                             "the result is 7/2",
	"x = 4294967296; x *= x":                "64 bits",
	"x = x + 1; begin; commit":              "starting value, which must be a number",
	"begin T; x = 1":                        "T never ends",
	"commit; begin; x = 1":                  "no transaction is open;",
	"x = 1\ncrash\ncommit":                  `after "crash" on line 2`,
	"begin T; begin U; x = 1; commit T":     "innermost open transaction is U",
	"begin T; x = 1; commit; begin T":       "also called T",
	"begin; x = 1; begin at B; x = 2":       "x is stored at local",
	"begin at A; begin at B; x = 1; crash":  "name the host that crashes: A or B",
	"begin at A; x = 1; crash B":            "no transaction has begun at B",
	"begin at A; x = 1; commit at A":        "only in begin",
	"crash; begin; x = 1; commit":           "nothing has run yet",
	strings.Repeat("x = 1;", 101):           "at most 100 statements",
	"x = " + strings.Repeat("(", 300):       "at most 200 bytes",
	strings.Repeat("#", maxProgramBytes+10): "longer than",
}

func TestBadPrograms(t *testing.T) {
	for text, want := range badPrograms {
		p, err := ReadProgram(strings.NewReader(text), "test")
		if err == nil {
			_, err = p.Steps(Log)
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.60q: got %v, want %q", text, err, want)
		}
	}
}

// Both correct methods must agree on every step of any program.
func FuzzProgram(f *testing.F) {
	f.Add(nestedProgram)
	f.Add("x = 5; begin T at A; begin at B; x = (x + 1) * 2; commit; crash B; commit T")
	f.Fuzz(func(t *testing.T, text string) {
		p, err := ReadProgram(strings.NewReader(text), "fuzz")
		if err != nil {
			return
		}
		_, logged, err := p.execute(Log)
		_, copied, otherErr := p.execute(Workspace)
		same := func(a, b executed) bool { return a.after == b.after }
		if fmt.Sprint(err) != fmt.Sprint(otherErr) || !slices.EqualFunc(logged, copied, same) {
			t.Errorf("the log gives %v, %v; the workspace %v, %v", logged, err, copied, otherErr)
		}
	})
}
