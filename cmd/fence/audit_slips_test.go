package main

import (
	"strings"
	"testing"
)

func TestAuditRefusesAMisspeltEventInWords(t *testing.T) {
	r := fence("audit", "../../data/incident.csv", "--map", "time=ts,actor=worker,event=action", "--words", "acquired=grant,saved=aplied")
	if r.code != 2 || !strings.Contains(r.errors, "did you mean applied") {
		t.Errorf("got %+v", r)
	}
}
