package main

import (
	"bytes"
	"context"
	"io"
	"maps"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

//testenv:race
func TestAnInterruptedRunSaysWhatItHadFinished(t *testing.T) {
	t.Chdir(t.TempDir())
	covers := regexp.MustCompile(`^fence: interrupted after ([0-9,]+) of [0-9,]+ trials; (the results ` +
		`below cover only the completed work|the rows cover only the completed trials)(; not started: [^\n]+)?\n$`)
	rows := map[string]string{ // the sweeps of several parts, and the parts that an early interrupt leaves out
		"sources --trials 100000000":                 "sources pauses, sources steps, sources delay and 2 more",
		"failover --trials 100000000":                "failover lossy, failover consensus",
		"grid --vary lease=2s,3s --trials 100000000": "lease 3s",
	}
	for _, args := range []string{
		"compare --trials 1000000000", "sources --trials 100000000", "margin --trials 100000000",
		"failover --trials 100000000", "control --trials 100000000", "grid --vary lease=2s,3s --trials 100000000",
		"trials --trials 100000000 -f csv", "trials --top refused --trials 100000000",
	} {
		r := Interrupt(t, strings.Fields(args)...)
		if want := rows[args]; want != "" && !(strings.HasSuffix(r.Errors, "; not started: "+want+"\n") &&
			strings.Contains(strings.ReplaceAll(r.Out, "\n", " "), "not started: "+want+". ")) {
			t.Errorf("%s: got %q and\n%s\nwant both to name what was not begun: %s", args, r.Errors, r.Out, want)
		}
		m := covers.FindStringSubmatch(r.Errors)
		if m == nil {
			t.Errorf("%s: got %q, want how far it came", args, r.Errors)
			continue
		}
		if r.Out == "" {
			t.Errorf("%s: printed nothing of what it had finished", args)
		}
		if args == "compare --trials 1000000000" && !strings.Contains(strings.ReplaceAll(r.Out, "\n", " "),
			"interrupted after "+m[1]+" of 1,000,000,000 trials") {
			t.Errorf("%s: the caption does not say that it covers %s trials:\n%s", args, m[1], r.Out)
		}
	}
}

//testenv:race
func TestAnInterruptedRunWritesNoFile(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "x.csv", "old")
	before := Files(t)
	for _, args := range []string{
		"compare --trials 1000000000 -o x.csv", "trials --trials 100000000 -o x.csv",
		"trials --trials 100000000 --top refused -o x.csv", "control --trials 100000000 -o x.csv",
		"claims --recompute -o x.csv", "compare --trials 1000000000 -o x.png", "trials --trials 1000000 --horizon 30m -o x.svg",
	} {
		r := Interrupt(t, strings.Fields(args)...)
		if !strings.Contains(r.Errors, "nothing was written to x.") || r.Out != "" {
			t.Errorf("%s: got %q and %d bytes on standard output", args, r.Errors, len(r.Out))
		}
		if after := Files(t); !maps.Equal(before, after) {
			t.Errorf("%s: files were written: %v", args, FileNames(t))
		}
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	for _, args := range []string{"report -o out", "claims -o x.csv", "compare -o x.csv"} {
		r := FenceWith(ctx, "", strings.Fields(args)...)
		if r.Code != cli.ExitInterrupted || !strings.Contains(r.Errors, "nothing was written to ") {
			t.Errorf("%s: got %v", args, r)
		}
		if after := Files(t); !maps.Equal(before, after) {
			t.Errorf("%s: files were written: %v", args, FileNames(t))
		}
	}
	if r := FenceWith(ctx, "", "compare"); r.Code != cli.ExitInterrupted || r.Out != "" || !strings.Contains(r.Errors,
		"there is nothing to show") {
		t.Errorf("compare: got %v", r)
	}
}

// TestSignalsStopTheProcess sends real signals to a process: between trials, and within a trial that takes long.
//
//testenv:race
func TestSignalsStopTheProcess(t *testing.T) {
	testenv.Slow(t)
	// Under nohup, the process would inherit that it is ignored.
	_, stop := signal.NotifyContext(t.Context(), syscall.Signal(1))
	defer stop()
	for _, c := range []struct {
		args   string
		signal os.Signal
		says   string
	}{
		{"trials --trials 1000000000 -f csv", os.Interrupt, "the rows cover only the completed trials"},
		{"compare --trials 1000000000 -o x.csv", syscall.SIGTERM, "nothing was written to x.csv"},
		{"compare --trials 1000000000 -o x.csv", syscall.Signal(1), "nothing was written to x.csv"},
		{"compare --trials 1000000000 -o x.png", os.Interrupt, "nothing was written to x.png"},
		{"lanes --seed 7 --width 7in --height 9in --dpi 1200 -o x.png", os.Interrupt, "fence: interrupted; nothing was written"},
		{"compare --trials 2 --clients 100000 --horizon 20m --warm-up 0s -o x.csv", os.Interrupt, "nothing was written"},
	} {
		p := started(t, strings.Fields(c.args)...)
		p.busy(t)
		begun := time.Now()
		if err := p.cmd.Process.Signal(c.signal); err != nil {
			t.Fatal(err)
		}
		p.ended(t)
		CheckStopTime(t, c.args, time.Since(begun))
		if code := p.cmd.ProcessState.ExitCode(); code != cli.ExitInterrupted ||
			!strings.Contains(p.errors.String(), c.says) {
			t.Errorf("%s: got exit code %d and %q, want 130 and %q", c.args, code, p.errors.String(), c.says)
		}
		left, err := os.ReadDir(p.cmd.Dir)
		if err != nil || len(left) > 0 {
			t.Errorf("%s: left behind %v, %v", c.args, left, err)
		}
	}
}

// Output that somebody has begun to read is not nothing.
//
//testenv:race
func TestInterruptedWhilePrinting(t *testing.T) {
	testenv.Slow(t)
	log := filepath.Join(t.TempDir(), "long.log")
	if err := os.WriteFile(log, bytes.Repeat([]byte("0 | A | local\n"), 5000), 0o666); err != nil {
		t.Fatal(err)
	}
	p := started(t, "causality", log)
	if _, err := p.out.Read(make([]byte, 1)); err != nil {
		t.Fatal(err)
	}
	if err := p.cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	go func() {
		p.cmd.Wait() // its error is the exit code
		close(p.done)
	}()
	p.ended(t)
	const want = "fence: interrupted; the printed output is incomplete\n"
	if code := p.cmd.ProcessState.ExitCode(); code != cli.ExitInterrupted || p.errors.String() != want {
		t.Errorf("got %d and %q, want 130 and %q", code, p.errors.String(), want)
	}
}

// process is the program in a process of its own, in a folder of its own.
type process struct {
	cmd    *exec.Cmd
	out    io.ReadCloser
	errors bytes.Buffer // to be read when it has ended
	done   chan struct{}
}

func started(t *testing.T, args ...string) *process {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	testenv.DependOnModule()
	p := &process{cmd: exec.Command(self, args...), done: make(chan struct{})}
	p.cmd.Env, p.cmd.Dir, p.cmd.Stderr = append(os.Environ(), "FENCE_TEST_MAIN=1"), t.TempDir(), &p.errors
	if p.out, err = p.cmd.StdoutPipe(); err != nil {
		t.Fatal(err)
	}
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { p.cmd.Process.Kill() }) // one that has ended is not there to be killed, which is no error here
	return p
}

