package logfile_test

import (
	"strings"
	"testing"

	"fence/fencekit/logfile"
)

func TestReportsOfDatabasesAreNamed(t *testing.T) {
	const waits = "Process 7 waits for ShareLock on transaction 90; blocked by process 8."
	for _, c := range [][3]string{
		{"psql", "ERROR:  deadlock detected\nDETAIL:  " + waits + "\n", "PostgreSQL"},
		{"csvlog", `2026-03-02 10:00:01.500 UTC,"u","db",7,,ERROR,40P01,"deadlock detected","` +
			waits + "\nx\",,\n", "PostgreSQL"},
		{"jsonlog", `{"timestamp":"2026-03-02 10:00:01.500 UTC","user":"u","pid":7,"error_severity":"ERROR",` +
			`"message":"deadlock detected","detail":"` + waits + `"}` + "\n", "PostgreSQL"},
		{"status", "LATEST DETECTED DEADLOCK\n---\n*** (1) TRANSACTION:\nTRANSACTION 5, ACTIVE 1 sec\n", "MySQL"},
		{"a.sql", "SELECT a || b || c FROM t;\n", "SQL for"},
	} {
		_, err := logfile.Options{}.Open(strings.NewReader(c[1]), c[0]).Logs()
		if err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%s: got %v, want %s", c[0], err, c[2])
		}
	}
	syslog := "db postgres[7]: " + waits + "\n12:00:00 db chronyd[1]: System clock wrong by 1.9 seconds\n"
	if f := (logfile.Options{}).Open(strings.NewReader(syslog), "syslog"); f.Kind != logfile.ClockLog {
		t.Errorf("a system log with a report and a step is of kind %d", f.Kind)
	}
	quoting := `time=1 actor=A event=note error="` + waits + `"` + "\n"
	if _, err := (logfile.Options{}).Open(strings.NewReader(quoting), "app.log").Logs(); err != nil {
		t.Errorf("a log that quotes a report gives %v", err)
	}
}
