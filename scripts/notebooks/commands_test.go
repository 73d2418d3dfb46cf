//go:build notebook

package notebooks

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

func TestCellsAndCommandsShareTheFolderAndTheEnvironment(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	const show = "dir, _ := os.Getwd()\nfilepath.Base(dir) + ` ` + os.Getenv(`LEASE`) + ` ` + os.Getenv(`MARGIN`)"
	s.write("first/data.txt", "")
	s.write("second/data.txt", "")
	s.run([]cellCase{
		{code: "%cd first\n%env LEASE=3s\n%env MARGIN 1s"},
		{code: "os.Chdir(`../second`); os.Setenv(`LEASE`, `9s`); os.Unsetenv(`MARGIN`); os.Setenv(`GOOS`, `none`)"},
		{code: "!rm data.txt; echo $LEASE ${MARGIN-unset}; ls ../first", shows: "9s unset\ndata.txt"},
		{code: "%%bash\nbasename $PWD", shows: "second"},
		{code: show, shows: "second 9s", not: "1s"},
		{code: "!mkdir données\n%cd données\n% env LEASE \"Zürich 3 µs\"\n%env GOMAXPROCS=7"},
		{code: show, shows: "données Zürich 3 µs"},
		{code: "runtime.GOMAXPROCS(0)", shows: "7"},
		{code: "%%writefile été.csv\na,b"},
		{code: "%%writefile -a été.csv\n1,2"},
		{code: "%capture -a été.csv\nfmt.Println(`3,4`)"},
		{code: "!cat été.csv", shows: "a,b\n1,2\n3,4\n"},
		{code: "!rm -r ../données"},
		{code: "!echo ran$LEASE", fails: true, not: "ranZ"},
		{code: "%cd ..\n" + show, shows: "second"},
		{code: "os.Clearenv()"},
		{code: "len(os.Getenv(`LEASE`)) + 40", shows: "40"},
	}...)
}

func TestASlipInACommandFailsOnlyItsCell(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.run(cellCase{code: "answer := 42"})
	for _, slip := range []string{"%cd ~no-such-user", `%cd ""`, "%cd missing", "%cd a b", "% ", "%env A",
		"%capture ~x.txt",
		"%%writefile ~x.csv", `%%writefile ""`, "%%script", "%%script no-such-program"} {
		s.run(cellCase{code: slip + "\n!echo ran$?\nanswer = 0", fails: true, not: "ran0"})
	}
	s.run(cellCase{code: "answer", shows: "42"})
}

func TestOutputKeepsItsCharactersAndItsPlace(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	text := strings.Repeat("€", 100_000)
	s.write("text", text)
	for code, want := range map[string]string{
		"fmt.Print(strings.Repeat(`€`, 100_000))":                                                     text,
		"for _, b := range []byte(`µ€`) { os.Stderr.Write([]byte{b}); time.Sleep(time.Millisecond) }": "µ€",
		"!cat text":            text,
		"%%bash\ncat text >&2": text,
		`!printf 'a\xe2\x82'`:  "a\ufffd\ufffd",
	} {
		if got := s.ask(false, "execute_request", map[string]any{"code": code}).Text; got != want {
			t.Errorf("%s\nprints %d bytes with %d broken characters", code, len(got), strings.Count(got, "\ufffd"))
		}
	}
	s.run(cellCase{code: "for range 5 { nb.Say(`a`); fmt.Print(`b`); time.Sleep(50 * time.Millisecond) }",
		shows: "ababababab"})
}

func TestAKilledKernelLeavesNoFolder(t *testing.T) {
	tmp := shortTempDir(t)
	t.Setenv("TMPDIR", tmp)
	s := startSession(t)
	s.run(cellCase{code: "!ls $TMPDIR", shows: "gonb_"})
	if err := syscall.Kill(childrenOf(s.pid)[0], syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	for begun := time.Now(); ; time.Sleep(50 * time.Millisecond) {
		left, _ := filepath.Glob(tmp + "/[gf]*")
		if left == nil {
			return
		} else if time.Since(begun) > 30*time.Second {
			t.Fatalf("left behind: %v", left)
		}
	}
}

func childrenOf(pid int) (children []int) {
	list, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%[1]d/children", pid))
	for word := range strings.FieldsSeq(string(list)) {
		child, _ := strconv.Atoi(word)
		children = append(children, child)
	}
	return children
}

// A limit on the size of files stands in for a full disk.
func TestACellReadsAVariableThatItCannotStoreAgain(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	const limit = "nb.Check(syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: 1e5, Max: 1e5}))\n"
	s.run([]cellCase{
		{code: "big := make([]int, 1e5)\nbig[7] = 1"},
		{code: limit + "len(big)", shows: "100000"},
		{code: limit + "big[7] = 2", fails: true, shows: "could not be stored"},
		{code: "big[7] + 40", shows: "41"},
	}...)
}

func TestOnlyALostChangeToALibraryGetsAWarning(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.wantWarnings("mutex.Family.Name = `renamed`\nfamily := &mutex.Family")
	s.run(cellCase{code: "mutex.Family.Name", shows: "renamed"})
	s.wantWarnings("mutex.Family.Name = `again`\nwhole := &mutex.Family\n*whole = election.Family",
		[]string{"mutex.Family,"})
	s.run(cellCase{code: "plots := 1"}, cellCase{code: "plots.Histogram{}", fails: true, shows: "%rm plots"})
}
