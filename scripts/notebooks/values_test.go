//go:build notebook

package notebooks

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"
)

// hold makes a value that cannot be stored, and tick is a side effect that can be counted.
const valueHelpers = `
func hold[T any](v T) func() T { return func() T { return v } }
func tick() int { os.MkdirTemp(".", "tick"); return 1 }
func ticks() int { all, _ := filepath.Glob("tick*"); return len(all) }
`

func TestAStatementRunsOnce(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: valueHelpers + "var (\n\tlate = early + 1\n\tearly = tick()\n)\nvar out, _ = os.Create(`notes`)"},
		{code: `const size = 2
			func rule() int { return size }
			limit := 10
			over := func(v int) bool { return v > limit }
			first, held, order := rule, hold(rule()+limit), binary.BigEndian
			os.WriteFile("notes", []byte("a\nb\n"), 0o600)
			text, _ := os.ReadFile("notes")
			in, _ := os.Open("notes")
			defer in.Close()
			lines := bufio.NewScanner(in)
			lines.Scan()
			_, missing := os.Stat("missing")
			_ = missing
			os.Setenv("LEASE", "5s")
			flag.ErrHelp = io.EOF`},
		{code: "func rule() int { return limit }\nlimit := 100\nlines.Scan()"},
		{code: `fmt.Println(late, ticks(), over(50), first(), rule(), held(), order, lines.Text(),
			errors.Is(missing, fs.ErrNotExist), os.Getenv("LEASE"), flag.ErrHelp)`,
			shows: "2 1 false 2 100 12 BigEndian b true 5s EOF\n", not: "rebuilt"},
		{code: "out.Name()", fails: true, shows: "cannot use out. It holds a file, which cannot be stored, and " +
			"rebuilding it would repeat os.Create (cell [1], line 9)"},
		{code: "!echo other > notes\nlines.Text()", fails: true, shows: "cannot use lines"},
		{code: "limit := `text`\nout, _ = os.Open(`.`)\nfmt.Printf(`%q %s`, text, out.Name())", shows: `"a\nb\n" .`},
		{code: "rule()", fails: true, shows: "rule is outdated"},
	}...)
}

func TestRebuildingRepeatsNoEffect(t *testing.T) {
	t.Parallel()
	definitions, uses := "", ""
	effects := []string{"tick()", "loud{}.String()", "fmt.Sprint(loud{})", "fmt.Sprint(stringer)", "named()",
		"closure()", "method()", "sync.OnceValue(tick)()", "fromInit()", "fmt.Sprint(library(`.`, `tick`))",
		"func() int { defer tick(); return 1 }()", "func() int { switch 1 { case tick(): }; return 1 }()",
		"func() int { c := make(chan int); go func() { c <- tick() }(); return <-c }()",
		"func() int { goto L; L: os.MkdirTemp(`.`, `tick`); return 1 }()", "runner.Run()"}
	for i, effect := range effects {
		definitions += fmt.Sprintf("x%d := hold(%s)\n", i, effect)
		uses += fmt.Sprintf("_ = x%d\n", i)
	}
	startSession(t).run([]cellCase{
		{code: valueHelpers + "var fromInit func() int\nfunc init() { fromInit = tick }" + `
			type loud struct{}
			func (loud) String() string { tick(); return "" }
			type edited struct{}
			func (edited) get() int { return 1 }
			var stringer fmt.Stringer = loud{}
			var runner interface{ Run() error } = exec.Command("mkdir", "tick")
			named, closure, method := tick, func() int { return tick() }, loud{}.String
			library := os.MkdirTemp`},
		{code: definitions + "y := hold(edited{}.get())\nquiet := hold(fmt.Sprint(fmt.Println(`printed`)))"},
		{code: "func (edited) get() int { return tick() }\ny()", fails: true, shows: "it would now run os.MkdirTemp"},
		{code: "if quiet() == `` {\n" + uses + "}\nticks()", shows: fmt.Sprint(len(effects)), not: "printed"},
	}...)
}

