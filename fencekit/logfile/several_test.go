package logfile

import (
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
