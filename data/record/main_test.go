package main

import (
	"context"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
)

func TestRunWritesTheFileAndLeavesNothingBeside(t *testing.T) {
	stopped, cancel := context.WithCancel(t.Context())
	cancel()
	for want, ctx := range map[int]context.Context{exitOK: t.Context(), exitInterrupted: stopped} {
		dir := t.TempDir()
		if got, err := run(ctx, []string{"-for", "2ms", "-o", filepath.Join(dir, "p.csv")}, io.Discard); got != want {
			t.Errorf("got %d, %v, want %d", got, err, want)
		}
		onlyFile(t, dir, "p.csv")
	}
}

func TestAnExperimentReadsTheFile(t *testing.T) {
	name := filepath.Join(t.TempDir(), "p.csv")
	if _, err := run(t.Context(), []string{"-for", "20ms", "-threshold", "1ns", "-o", name}, io.Discard); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	_, rows, _ := strings.Cut(string(text), "pause_ms,start_ms\n")
	r, err := dist.ReadRecording(strings.NewReader(string(text)), "p.csv", "")
	if err != nil || len(r.Durations) != strings.Count(rows, "\n") || r.Recorded == 0 {
		t.Errorf("got %v, %v from\n%s", r, err, text)
	}
}

func TestRunRefusesBadInput(t *testing.T) {
	t.Chdir(t.TempDir())
	for arg, want := range map[string]string{
		"-for=0s": "duration = 0s", "-for=soon": `"soon"`, "-interval=3m": "the interval, 3m", "-interval=0s": "interval = 0s",
		"-threshold=-1ms": "threshold = -1ms", "-o=": "empty", "-o=none/p.csv": "none", "extra": "unexpected argument",
		"-load=a\n# recorded: 9h": "one line",
	} {
		if got, err := run(t.Context(), []string{arg}, io.Discard); got != exitBadInput || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %d, %v, want %q", arg, got, err, want)
		}
	}
	onlyFile(t, ".")
}

// TestStoredRecordingIsWhatItsReadmeSays reads data/pauses.csv the way an experiment does, without naming a column.
func TestStoredRecordingIsWhatItsReadmeSays(t *testing.T) {
	f, err := os.Open("../pauses.csv")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	r, err := dist.ReadRecording(f, "pauses.csv", "")
	if err != nil {
		t.Fatal(err)
	}
	readme, err := os.ReadFile("../README.md")
	if err != nil {
		t.Fatal(err)
	}
	if said := fmt.Sprintf("%d of them", len(r.Durations)); !strings.Contains(string(readme), said) {
		t.Errorf("README.md: got no %q, want the number of rows stated", said)
	}
	if got := slices.Min(r.Durations); got < 4*time.Millisecond {
		t.Errorf("shortest pause: got %v, want the threshold, 4ms, or more", got)
	}
	var paused time.Duration
	for _, d := range r.Durations {
		paused += d
	}
	if got, want := r.Recorded+paused, 2*time.Minute; got < want || got > want+time.Second {
		t.Errorf("running and paused time: got %v, want %v", got, want)
	}
	if got, want := r.Rate(), float64(len(r.Durations))/r.Recorded.Seconds(); math.Abs(got-want) > 1e-9*want {
		t.Errorf("rate: got %v pauses a running second, want %v", got, want)
	}
}

// onlyFile checks that a folder holds the named files and nothing else.
func onlyFile(t *testing.T, dir string, want ...string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, e := range entries {
		got = append(got, e.Name())
	}
	if strings.Join(got, " ") != strings.Join(want, " ") {
		t.Errorf("files in the folder: got %v, want %v", got, want)
	}
}
