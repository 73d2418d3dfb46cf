//go:build notebook

package notebooks

import (
	"cmp"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// session is a running kernel, behind Jupyter's own client library.
type session struct {
	t        testing.TB
	pid      int    // of the client
	dir      string // of the notebook
	home     string // of the kernel
	requests *json.Encoder
	answers  *json.Decoder
}

type answer struct {
	Kind, Text, HTML string
	Content          map[string]any
	Published        []published
}

// published is a message on the iopub socket.
type published struct {
	Kind              string
	Metadata, Content map[string]any
}

// jupyterPython returns the interpreter of the jupyter command, which has jupyter_client.
func jupyterPython(t testing.TB) []string {
	path, err := exec.LookPath("jupyter")
	script, _ := os.ReadFile(path)
	line, _, _ := strings.Cut(string(script), "\n")
	if err != nil || !strings.HasPrefix(line, "#!") || !strings.Contains(line, "python") {
		t.Fatalf("jupyter is not a Python script: %v", err)
	}
	return strings.Fields(line[2:])
}

const checkoutKernel = checkout + "/.jupyter"

func startSession(t testing.TB) *session { return startKernel(t, checkoutKernel, "fence") }

func startKernel(t testing.TB, jupyterPath, name string) *session {
	script, err1 := filepath.Abs("testdata/client.py")
	home, err2 := filepath.Abs(jupyterPath)
	command := append(jupyterPython(t), script, name)
	cmd := exec.Command(command[0], command[1:]...)
	var log strings.Builder
	cmd.Dir, cmd.Stderr = t.TempDir(), &log
	cmd.Env = append(os.Environ(), "JUPYTER_PATH="+home, "FENCE_CACHE="+t.TempDir())
	in, err3 := cmd.StdinPipe()
	out, err4 := cmd.StdoutPipe()
	if err := cmp.Or(err1, err2, err3, err4, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		in.Close()
		if err := cmd.Wait(); err != nil || t.Failed() {
			t.Errorf("the client ends with %v, and says\n%s", err, &log)
		}
	})
	return &session{t, cmd.Process.Pid, cmd.Dir, home, json.NewEncoder(in), json.NewDecoder(out)}
}

func (s *session) ask(control bool, kind string, content map[string]any) answer {
	s.t.Helper()
	return s.send(map[string]any{"Control": control, "Kind": kind, "Content": content})
}

// send passes a request to testdata/client.py.
func (s *session) send(request map[string]any) (a answer) {
	s.t.Helper()
	err := s.requests.Encode(request)
	if err := cmp.Or(err, s.answers.Decode(&a)); err != nil {
		s.t.Fatal(err)
	}
	if a.Kind == "no reply" {
		s.t.Fatalf("the kernel does not answer %v", request)
	}
	return a
}

// cellCase is a cell, whether it must fail, a text that it must show, and one that it must not show.
type cellCase struct {
	code       string
	fails      bool
	shows, not string
}

// run runs cells in order.
func (s *session) run(cases ...cellCase) {
	s.t.Helper()
	for _, c := range cases {
		a := s.ask(false, "execute_request", map[string]any{"code": c.code, "silent": false})
		if (a.Content["status"] != "ok") != c.fails || !strings.Contains(a.Text, c.shows) ||
			c.not != "" && strings.Contains(a.Text, c.not) {
			s.t.Errorf("%s\nends with %v, and shows %q\nwant %+v", c.code, a.Content["status"], a.Text, c)
		}
	}
}

// The GitHub workflow runs this test on macOS.
func TestOneCell(t *testing.T) {
	t.Parallel()
	startSession(t).run(cellCase{code: `study.Sweep("postures=check").Select("aborted")`, shows: "1,066"})
}

// Each cell costs a build, so these tests combine cases, and leave to package cells what needs no running program.

func TestBareCellsShowValues(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: `t := study.Sweep("margin=0s..2s/250ms")`},
		{code: `t.Plot("margin", "abort_pct")`, shows: "[png]"},
		{code: "fig := t.Plot(\"margin\", \"abort_pct\")\nc := t\npl := plot.New()\npl.Title.Text = \"x\"\npl",
			shows: "[png]"},
		{code: "c = c.Where(\"posture\", \"check\")\nnb.Show(pl)\nfig.Title(\"A\").Save(\"f.png\")", shows: "[png]"},
		{code: "!echo shell\n// a comment\n_ = pl\nc.Select(\"aborted\") // another", shows: "1,066", not: "fencing"},
		{code: "nb.Tweak(func(in nb.Values) []any { return []any{t.Where(\"margin\", in.Duration(\"m\"))} },\n" +
			"\tnb.DurationSlider(\"m\", 0, time.Second, 250*time.Millisecond, 0))"},
		{code: "func sq(x int) int { return x * x }\nstrconv.Atoi(fmt.Sprint(sq(4)))", shows: "16", not: "nil"},
		{code: `strconv.Atoi("x")`, fails: true, shows: "invalid syntax"},
		{code: "study.Sweep?", shows: "func Sweep"},
		{code: "t.Plot?", shows: "Plot(x, y string)"},
	}...)
}

func TestBareCellsKeepVariables(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "var g = 70\nfunc getG() int { return g }"},
		{code: `a, n, k := 2, 1, 2
			p, err := strconv.Atoi("1")
			sum := 0
			for i := range 4 { sum += i; fmt.Println("step") }
			xs := []int{3, 1, 2}
			var sb strings.Builder
			m := map[string]int{}
			alias := m
			get := func() int { return k }
			counter := func() func() int { i := 0; return func() int { i++; return i } }()
			var wg sync.WaitGroup
			squares := make([]int, 3)
			now := time.Now().UnixNano()`},
		{code: `b := a * 10
			q, err := strconv.Atoi("2")
			n++; g++; k = 3
			slices.Sort(xs)
			sb.WriteString("text")
			alias["a"] = 1
			counter()
			for i := range squares { wg.Go(func() { time.Sleep(20 * time.Millisecond); squares[i] = i * i }) }
			wg.Wait()
			a := "x"`},
		{code: "fmt.Println(a, b, p+q, n, sum, xs, sb.String(), m, get(), counter(), squares, getG())",
			shows: "x 20 3 2 6 [1 2 3] text map[a:1] 3 2 [0 1 4] 71\n", not: "step"},
		{code: "%%\nfmt.Println(n, now > 0)", shows: "2 true"},
		{code: "%rm a\nvar n = 9\n%%\nnow := 5\nfmt.Println(n, b, now)", shows: "9 20 5", not: "not found"},
		{code: "func f() int { return sum }\nf()", shows: "6"},
		{code: "func pick(i int) int {\n\treturn []int{1}[i]\n}\nz := 1\nw := pick(z)", fails: true,
			shows: "line 2: return []int{1}[i]\n  line 5: w := pick(z)"},
		{code: "x := sum\n\nfunc h() {}\ny := w + z", fails: true, not: "func main",
			shows: "undefined: w\n  line 4: y := w + z\n               ^\nCell [8] did not run to its end"},
	}...)
}

func TestCompileErrorsGetAdvice(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "strings.Repeat(`a`)", fails: true, shows: "Call it as Repeat(s string, count int)"},
		{code: "var b strings.Builder\nb.write_string(`a`)", fails: true, shows: "Write b.WriteString(s string)."},
	}...)
}
