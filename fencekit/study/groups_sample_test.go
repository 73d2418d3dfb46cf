package study

import (
	"testing"
)

func TestTheRowsOfAGroupAreItsSample(t *testing.T) {
	const text = "time,site,wait_ms\n12:00:01,a,10\n12:00:02,a,11\n12:00:03,a,12\n" +
		"12:00:03,b,20\n12:00:04,b,21\n12:00:05,b,22\n"
	means := readText(t, text).GroupBy("site").Mean("wait")
	if shown := means.String(); !means.f.Has("wait_ms_low") || means.Floats("wait_ms_count")[0] != 3 {
		t.Errorf("without parameters:\n%s", shown)
	}
	means = readText(t, text, "site").GroupBy().Mean("wait")
	if shown := means.String(); means.f.Has("wait_ms_low") {
		t.Errorf("with a parameter:\n%s", shown)
	}
}