// busy waits until the process has begun its file, or written its first rows, and then a little.
func (p *process) busy(t *testing.T) {
	t.Helper()
	rows := make(chan struct{})
	go func() {
		p.out.Read(make([]byte, 1))
		close(rows)
		io.Copy(io.Discard, p.out)
		p.cmd.Wait() // its error is the exit code, which the test looks at
		close(p.done)
	}()
	toFile := slices.Contains(p.cmd.Args, "-o")
	for end := time.Now().Add(longestWait); ; time.Sleep(time.Millisecond) {
		if left, _ := os.ReadDir(p.cmd.Dir); toFile && len(left) > 0 {
			break
		}
		select {
		case <-p.done:
			t.Fatalf("%v: ended before it could be stopped: %s", p.cmd.Args[1:], p.errors.String())
		case <-rows:
			if !toFile {
				time.Sleep(100 * time.Millisecond)
				return
			}
		default:
		}
		if time.Now().After(end) {
			p.cmd.Process.Kill()
			<-p.done
			t.Fatalf("%v: nothing begun within %v: %s", p.cmd.Args[1:], longestWait, p.errors.String())
		}
	}
	time.Sleep(100 * time.Millisecond)
}

// longestWait is how long a test waits for what should come at once.
const longestWait = 30 * time.Second

func (p *process) ended(t *testing.T) {
	t.Helper()
	select {
	case <-p.done:
	case <-time.After(longestWait):
		p.cmd.Process.Kill()
		<-p.done
		t.Fatalf("%v: still running %v after the signal: %s", p.cmd.Args[1:], longestWait, p.errors.String())
	}
}

// TestAReportIsWrittenThoughNobodyReadsIt closes standard output after the first line, as head -1 does.
func TestAReportIsWrittenThoughNobodyReadsIt(t *testing.T) {
	testenv.Slow(t)
	p := started(t, "report", "-o", "out")
	if _, err := p.out.Read(make([]byte, 1)); err != nil {
		t.Fatal(err)
	}
	p.out.Close()
	go func() {
		p.cmd.Wait() // it may be killed by the pipe, which is no failure
		close(p.done)
	}()
	p.ended(t)
	for _, name := range []string{"report.md", "compare.csv", "claims.json", "report.meta.json"} {
		if _, err := os.Stat(filepath.Join(p.cmd.Dir, "out", name)); err != nil {
			t.Errorf("%v; it says %s", err, p.errors.String())
		}
	}
	left, err := os.ReadDir(p.cmd.Dir)
	if err != nil || len(left) != 1 {
		t.Errorf("left behind %v, %v", left, err)
	}
}
