package logfile

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFilesNameTheirHosts(t *testing.T) {
	for files, want := range map[string]string{
		"pod-a.log pod-b.log.gz":                                "pod-a pod-b",
		"x/a.log x/a.log.1 x/a.log.2.gz x/a.log-20260302":       "a a a a",
		"a.log a.previous.log db-1.txt 10.0.0.1.log":            "a a db-1 10.0.0.1",
		"10.0.0.1 10.0.0.2 10.0.0.2.1 db-10.0.0.3.gz a.log.old": "10.0.0.1 10.0.0.2 10.0.0.2 db-10.0.0.3 a",
		"x/a/logs.txt x/b/logs.txt":                             "a b",
		"pods/a/app/0.log pods/a/app/1.log pods/b/app/0.log":    "a a b",
		"old/a.log new/b.log":                                   "a b",
		"/dev/fd/62 /dev/fd/63":                                 "host-1 host-2",
	} {
		if got := strings.Join(hostsOf(strings.Fields(files)), " "); got != want {
			t.Errorf("%s: got %s, want %s", files, got, want)
		}
	}
}

func TestMappedAuditSaysThatItDoesNotUsePauses(t *testing.T) {
	const remark = "gc.log are not used with --map"
	for _, test := range []struct {
		name, other string
		want        bool
	}{
		{"unified GC log", "[2026-11-03T02:14:29.400+0000][info][gc] GC(41) Pause Full (G1 Compaction Pause) " +
			"4090M->2100M(4096M) 22950.113ms\n", true},
		{"GC log of Java 8", "2026-11-03T02:14:06.450+0000: 66.4: [Full GC (Ergonomics) 4090M->2100M(4096M), " +
			"22.9501130 secs]\n", true},
		{"another worker", "time=2026-11-03T02:14:20Z node=b msg=grant\n", false},
	} {
		dir := t.TempDir()
		for name, text := range map[string]string{"a.log": "time=2026-11-03T02:14:00Z node=a msg=grant\n",
			"gc.log": test.other} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
				t.Fatal(err)
			}
		}
		l, err := Options{Map: []string{"actor=node", "event=msg"}}.ReadAll(dir)
		said := fmt.Sprint(err)
		if err == nil {
			said = strings.Join(l.Header.Remarks, "\n")
		}
		if strings.Contains(said, remark) != test.want {
			t.Errorf("%s: got %q; want a remark on its pauses: %v", test.name, said, test.want)
		}
	}
}
