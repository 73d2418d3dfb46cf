package leaders

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
)

// The logs in testdata/released were written by Fence 0.4.0, and are never written anew. A key of the header that is
// no longer decoded would be missing when the header is encoded again.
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
