package leaders

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
)

// The logs in testdata/released were written by Fence 0.4.0, or by the version in their name, and are never written
// anew. A key of the header that is no longer decoded would be missing when the header is encoded again.
func TestReleasedLogsOpenWhole(t *testing.T) {
	for _, file := range frame.Must(os.ReadDir("testdata/released")) {
		text := frame.Must(os.ReadFile("testdata/released/" + file.Name()))
		log := frame.Must(trace.Read(strings.NewReader(string(text))))
		if got := frame.Must(json.Marshal(extra{aboutOf(log)})); string(got) != string(log.Header.Extra) {
			t.Errorf("%s: got the header\n%s\nwant\n%s", file.Name(), got, log.Header.Extra)
		}
		if _, err := Tell(log); err != nil {
			t.Errorf("%s: %v", file.Name(), err)
		}
	}
}

// A field or a role that has been renamed would still be read, but would lose its meaning.
func TestReleasedLogsKeepRemediesAndWithdrawals(t *testing.T) {
	changesIn := func(name string) []*Change {
		text := frame.Must(os.ReadFile("testdata/released/" + name))
		log := frame.Must(trace.Read(strings.NewReader(string(text))))
		return frame.Must(Tell(log)).Changes
	}
	got := changesIn("remedy-0.6.0.log")
	if len(got) != 1 || !strings.Contains(strings.Join(got[0].Remedy, " "), "REST API of pg-b") {
		t.Errorf("got %+v, want one change with the log's remedy", got)
	}
	if got := changesIn("withdraws-0.6.0.log"); len(got) != 1 {
		t.Errorf("got %+v, want one change for the withdrawal", got)
	}
}