func TestValuesWithHiddenState(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: valueHelpers + `
			var (
				size = flag.Int("size", 1, "")
				first = tick()
			)
			type config struct{ n int }
			func (c *config) get() int { return c.n }
			func keyed(n int) any { return map[string]time.Duration{key: v.(time.Duration) * time.Duration(n)} }
			func splitter[T any](p *T) bufio.SplitFunc {
				return func([]byte, bool) (int, []byte, error) { return 0, fmt.Append(nil, *p), nil }
			}
			key, n, v := "a", 1, any(time.Second)
			c := config{1}
			get := c.get
			held := hold((&config{5}).get())
			once := sync.OnceFunc(func() { tick() })
			s := bufio.NewScanner(strings.NewReader("text"))
			s.Split(splitter(new(0)))`},
		{code: "s.Split(splitter(&c))\nonce()"},
		{code: "c.n = 2"},
		{code: "s.Scan()\nfmt.Println(get(), s.Text(), keyed(7), ticks())", shows: "2 {2} map[a:7s] 2\n"},
		{code: "a := []int{0}\nb := a\nalias := hold(a)"},
		{code: "b = slices.Clone(b)"},
		{code: "alias()[0] = 1\nfmt.Println(a, b)", shows: "[1] [0]"},
		{code: "once()", fails: true, shows: "would repeat os.MkdirTemp"},
		{code: "func (c *config) get() int { return 0 }\nheld()", shows: "config.get has been edited"},
	}...)
}

func TestAPrintedTableNamesItsColumns(t *testing.T) {
	t.Parallel()
	startSession(t).run(cellCase{code: `fmt.Println(study.Sweep("trials=10").Select("abort_pct"))`,
		shows: "Columns: posture, abort_pct."})
}

func TestAGoroutineThatOutlivesItsCell(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "out := []int{0}\nstart := make(chan bool)\ngo func() { <-start; out[0] = 1; start <- true }()",
			shows: "A goroutine is still running"},
		{code: "out", shows: "have been started again"},
		{code: "start <- true\n<-start\nfmt.Println(out)", shows: "[1]"},
	}...)
}

func TestACellThatEndsEarly(t *testing.T) {
	t.Parallel()
	const undone = "all variables have the values from before it"
	startSession(t).run([]cellCase{
		{code: "done := []string{`return`}\nif done != nil { return }\ndone = nil"},
		{code: "done = append(done, `panic`)\ngo func() { panic(1) }()\nselect {}", fails: true, not: undone},
		{code: "done = append(done, `fatal`)\nlog.Fatal(1)", fails: true, not: undone},
		{code: "done = append(done, `interrupt`)\nsyscall.Kill(os.Getpid(), syscall.SIGINT)\nfor {}", fails: true},
		// The variables of the type any cause checkpoints, which must not be committed either.
		{code: "done[0] = `killed`\nvar a any = done\nsyscall.Kill(os.Getpid(), syscall.SIGKILL)\nselect {}",
			fails: true, shows: undone},
		// A limit on the size of files stands in for a full disk.
		{code: "done[0] = `full`\nvar a any = done\nbig := make([]byte, 1<<20)\n" +
			"syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: 1 << 16, Max: 1 << 16})",
			fails: true, shows: undone},
		{code: "fmt.Println(done)", shows: "[return panic fatal interrupt]"},
	}...)
}

func TestTheStoreIsPrivateAndEndsWithTheKernel(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	const code = "a, b := 1, 2\nfilepath.Dir(os.Getenv(`FENCE_KERNEL`))"
	folder := s.ask(false, "execute_request", map[string]any{"code": code}).Text
	if info, err := os.Stat(folder); err != nil || info.Mode().Perm() != 0o700 {
		t.Fatalf("%s: %v, %v", folder, info, err)
	}
	s.run(cellCase{code: "%rm a"})
	if files, _ := os.ReadDir(folder + "/values"); len(files) != 1 {
		t.Errorf("one variable has the files %v", files)
	}
	s.ask(true, "shutdown_request", map[string]any{})
	for range 600 {
		if _, err := os.Stat(folder); os.IsNotExist(err) {
			return
		}
		time.Sleep(100 * time.Millisecond)
	}
	t.Errorf("%s still exists", folder)
}

