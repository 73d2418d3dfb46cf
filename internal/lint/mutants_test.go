package lint

import (
	"fmt"
	"go/token"
	"maps"
	"slices"
	"strings"
	"testing"
)

// mutant is a small package that breaks one rule, or none if want is empty. Its code is one file without the package
// clause.
type mutant struct {
	name string
	dir  string
	code string
	test string // the test file, without its package clause; "" means properExample
	want string // a part of the only finding
}

const properExample = "import \"fmt\"\n\nfunc Example() {\n\tfmt.Println(1)\n\t// Output: 1\n}\n"

var mutants = []mutant{
	// Inputs.
	{name: "an input opened directly", dir: "cmd/fence", code: "import \"os\"\n\nvar _, _ = os.ReadFile(\"x\")",
		want: "use infile.Open"},
	{name: "os under another name", dir: "fencekit/recordings", code: "import o \"os\"\n\nvar open = o.Open",
		want: "use infile.Open"},
	{name: "an input that is not recorded", dir: "cmd/fence", want: "use infile.Open",
		code: "import \"MODULE/internal/input/infile\"\n\nvar _, _ = infile.Inspect(\"x\")"},
	{name: "an output without the tracker", dir: "cmd/fence", want: "use the command's outfile.Tracker",
		code: "import \"MODULE/internal/outfile\"\n\nvar _ = outfile.WriteFile(\"x\", nil)"},

	// Phrases.
	{name: "a phrase is searched for", dir: "plots", want: `compares with the phrase "work destroyed"`,
		code: "import \"strings\"\n\nvar _ = strings.Contains(\"\", \"work destroyed\")"},
	{name: "a phrase is cut off", dir: "plots", want: "compares with the phrase",
		code: "import \"strings\"\n\nvar s string\nvar _, _ = strings.CutSuffix(s, \" and writes \"+s)"},
	{name: "a phrase is compared", dir: "plots", code: "var s string\nvar _ = s == \"is lost\"",
		want: "compares with the phrase"},
	{name: "a phrase is matched", dir: "plots", want: "compares with the phrase",
		code: "import \"MODULE/internal/lazyregexp\"\n\nvar _ = lazyregexp.New(`^(is lost|arrives)`)"},
	{name: "a word is compared", dir: "plots", code: "var s string\nvar _ = s == \"lost\""},
	{name: "a phrase is trimmed after it is written", dir: "plots",
		code: "import \"strings\"\n\nvar s string\nvar _ = strings.TrimSuffix(\"a line at \"+s, \" \")"},
	{name: "a phrase of another program", dir: "fencekit/recordings",
		code: "import \"strings\"\n\nvar _ = strings.Contains(\"\", \"took too long\")"},
	{name: "a caption is cut at a full stop", dir: "report/document", want: `uses ". " as a separator`,
		code: "import \"strings\"\n\nvar _, _, _ = strings.Cut(\"\", \". \")"},
	{name: "a reader splits sentences", dir: "fencekit/recordings", want: `uses ". " as a separator`,
		code: "import \"strings\"\n\nvar _ = strings.SplitAfterN(\"\", \". \", 2)"},
	{name: "a full stop has a name", dir: "plots", want: `uses ". " as a separator`,
		code: "import \"strings\"\n\nconst stop = \". \"\n\nvar _ = strings.Index(\"\", stop)"},
	{name: "a full stop is matched", dir: "plots", want: `uses ". " as a separator`,
		code: "import \"regexp\"\n\nfunc f() { regexp.MustCompile(`\\.\\s+`) }"},
	{name: "sentences are joined", dir: "plots", code: "import \"strings\"\n\nvar _ = strings.Join(nil, \". \")"},

	// Start-up.
	{name: "a pattern in a variable", dir: "plots", want: "compiled at start-up",
		code: "import \"regexp\"\n\nvar _ = []any{regexp.MustCompile(`a`)}"},
	{name: "a pattern by way of a function", dir: "plots", want: "compiled at start-up",
		code: "import \"regexp\"\n\nfunc init() { f() }\n\nfunc f() { regexp.MustCompile(`a`) }"},
	{name: "a pattern for later", dir: "plots",
		code: "import \"regexp\"\n\nvar _ = func() { regexp.MustCompile(`a`) }"},

	// Layers.
	{name: "downwards", dir: "fencekit/lease", code: `import _ "MODULE/fencekit/dist"`},
	{name: "from the top", dir: "cmd/fence", code: `import _ "MODULE/fencekit/claims"`},
	{name: "upwards", dir: "fencekit/dist", code: `import _ "MODULE/fencekit/lease"`,
		want: "(tables) imports fencekit/lease (engines)"},
	{name: "sideways", dir: "fencekit/sim", code: `import _ "MODULE/fencekit/audit"`},
	{name: "the engine in its audit", dir: "fencekit/audit", code: `import _ "MODULE/fencekit/lease"`,
		want: "the audit checks the engine's counters"},
	{name: "kept apart", dir: "fencekit/nb", code: `import _ "MODULE/plots"`,
		want: "(figures) imports plots (figures)"},
	{name: "kept apart in a test", dir: "fencekit/nb", test: "import _ \"MODULE/plots\"\n\n" + properExample},
	{name: "upwards in a test", dir: "fencekit/lease", test: "import _ \"MODULE/fencekit\"\n\n" + properExample,
		want: "(engines) imports fencekit (experiments)"},
	{name: "to the command", dir: "plots", code: `import _ "MODULE/cmd/fence"`,
		want: "(figures) imports cmd/fence (programs)"},
	{name: "an exception", dir: "player", code: `import _ "MODULE/report"`},
	{name: "an exception backwards", dir: "report", code: `import _ "MODULE/player"`,
		want: "(results) imports player (results)"},
	{name: "within a group", dir: "internal/input/table", code: `import _ "MODULE/internal/input/textfile"`},
	{name: "the library in a helper", dir: "internal/usererr", code: `import _ "MODULE/fencekit/trace"`,
		want: "(helpers) imports fencekit/trace (tables)"},
	{name: "documents in the library", dir: "fencekit/study", code: `import _ "MODULE/report/views"`,
		want: "(results) imports report/views (results)"},
	{name: "between families", dir: "fencekit/mutex", code: `import _ "MODULE/fencekit/election"`,
		want: "(families) imports fencekit/election (families)"},
	{name: "between subjects", dir: "cmd/fence/internal/logcmd",
		code: `import _ "MODULE/cmd/fence/internal/leasecmd"`, want: "(commands) imports"},
	{name: "embedded files", dir: "fencekit/claims", code: `import _ "MODULE/data"`},
	{name: "the program beside them", dir: "fencekit/claims", code: `import _ "MODULE/data/record"`,
		want: "(experiments) imports data/record (programs)"},
	{name: "no layer", dir: "util", want: "util: name its layer"},
	{name: "to no layer", dir: "fencekit", code: `import _ "MODULE/util"`, want: "imports util, which has no layer"},

	// The wall clock.
	{name: "now", dir: "fencekit/trace", code: "import \"time\"\n\nfunc f() any { return time.Now() }",
		want: "time.Now reads"},
	{name: "now under another name", dir: "fencekit/lease", code: "import t \"time\"\n\nvar now = t.Now",
		want: "time.Now reads"},
	{name: "now by dot", dir: "fencekit/clock", code: "import . \"time\"\n\nvar now = Now", want: "time.Now reads"},
	{name: "since", dir: "fencekit/audit", code: "import \"time\"\n\nvar f = time.Since", want: "time.Since reads"},
	{name: "until", dir: "fencekit/audit", code: "import \"time\"\n\nvar f = time.Until", want: "time.Until reads"},
	{name: "sleep", dir: "internal/sweep", code: "import \"time\"\n\nfunc f() { time.Sleep(1) }",
		want: "time.Sleep reads"},
	{name: "after", dir: "internal/sweep", code: "import \"time\"\n\nvar f = time.After", want: "time.After reads"},
	{name: "tick", dir: "internal/sweep", code: "import \"time\"\n\nvar f = time.Tick", want: "time.Tick reads"},
	{name: "timer", dir: "fencekit/dist", code: "import \"time\"\n\nvar f = time.NewTimer",
		want: "time.NewTimer reads"},
	{name: "ticker", dir: "fencekit/dist", code: "import \"time\"\n\nvar f = time.NewTicker",
		want: "time.NewTicker reads"},
	{name: "after func", dir: "fencekit/dist", code: "import \"time\"\n\nvar f = time.AfterFunc",
		want: "time.AfterFunc reads"},
	{name: "timeout", dir: "internal/sweep", code: "import \"context\"\n\nvar f = context.WithTimeout",
		want: "context.WithTimeout reads"},
	{name: "durations are no clock", dir: "fencekit/lease",
		code: "import \"time\"\n\nconst lease = 3 * time.Second\n\nvar late = lease.Round(time.Second)"},
	{name: "now outside the engine", dir: "cmd/fence", code: "import \"time\"\n\nvar began = time.Now()"},

	// One parser for times.
	{name: "a duration parser", dir: "cmd/fence", code: "import \"time\"\n\nvar f = time.ParseDuration",
		want: "internal/input/duration"},
	{name: "a date parser", dir: "plots", code: "import \"time\"\n\nvar f = time.Parse",
		want: "internal/input/timestamp"},

	// One encoder for JSON.
	{name: "a JSON encoder", dir: "plots", code: "import \"encoding/json\"\n\nvar f = json.Marshal",
		want: "internal/jsonio"},

	// Randomness.
	{name: "rand", dir: "fencekit/lease", code: `import _ "math/rand"`, want: "imports math/rand: randomness"},
	{name: "rand v2", dir: "fencekit/dist", code: `import _ "math/rand/v2"`, want: "imports math/rand/v2: randomness"},
	{name: "crypto rand", dir: "fencekit/clock", code: `import _ "crypto/rand"`,
		want: "imports crypto/rand: randomness"},
	{name: "maphash", dir: "fencekit/trace", code: `import _ "hash/maphash"`, want: "imports hash/maphash: randomness"},
	{name: "rand in a test", dir: "fencekit/dist", test: "import _ \"math/rand/v2\"\n\n" + properExample},

	// The order of a map.
	{name: "range", dir: "fencekit/audit", code: "func f(m map[int]int) {\n\tfor range m {\n\t}\n}",
		want: "range over a map"},
	{name: "range over a named map", dir: "fencekit/audit",
		code: "type set map[int]bool\n\nfunc f(m set) {\n\tfor k := range m {\n\t\t_ = k\n\t}\n}",
		want: "range over a map"},
	{name: "range over a field", dir: "fencekit/trace",
		code: "func f(x struct{ m map[int]int }) {\n\tfor range x.m {\n\t}\n}", want: "range over a map"},
	{name: "range over a type parameter", dir: "fencekit/trace",
		code: "func f[M ~map[int]int](m M) {\n\tfor range m {\n\t}\n}", want: "range over a map"},
	{name: "keys", dir: "fencekit/trace",
		code: "import \"maps\"\n\nfunc f(m map[int]int) {\n\tfor range maps.Keys(m) {\n\t}\n}",
		want: "the order of a map"},
	{name: "collected keys", dir: "fencekit/trace",
		code: "import (\n\t\"maps\"\n\t\"slices\"\n)\n\nfunc f(m map[int]int) []int { return slices.Collect(maps.Keys(m)) }", want: "the order of a map"},
	{name: "sorted keys", dir: "fencekit/trace",
		code: "import (\n\t\"maps\"\n\t\"slices\"\n)\n\nfunc f(m map[int]int) []int { return slices.Sorted(maps.Keys(m)) }"},
	{name: "reflected keys", dir: "fencekit/trace",
		code: "import \"reflect\"\n\nfunc f(v reflect.Value) any { return v.MapKeys() }",
		want: "reflect.MapKeys may give"},
	{name: "range over a slice", dir: "fencekit/audit", code: "func f(s []int) {\n\tfor range s {\n\t}\n}"},
	{name: "range outside the engine", dir: "fencekit/frame", code: "func f(m map[int]int) {\n\tfor range m {\n\t}\n}"},

	// Floats.
	{name: "exp", dir: "fencekit/dist", code: "import \"math\"\n\nvar f = math.Exp", want: "math.Exp may differ"},
	{name: "log", dir: "fencekit/lease", code: "import \"math\"\n\nvar f = math.Log(2)", want: "math.Log may differ"},
	{name: "pow", dir: "fencekit/clock", code: "import \"math\"\n\nvar f = math.Pow", want: "math.Pow may differ"},
	{name: "sine", dir: "fencekit/clock", code: "import \"math\"\n\nvar f = math.Sin", want: "math.Sin may differ"},
	{name: "fused", dir: "fencekit/lease", code: "import \"math\"\n\nvar f = math.FMA", want: "math.FMA may differ"},
	{name: "root and constants", dir: "fencekit/dist",
		code: "import \"math\"\n\nvar f = math.Sqrt(math.MaxInt64) * math.Pi"},

	// Parallelism, input and output.
	{name: "goroutine", dir: "fencekit/lease", code: "func f() {\n\tgo f()\n}", want: "starts a goroutine"},
	{name: "lock", dir: "fencekit/audit", code: `import _ "sync"`, want: "imports sync: only the sweep"},
	{name: "atomic", dir: "fencekit/trace", code: `import _ "sync/atomic"`,
		want: "imports sync/atomic: only the sweep"},
	{name: "the sweep may", dir: "internal/sweep", code: "import _ \"sync\"\n\nfunc f() {\n\tgo f()\n}"},
	{name: "files", dir: "fencekit/lease", code: `import _ "os"`, want: "imports os: the lease engine"},
	{name: "processes", dir: "fencekit/lease", code: `import _ "os/exec"`, want: "imports os/exec: the lease engine"},
	{name: "distributions may open files", dir: "fencekit/dist", code: `import _ "os"`},

	// Form.
	{name: "71 lines", dir: "cmd/fence", code: "func f() {\n" + strings.Repeat("\tf()\n", 69) + "}",
		want: "function of 71 lines: 70 at most"},
	{name: "70 lines", dir: "cmd/fence", code: "func f() {\n" + strings.Repeat("\tf()\n", 68) + "}"},
	{name: "71 lines in a literal", dir: "cmd/fence",
		code: "var f = func() {\n" + strings.Repeat("\tprintln()\n", 69) + "}", want: "function of 71 lines"},
	{name: "71 lines in a test", dir: "fencekit/lease",
		test: properExample + "\nfunc f() {\n" + strings.Repeat("\tf()\n", 69) + "}\n"},
	{name: "no example", dir: "fencekit/lease", test: "var x int\n", want: "fencekit/lease: no Example"},
	{name: "no example of an internal package", dir: "internal/display", test: "var x int\n"},
	{name: "no example of a nested internal package", dir: "fencekit/internal/durationtable", test: "var x int\n"},
	{name: "no example of a command", dir: "cmd/fence", test: "var x int\n"},
	{name: "example without output", dir: "fencekit/lease",
		test: properExample + "\nfunc Example_more() {\n\tfmt.Println(2)\n}\n", want: "has no output"},
	{name: "open end", dir: "plots", code: "// TO" + "DO: more\nvar x int", want: "mutant.go:4: an open end"},
	{name: "open end in a test", dir: "plots", test: properExample + "\n// FIX" + "ME\n", want: "an open end"},
	{name: "parts of words", dir: "plots", code: "var TO" + "DOS, mXX" + "X int"},
}

