package leasereport

import (
	"os"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/internal/outfile"
)

func TestAnEditedDescriptionSurvivesAnotherReport(t *testing.T) {
	t.Chdir(t.TempDir())
	save := func(picture string) (text string, remarks int) {
		folder := frame.Must(outfile.CreateFolder("out"))
		names := []string{"figures/a.png", "figures/a.txt"}
		said := frame.Must(writeFiles(folder, names, [][]byte{[]byte(picture), []byte(picture + "\n")}))
		if err := folder.Commit(); err != nil {
			t.Fatal(err)
		}
		return string(frame.Must(os.ReadFile("out/figures/a.txt"))), len(said)
	}
	save("one")
	text, _ := save("two")
	edited := text + "Mine.\n"
	if err := os.WriteFile("out/figures/a.txt", []byte(edited), 0o600); err != nil {
		t.Fatal(err)
	}
	if text, remarks := save("two"); text != edited || remarks != 0 {
		t.Errorf("with the same picture: got %q and %d remarks", text, remarks)
	}
	text, remarks := save("three")
	kept, _ := os.ReadFile("out/figures/a.old.txt")
	if !strings.HasPrefix(text, "three") || string(kept) != edited || remarks != 1 {
		t.Errorf("with another picture: got %q, %q and %d remarks", text, kept, remarks)
	}
}
