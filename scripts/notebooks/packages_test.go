//go:build notebook

package notebooks

import (
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

// writePackage writes a package into a folder beside the notebook, as an editor would. A new folder at the top level
// becomes a module of the workspace. In the code, study means Fence's package.
func (s *session) writePackage(folder, code string) {
	s.t.Helper()
	_, module := moduleOf(checkout)
	if strings.Contains(code, "study.") {
		code = `import "` + module + `/fencekit/study";` + code
	}
	_, err := os.Stat(filepath.Join(s.dir, folder))
	isNewModule := err != nil && !strings.Contains(folder, "/")
	s.write(folder+"/code.go", "package "+path.Base(folder)+";"+code)
	if isNewModule {
		s.write(folder+"/go.mod", "module "+folder+"\ngo 1.27\n")
		s.run(cellCase{code: "!*go work use ./" + folder})
	}
}

func (s *session) write(name, text string) {
	s.t.Helper()
	name = filepath.Join(s.dir, name)
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		s.t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		s.t.Fatal(err)
	}
}

func TestAnOldTableIsNotRedrawnWithAnEditedPackage(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.writePackage("lib", `import ("lib/deep"; "time")
		var Slack time.Duration
		func Send(c study.Client) bool { return c.Left > Slack+deep.Margin }
		func Wary() study.Option { return study.Posture("p", func(c study.Client) bool { return Send(c) }) }`)
	s.writePackage("lib/deep", "const Margin = 0")
	const sweep = ".Sweep(`postures=p`, `trials=7`)"
	tables := []string{"kept", "named", "wrapped"}
	lanes := func(refusal string) {
		t.Helper()
		for _, name := range tables {
			s.run(cellCase{code: name + ".Lanes(1);", fails: refusal != "", shows: refusal})
		}
	}
	s.run([]cellCase{
		{code: "import `lib`\np := lib.Wary()"},
		{code: "kept := study.With(p)" + sweep},
		{code: "named := study.With(study.Posture(`p`, lib.Send))" + sweep},
		{code: "wrapped := study.With(study.Posture(`p`, func(c study.Client) bool { return lib.Send(c) }))" + sweep},
		{code: "plain := study.Sweep(`postures=check`, `trials=7`)"},
	}...)
	c := s.showControl(drawing("study.With(p)" + sweep))
	s.writePackage("lib/deep", "const Margin = 0 // a comment is no edit")
	s.draws(c, "7 trials")
	lanes("")

	s.writePackage("lib/deep", "const Margin = 1e9")
	s.hasStopped(c, "deep")
	lanes("has changed")
	s.run([]cellCase{
		{code: "kept", shows: "7 trials"},
		{code: "plain.Lanes(1);"},
		{code: "study.With(p)" + sweep, fails: true, shows: "package lib has changed"},
	}...)

	s.writePackage("lib/deep", "const Margin = 0")
	s.run(cellCase{code: "named.Lanes(1);"})
	s.draws(c, "7 trials")
	s.run(cellCase{code: "lib.Slack = time.Second"})
	s.hasStopped(c, "lib")
	lanes("has changed")
	s.run(cellCase{code: "study.With(p)" + sweep, fails: true, shows: "a variable of an imported package has changed"})
}

func TestAPackagesValuesAreRebuiltWithoutSideEffects(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	const counter = "func Counter() func() int { n := 0; note(); return func() int { n++; return n } };"
	const logged = `func Logged() func() int { os.Mkdir("logged", 0o700); return Counter() };`
	s.writePackage("lib", `import "os";`+counter+logged+"func note() {}")
	s.run([]cellCase{
		{code: "import `lib`\nnext := lib.Counter()\nlogged := lib.Logged()\nnext()", shows: "1"},
		{code: "next()", shows: "2"},
		{code: "logged()", fails: true, shows: "repeat lib.Logged"},
	}...)
	s.writePackage("lib", `import "os";`+counter+logged+`func note() { os.Mkdir("noted", 0o700) }`)
	s.run(cellCase{code: "next()", fails: true, shows: "package lib has changed"})
	if _, err := os.Stat(filepath.Join(s.dir, "noted")); err == nil {
		t.Error("rebuilding has run the side effect of the edited package")
	}
}

