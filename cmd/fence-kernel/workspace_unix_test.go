//go:build unix

package main

import (
	"bytes"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// A copy of this program, with another release written into it, stands in for the go command.
func TestOnlyALaterGoIsRefused(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	program, err := os.ReadFile(self)
	if err != nil {
		t.Fatal(err)
	}
	own := runtime.Version()
	earlier, later := strings.Replace(own, "go1.", "go0.", 1), strings.Replace(own, "go1.", "go9.", 1)
	for _, release := range []string{earlier, own, later} {
		path := filepath.Join(t.TempDir(), "go")
		if err := os.WriteFile(path, bytes.ReplaceAll(program, []byte(own), []byte(release)), 0o700); err != nil {
			t.Fatal(err)
		}
		err := checkGoVersion(path)
		if (err != nil) != (release == later) || err != nil && !strings.Contains(err.Error(), later) {
			t.Errorf("a kernel of %s with %s: got %v", own, release, err)
		}
	}
}
