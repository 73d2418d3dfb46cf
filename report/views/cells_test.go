package views_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"regexp"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/study"
	"fence/internal/notebook/sweepcache"
	"fence/report/document"
	"fence/report/views"
)

// These tests keep the files of notebook cells in step with those of commands.

func sweepInACell(t *testing.T) study.Table {
	t.Setenv(sweepcache.Env, "off")
	return study.Sweep("lease=3s,5s", "margin=0s..2s/1s", "trials=20", "seed=77")
}

func TestCellsRecordTheOriginAsCommandsDo(t *testing.T) {
	t.Chdir(t.TempDir())
	table := sweepInACell(t).Select("abort_pct")
	table.Save("t.csv")
	meta := frame.Must(os.ReadFile("t.csv.meta.json"))
	meta = regexp.MustCompile(`  "(summary|horizon_note)": .*\n`).ReplaceAll(meta, nil) // only a study has these
	var o views.Origin
	if err := json.Unmarshal(meta, &o); err != nil || !strings.Contains(o.Command, `"seed=77"`) || *o.Seed != 76_000_000_001 {
		t.Fatalf("got %+v, %v", o, err)
	}
	if want := frame.Must(o.File(table.Frame().Schema())); !bytes.Equal(meta, want) {
		t.Errorf("got\n%s\nwant\n%s", meta, want)
	}
	if got, want := table.Plot("margin", "abort_pct").Figure().Origin, frame.Must(o.Picture()); got != want {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestCellsPrintTheNumbersOfFenceGrid(t *testing.T) {
	table := sweepInACell(t)
	var command bytes.Buffer
	grid := views.Grid(table.Frame(), []string{"lease_ms", "margin_ms"})
	if err := document.Of(grid).Write(&command, "tex", document.Screen{}); err != nil {
		t.Fatal(err)
	}
	cell := string(frame.Must(table.Select("abort_pct").Bytes("tex")))
	// The command's table has more columns, so it puts each interval below its estimate.
	stacked := regexp.MustCompile(`\\begin\{tabular\}\[t\]\{@\{\}r@\{\}\}(.*?) \\\\ (.*?)\\end\{tabular\}`)
	unstacked := stacked.ReplaceAllString(command.String(), "$1 $2")
	rows := regexp.MustCompile(`(?m)^\d.*? & .*? & .*? & .*? & `).FindAllString(unstacked, -1)
	if len(rows) != table.Frame().Rows() {
		t.Fatalf("found %d rows in\n%s", len(rows), &command)
	}
	// The two round differently, and a study writes a share without events as a limit.
	for i, row := range regexp.MustCompile(`(?m)^\d.* s & .*`).FindAllString(cell, -1)[:len(rows)] {
		var got, want float64
		fmt.Sscan(strings.Split(row, " & ")[3], &got)
		fmt.Sscan(strings.Split(rows[i], " & ")[3], &want)
		if math.Abs(got-want) > 0.1 {
			t.Errorf("the cell has %q, and the command %q", row, rows[i])
		}
	}
}