func TestRulesCatchMutants(t *testing.T) {
	module := modulePath(t)
	exports := exportData(t, "context", "maps", "math", "reflect", "slices", "time")
	for _, m := range mutants {
		t.Run(m.name, func(t *testing.T) {
			p := m.load(t, module, "// Package mutant breaks a rule.\n")
			if slices.Contains(engine, m.dir) {
				_ = p.check(exports) // some imports of a mutant have no export data
			}
			onlyFinding(t, findingsOf(p), m.want)
		})
	}
}

func TestMissingPackageCommentIsFound(t *testing.T) {
	p := mutant{dir: "cmd/fence"}.load(t, modulePath(t), "")
	onlyFinding(t, findingsOf(p), "cmd/fence: no package comment")
}

func TestBuildConstraintsOfTheEngineAreFound(t *testing.T) {
	for _, c := range []struct{ dir, file, comment, want string }{
		{"fencekit/clock", "clock.go", "", ""},
		{"fencekit/clock", "clock_linux.go", "", "no build constraint"},
		{"fencekit/clock", "clock_arm64.go", "", "no build constraint"},
		{"fencekit/clock", "clock.go", "//go:build !js\n\n", "no build constraint"},
		{"fencekit/clock", "clock_linux_test.go", "", ""},
		{"player", "main_js.go", "//go:build js\n\n", ""},
	} {
		p := &pkg{dir: c.dir, fset: token.NewFileSet()}
		if err := p.add(c.dir+"/"+c.file, []byte(c.comment+"package clock\n")); err != nil {
			t.Fatal(err)
		}
		onlyFinding(t, checkConstraints(p), c.want)
	}
}