func TestTablesKeepTheirRows(t *testing.T) {
	t.Parallel()
	const lanes = "_ = t.Lanes(1)"
	startSession(t).run([]cellCase{
		{code: valueHelpers + `slack := 0 * time.Second
			func enough(left time.Duration) bool { return left > slack }
			func rule(c study.Client) bool { return enough(c.Left) }
			// This panics if a later cell runs the sweep, and it makes the table one that must be rebuilt.
			func once[T any](T) study.Option {
				return study.Posture("p", func(study.Client) bool { var _ T; return []bool{true}[ticks()] })
			}
			t := study.With(study.Posture("p", rule)).Sweep("postures=p", "trials=20")
			rebuilt := hold(study.With(once(0)).Sweep("postures=p", "trials=2"))
			partial := study.With(once(os.Remove("none"))).Sweep("postures=p", "trials=2")
			figure := t.Lanes(1)
			tick()`},
		{code: "func rule(study.Client) bool { return false }\n" + lanes + "\nrebuilt().Frame().Rows() + 40",
			shows: "41"},
		{code: "slack := time.Hour\nnb.Show(figure)\n" + lanes, fails: true,
			shows: "slack has changed since the sweep"},
		{code: "func enough(time.Duration) bool { return true }\nslack = 0\n" + lanes, fails: true,
			shows: "enough has changed since the sweep"},
		{code: "partial.Select(`sent`).Lanes(1)", fails: true, shows: "stored without your functions"},
		{code: "time.AfterFunc(time.Second, func() { syscall.Kill(os.Getpid(), syscall.SIGINT) })\n" +
			"part := study.Sweep(`postures=check`, `trials=20000000`)", shows: "Stopped"},
		{code: "part.Select(`sent`).Save(`part.csv`)", shows: "wrote part.csv"},
		{code: "part.Select(`sent`).Save(`part.csv`)", fails: true, shows: "since a sweep was interrupted"},
	}...)
}

func TestGoNBsCellsSeeVariables(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "var who = flag.String(`who`, `a`, ``)\nvar list []int\nfunc init_a() { list = append(list, 1) }\n" +
			"var n = 1\nfunc main() { n++ }"},
		{code: "!*echo 'package main; func added() int { return n }' > added.go\n%% -who=b\n" +
			"list = append(list, added())\nfmt.Println(*who, list)", shows: "b [1 2]"},
		{code: "func show() { fmt.Println(*who, list, n) }\n%exec show", shows: "a [1 2] 2"},
		{code: "func TestN(t *testing.T) { if n != 2 { t.Fail() } }\n%test", shows: "PASS", not: "stored nothing"},
	}...)
}

func TestSilentRequestsAndUserExpressions(t *testing.T) {
	t.Parallel()
	a := startSession(t).ask(false, "execute_request", map[string]any{"code": "x := 6\nx", "silent": true,
		"user_expressions": map[string]string{"bad": "y", "good": "x * 7"}})
	got := fmt.Sprint(a.Content["user_expressions"])
	if a.Text != "" || a.Content["status"] != "ok" ||
		!strings.Contains(got, "bad:map[ename:ERROR evalue:undefined: y") ||
		!strings.Contains(got, "good:map[data:map[text/plain:42] metadata:map[] status:ok]") {
		t.Errorf("got %+v", a)
	}
}

func TestStylesLastThroughCells(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: `t := study.Sweep("margin=0s,1s", "clients=2,3", "postures=check")
			t = t.Style("margin=1s", "name=careful", "color=#123456").Style("abort_pct", "bold=min")
			f := t.Plot("clients", "abort_pct").By("margin").Style("marker=none")
			before := string(nb.Must(f.Bytes("svg")))
			_, err := t.Frame().Column("marginms")
			_ = err`},
		{code: `later := string(nb.Must(t.Where("margin", "1s").Plot("clients", "abort_pct").Bytes("svg")))
			text := t.Select("abort_pct").String()
			fmt.Println(string(nb.Must(f.Bytes("svg"))) == before, strings.Contains(later, "#123456"),
				strings.Contains(text, "careful"), strings.Contains(text, "**"))`, shows: "true true true true\n"},
		{code: "fmt.Println(err)", shows: `"margin_ms"`}, // this error holds its frame
	}...)
}
