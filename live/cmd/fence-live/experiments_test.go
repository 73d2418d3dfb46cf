package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/live/backend"
)

const staleWriteLog = "../../../fencekit/trace/testdata/stale-write.log"

func TestLinearPrintsAndSaves(t *testing.T) {
	var out, errs strings.Builder
	folder := filepath.Join(t.TempDir(), "new")
	code := run(t.Context(), new(backend.Ledger), []string{"linear", staleWriteLog, "-f", "json", "--save", folder}, &out, &errs)
	var rows []struct{ Model, Verdict string }
	if err := json.Unmarshal([]byte(out.String()), &rows); err != nil || code != exitFinding || len(rows) != 3 {
		t.Fatalf("exit %d, %v\n%s%s", code, err, &out, &errs)
	}
	for i, want := range []string{"Violated", "OK", "Violated"} {
		if _, err := os.Stat(filepath.Join(folder, rows[i].Model+".html")); err != nil || rows[i].Verdict != want {
			t.Errorf("%v, want %s; picture: %v", rows[i], want, err)
		}
	}
}

func TestExperimentsRefuseBadInput(t *testing.T) {
	for args, want := range map[string]string{
		"linear":              "needs one file",
		"linear missing.edn":  "missing.edn",
		"linear x --limit 0s": "must be above 0",
		"linear ../../../docs/reference/file-formats.md":              "choose one with --timeline",
		"linear ../../../docs/reference/file-formats.md --timeline 3": "not a lease log",
		"last-seat -f xml": "must be one of txt",
	} {
		var out, errs strings.Builder
		code := run(t.Context(), new(backend.Ledger), strings.Fields(args), &out, &errs)
		if code != exitBadInput || !strings.Contains(errs.String(), want) {
			t.Errorf("%s: exit %d, %q; want %q", args, code, &errs, want)
		}
	}
}

func TestLinearTakesWhatOthersSendAndNamesWhatTheyRead(t *testing.T) {
	file := filepath.Join(t.TempDir(), "history")
	const writes = "2\t:invoke\t:write\t5\n2\t:ok\t:write\t5\n4\t:invoke\t:read\tnil\n4\t:ok\t:read\t"
	for _, c := range []struct {
		text string
		code int
		want string
	}{
		{writes + "5\n", exitFine, "OK"},
		{writes + "nil\n", exitFinding, "Violated"},
		{"0 | svc | grant | lock=L to=A token=1 until=9\n", exitUntested, "Unknown"},
		{"0 | svc | grant | lock=L to=A token=1 until=9\n1 | A | begin | lock=L\n", exitFine, "Unknown"}, // no writes
		{"{:process 0 :type :invoke :f :add :value 1}", exitBadInput, "check other workloads with Elle"},
		{"r1(x) c1", exitBadInput, "`fence history FILE` instead"},
		{"nodes: [A]", exitBadInput, "`fence run FILE` instead"},
		{"time,actor,event,lock,token\n1,A,grant,L,1\n2,A,release,L,1\n", exitBadInput, "check it with fence audit"},
	} {
		if err := os.WriteFile(file, []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		if code := run(t.Context(), new(backend.Ledger), []string{"linear", file}, &out, &out); code != c.code || !strings.Contains(out.String(), c.want) {
			t.Errorf("%q: got exit code %d and\n%s\nwant %d and %q", c.text, code, &out, c.code, c.want)
		}
	}
}