// TestSameLayerNeedsItsName shows that naming an import is what allows it, in the direction named and no other.
func TestSameLayerNeedsItsName(t *testing.T) {
	defer func(old []string) { exceptions = old }(exceptions)
	exceptions = []string{"fencekit/termination imports fencekit/snapshot"}
	there := mutant{dir: "fencekit/termination", code: `import _ "MODULE/fencekit/snapshot"`}
	back := mutant{dir: "fencekit/snapshot", code: `import _ "MODULE/fencekit/termination"`}
	onlyFinding(t, checkLayers(there.load(t, modulePath(t), "")), "")
	onlyFinding(t, checkLayers(back.load(t, modulePath(t), "")), "(families) imports fencekit/termination (families)")
}

func TestMachinesAreFound(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cd /wo" + "rk/main", "a path of one machine"},
		{"see `/ro" + "ot/x`", "a path of one machine"},
		{"/ho" + "me/ann/fence", "a path of one machine"},
		{"file:///Us" + "ers/ann", "a path of one machine"},
		{"-o=/tm" + "p/out", "a path of one machine"},
		{"GOPROXY=" + "https://modules.example", "the host of a registry"},
		{"\"resolved\":" + " \"https://packages.example/x\"", "the host of a registry"},
		{"deb " + "https://archive.example/debian", "the host of a registry"},
		{"https://example.org/wo" + "rk/of/others and frame/wo" + "rk/s", ""},
		{"$HOME/ho" + "me/x ./wo" + "rk/x ${dir}/tm" + "p/x", ""},
		{"mount -t tmpfs none /tm" + "p", ""},
	} {
		got := checkMachine("notes.md", []byte("first line\n"+c.text+"\n"))
		onlyFinding(t, got, c.want)
		if c.want != "" && !strings.HasPrefix(strings.Join(got, ""), "notes.md:2: ") {
			t.Errorf("%s: got %q, want line 2", c.text, got)
		}
	}
}

