package fencekit_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
)

func TestReadParamsTakesARecordingFromItsFolderWithItsRate(t *testing.T) {
	folder := t.TempDir()
	for name, text := range map[string]string{
		"pauses.csv": "# recorded: 100s\npause_ms\n12\n40\n",
		"rated.yaml": "lease: 7s\npause: file(pauses.csv)\n", "own.yaml": "lease: 7s\npause-p: 0.5\npause: file(pauses.csv)\n",
	} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for name, rated := range map[string]bool{"rated.yaml": true, "own.yaml": false} {
		p := lease.Default()
		named, err := fencekit.ReadParams(&p, filepath.Join(folder, name), nil)
		if err != nil || !named["lease"] || p.Lease != 7*time.Second || (p.PauseRate > 0) != rated {
			t.Errorf("%s: got %v, %v, a lease of %v and a rate of %v", name, named, err, p.Lease, p.PauseRate)
		}
	}
}
