package tempfiles

import (
	"strings"
	"testing"
)

func TestParseReadsWhatAnnounceWrites(t *testing.T) {
	var pipe strings.Builder
	Supervisor = &pipe
	defer func() { Supervisor = nil }()
	const path = "a folder/two\nlines.part"
	Announce(path)
	if got, ok := Parse(pipe.String()); got != path || !ok || strings.Count(pipe.String(), "\n") != 1 {
		t.Errorf("%q: got %q, %v; want %q on one line", pipe.String(), got, ok, path)
	}
	if got, ok := Parse("fatal error: out of memory\n"); ok {
		t.Errorf("took a message of the runtime for the path %q", got)
	}
}
