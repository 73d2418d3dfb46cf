package logfile_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/fencekit/leaders"
	"fence/fencekit/logfile"
)

func TestSentencesWithSomeFieldsGetAStarterAndNoMap(t *testing.T) {
	const text = "2026-03-02T10:00:00.000Z [WARN] peers: no reply: peer=b waited=2.5s\n" +
		"2026-03-02T10:00:00.001Z [WARN] peers: too few are left\n" +
		"2026-03-02T10:00:00.003Z [INFO] server: our leadership was revoked\n"
	var names []string
	for _, name := range []string{"a.log", "b.log"} {
		names = append(names, filepath.Join(t.TempDir(), name))
		if err := os.WriteFile(names[len(names)-1], []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := logfile.ReadAll(names...)
		unknown, is := errors.AsType[*logfile.UnknownText](err)
		if !is || !strings.Contains(unknown.Starter, "revoked") || strings.Contains(err.Error(), "--map") {
			t.Errorf("%d files: %v", len(names), err)
		}
	}
}

func TestAStarterCoversTheEndsOfLongLogs(t *testing.T) {
	const last = "2026-03-02T11:00:00.000Z WARN the lease slipped away\n"
	text := "2026-03-02T10:00:00.000Z INFO became leader\n" +
		strings.Repeat("2026-03-02T10:30:00.000Z INFO sold a ticket"+strings.Repeat(".", 1000)+"\n", 2500) + last
	dir := t.TempDir()
	for name, text := range map[string]string{"a.log": text, "b.log": "2026-03-02T10:00:00.000Z INFO started\n"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	a, b := filepath.Join(dir, "a.log"), filepath.Join(dir, "b.log")
	for _, names := range [][]string{{a}, {a, b}, {"-"}, {"-", b}} {
		_, err := logfile.Options{Stdin: strings.NewReader(text)}.ReadAll(names...)
		unknown, is := errors.AsType[*logfile.UnknownText](err)
		if !is {
			t.Fatalf("%v: %v", names, err)
		}
		p, err := leaders.ReadPatterns(strings.NewReader(unknown.Starter))
		if err != nil {
			t.Fatal(err)
		}
		r := leaders.Reader{Patterns: []*leaders.Patterns{p}}
		if got := r.Shows(last); got != "undecided" {
			t.Errorf("%v: the last line is under %q in\n%s", names, got, unknown.Starter)
		}
	}
}