func TestAPackagesStateAndConstants(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.writePackage("lib", `import "lib/deep"; type Run struct{ Kind deep.Kind }
		func New() Run { return Run{deep.Fence} }; func Call() { deep.Call() }; func Calls() int { return deep.Calls() }`)
	s.writePackage("lib/deep", `type Kind int; const (Check Kind = iota; Fence); var calls int
		func Call() { calls++ }; func Calls() int { return calls }`)
	s.run([]cellCase{
		{code: "import `lib`\nrun := lib.New()\nfunc call() { lib.Call() }", not: "calls"},
		{code: "lib.Call()", not: "calls"},
		{code: "call()", not: "calls"},
		{code: "lib.Calls() + 40", shows: "42"},
		{code: "run.Kind", shows: "1", not: "calls"},
	}...)
	s.writePackage("lib/deep", "type Kind int; const (Check Kind = iota; Fence; Other); var calls int\n"+
		"func Call() { calls++ }; func Calls() int { return calls }")
	s.run(cellCase{code: "run.Kind", shows: "deep.calls has its initial value"},
		cellCase{code: "lib.Calls() + 40", shows: "40", not: "calls"})
	s.writePackage("lib/deep", "type Kind int; const (None Kind = iota; Check; Fence); func Call() {}\n"+
		"func Calls() int { return 0 }")
	s.run(cellCase{code: "run.Kind", fails: true, shows: "cannot use run"})
}

func TestAPackagesVariablesLastOrAreNamed(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.writePackage("lib", `import ("math/rand"; "sync")
		type key struct{ n int }
		var (slack int; seen = map[key]int{}; source = rand.New(rand.NewSource(1)); once sync.Once; hook func() int)
		var (own = &key{}; alias = own)
		var Next = func(n int) func() int { return func() int { n++; return n } }(0)
		func SetSlack(n int) { slack = n }
		func Slack() int { return slack }
		func Draw() (int, int) { seen[key{1}]++; return seen[key{1}], source.Intn(100) }
		func Lazy() int { once.Do(func() { n := slack; hook = func() int { return n } }); return hook() }
		var (loaded sync.Once; level int)
		func Level(add int) int { loaded.Do(func() { level = 3 }); level += add; return level }
		func HasHook() bool { return hook != nil }
		func Raise() { own.n++ }
		func Own() int { return own.n + alias.n }
		func Wary() study.Option { return study.Posture("p", func(c study.Client) bool { return slack > 0 }) }`)
	s.run([]cellCase{
		{code: "import `lib`\nlib.SetSlack(7)\np := lib.Wary()"},
		{code: "lib.Slack()", shows: "7"},
		{code: "lib.Level(4)", shows: "7"},
		{code: "lib.Level(1)", shows: "8"},
		{code: "fmt.Println(lib.Draw())", shows: "1 81"},
		{code: "fmt.Println(lib.Draw())", shows: "2 87"},
		{code: "t := study.With(p).Sweep(`postures=p`, `trials=7`)"},
		{code: "t.Lanes(1);"},
		{code: "lib.Lazy()", shows: "7", not: "hook"},
		{code: "lib.Lazy()", shows: "lib.hook began"},
		{code: "lib.HasHook()", fails: true, shows: "lib.hook"},
		{code: "lib.Next()", not: "Next"},
		{code: "lib.Next()", shows: "lib.Next began"},
		{code: "lib.Raise()"},
		{code: "lib.Own()", fails: true, shows: "lib.alias"},
		{code: "lib.SetSlack(0)"},
		{code: "t.Lanes(1);", fails: true, shows: "has changed"},
	}...)
}

func TestAModuleForANewerGoIsRefused(t *testing.T) {
	t.Setenv("GOTOOLCHAIN", "auto")
	s := startSession(t)
	s.write("newer/go.mod", "module newer\ngo 1.999.0\n")
	s.run([]cellCase{
		{code: "!*go work use ./newer", shows: "GOTOOLCHAIN=local"},
		{code: "1 + 1", shows: "2"},
	}...)
}
