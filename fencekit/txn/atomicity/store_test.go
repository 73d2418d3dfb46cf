package atomicity

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/internal/testenv"
)

var xy = []string{"x", "y"}

func Example() {
	dir, _ := os.MkdirTemp("", "")
	defer os.RemoveAll(dir)
	s, _ := Open(dir, Log, "x", "y")
	defer s.Close()
	s.Begin()
	s.Begin() // a child
	fmt.Println(errors.Join(s.Set("x", 1), s.Set("y", 2), s.Set("x", 4)), s.Commit(), s)
	fmt.Println(s.Abort(), s)
	text, _ := os.ReadFile(filepath.Join(dir, journalName))
	for line := range strings.Lines(string(text)) {
		fmt.Print(strings.TrimSpace(line[9:]), " ")
	}
	// Output:
	// <nil> <nil> x=4 y=2
	// <nil> x=0 y=0
	// write-ahead-log x y [x:0/1] [y:0/2] [x:1/4] [x:4/1] [y:2/0] [x:1/0] abort
}

func TestACrashAtEveryStep(t *testing.T) {
	for _, m := range []Method{Workspace, Log, LogBehind} {
		for _, commits := range []bool{true, false} {
			f := frame.Must(Crashes(m, commits))
			count := func(column string) int {
				return frame.Must(frame.Where(f, column, func(b bool) bool { return b })).Rows()
			}
			if count("atomic") < f.Rows() != (m == LogBehind) || count("torn_record") < 3 {
				t.Errorf("%s:\n%v", m, f)
			}
		}
	}
}

// Random nested transactions with one crash after the other, also during recovery, against a stack of copies.
func TestAgainstCopiesThroughManyCrashes(t *testing.T) {
	testenv.Slow(t)
	for _, m := range []Method{Workspace, Log} {
		dir, r := t.TempDir(), dist.NewStream(1, string(m))
		var durable, inDoubt [2]int64
		for life := range 200 {
			d := &disk{crashAt: 1 + int(r.Uint64n(60))}
			s, err := open(dir, m, xy, d.at(""))
			if errors.Is(err, errCrash) {
				continue
			}
			now := func() [2]int64 { return [2]int64{frame.Must(s.Get("x")), frame.Must(s.Get("y"))} }
			if err != nil || now() != durable && now() != inDoubt {
				t.Fatalf("%s, life %d: %v, %v; want %v or %v", m, life, s, err, durable, inDoubt)
			}
			for copies := [][2]int64{now()}; err == nil; inDoubt = copies[0] {
				top := len(copies) - 1
				if durable = copies[0]; now() != copies[top] {
					t.Fatalf("%s, life %d: %v, want %v", m, life, s, copies)
				}
				switch do := r.Uint64n(6); {
				case top == 0 || do == 2:
					s.Begin()
					copies = append(copies, copies[top])
				case do < 2:
					copies[top][do] = int64(r.Uint64())
					err = s.Set(xy[do], copies[top][do])
				case do == 3:
					copies, err = copies[:top], s.Abort()
				default:
					copies, err = append(copies[:top-1], copies[top]), s.Commit()
				}
			}
			if err := errors.Join(d.powerOff(int(r.Uint64n(4))), s.Close()); err != nil {
				t.Fatal(err)
			}
		}
	}
}

func TestTheLogWinsWhereCommitsAreExpected(t *testing.T) {
	f := frame.Must(Costs(50, 4))
	cell := func(name string, row int) float64 { return frame.Must(frame.Cell[float64](f, name, row)) }
	if cell("bytes", 5) >= cell("bytes", 0) || cell("bytes", 4) >= cell("bytes", 9) || cell("abort_bytes", 4) != 0 || cell("commit_bytes", 6) != 12 {
		t.Error(f)
	}
}

func opened(t *testing.T, m Method, journal string) (*Store, error) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, journalName), []byte(journal), 0o666); err != nil {
		t.Fatal(err)
	}
	s, err := Open(dir, m, xy...)
	if err == nil {
		t.Cleanup(func() { s.Close() })
	}
	return s, err
}

func TestRefusals(t *testing.T) {
	whole := sealed("write-ahead-log x y") + sealed("[x:0/1]") + sealed("commit")
	s := frame.Must(opened(t, Log, whole))
	_, damaged := opened(t, Log, strings.Replace(whole, "0/1", "0/7", 1))
	_, foreign := opened(t, Log, "my diary")
	for want, err := range map[string]error{"line 2 has a wrong checksum": damaged, "line 1": foreign, "unknown item": s.Set("z", 1),
		"no transaction": s.Set("x", 1), "begin one first": s.Commit()} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

// A single record commits nothing, whatever it says.
func FuzzRecords(f *testing.F) {
	f.Add("index 0 1")
	f.Add("block 7")
	f.Add("prepare T1 index 0 0")
	f.Fuzz(func(t *testing.T, record string) {
		if s, err := opened(t, Workspace, sealed("private-workspace x y")+sealed(record)); err == nil && s.String() != "x=0 y=0" {
			t.Error(s)
		}
		_, _ = opened(t, Log, sealed("write-ahead-log x y")+sealed(record)) // it may refuse, and must not panic
	})
}
