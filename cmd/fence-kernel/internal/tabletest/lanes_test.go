package tabletest

import (
	"bytes"
	"os"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/locks"
	"fence/fencekit/study"
)

func TestALaterCellDrawsTheCountedRunOfAChangedRecording(t *testing.T) {
	t.Chdir(t.TempDir())
	check(os.WriteFile("gc.csv", []byte("# recorded: 8s\nstart_s,pause_s\n0,20\n23,21\n"), 0o666))
	table := study.SweepFamily(&locks.Family, "algorithm=plain", "pause=file(gc.csv)", "runs=2")
	counted := frame.Must(table.Lanes(1).Bytes("svg"))

	check(os.WriteFile("gc.csv", []byte("# recorded: 24h\npause_ms\n1\n"), 0o666))
	if !bytes.Equal(frame.Must(inLaterCell(table).Lanes(1).Bytes("svg")), counted) {
		t.Error("the lanes have changed with the file")
	}
}
