package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAuditRefusesAMisspeltEventInWords(t *testing.T) {
	r := fence("audit", "../../data/incident.csv", "--map", "time=ts,actor=worker,event=action", "--words", "acquired=grant,saved=aplied")
	if r.code != 2 || !strings.Contains(r.errors, "did you mean applied") {
		t.Errorf("got %+v", r)
	}
}

func TestAuditDoesNotReplaceItsInput(t *testing.T) {
	picture := filepath.Join(t.TempDir(), "run.png")
	write(t, picture+".txt", "0 | svc | grant | lock=L to=A until=5\n")
	if r := fence("audit", picture+".txt", "-o", picture); r.code != 2 || !strings.Contains(r.errors, "caption would replace") {
		t.Errorf("by the caption: got %+v", r)
	}
	in, err := os.Open(picture + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	if a := (&app{stdin: in}); !a.reads(in.Name()) {
		t.Error("the file on standard input may be replaced")
	}
}