func TestLayerTableIsConsistent(t *testing.T) {
	seen := map[string]int{}
	for _, layer := range layers {
		for dir := range strings.FieldsSeq(layer.folders) {
			seen[dir]++
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(seen)) {
		if seen[dir] != 1 {
			t.Errorf("%s: named in %d layers, want 1", dir, seen[dir])
		}
	}
	for _, dir := range engine {
		if layer, _ := layerOf(dir); layer > 3 {
			t.Errorf("%s: got layer %d, want the engine in layers 0 to 3", dir, layer)
		}
	}
}

// load parses a mutant's code and test as a package.
func (m mutant) load(t *testing.T, module, comment string) *pkg {
	t.Helper()
	name := "mutant"
	if strings.HasPrefix(m.dir, "cmd/") {
		name = "main"
	}
	test := m.test
	if test == "" {
		test = properExample
	}
	code := comment + fmt.Sprintf("package %s\n", name)
	if m.code != "" {
		code += "\n" + m.code + "\n"
	}
	p := &pkg{module: module, dir: m.dir, fset: token.NewFileSet()}
	for _, f := range []struct{ name, text string }{
		{"mutant.go", code},
		{"mutant_test.go", fmt.Sprintf("package %s\n\n%s", name, test)},
	} {
		if err := p.add(m.dir+"/"+f.name, []byte(strings.ReplaceAll(f.text, "MODULE", module))); err != nil {
			t.Fatal(err)
		}
	}
	return p
}

func findingsOf(p *pkg) []string {
	var findings []string
	for _, rule := range rules {
		findings = append(findings, rule(p)...)
	}
	return findings
}

// onlyFinding checks that there is one finding, with want in it, or none where want is empty.
func onlyFinding(t *testing.T, got []string, want string) {
	t.Helper()
	switch {
	case want == "" && len(got) > 0:
		t.Errorf("findings: got %q, want none", got)
	case want != "" && (len(got) != 1 || !strings.Contains(got[0], want)):
		t.Errorf("findings: got %q, want one with %q", got, want)
	}
}
