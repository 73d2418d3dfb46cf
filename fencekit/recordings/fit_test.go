package recordings

import (
	"io"
	"reflect"
	"strings"
	"testing"
)

func TestLoadersTakeAFit(t *testing.T) {
	open := func(string) (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader("# recorded: 1h\nwait_ms,pause_ms\n1,20\n2,30\n")), nil
	}
	want, err := Load("file(x.csv,pause_ms)", open, 0)
	if err != nil {
		t.Fatal(err)
	}
	got, err := Load("fit(x.csv,pause_ms)", open, 0)
	if err != nil || !reflect.DeepEqual(got.Recording, want.Recording) {
		t.Errorf("Load gives %v and %v, want %v", got.Recording, err, want.Recording)
	}
	got, _, err = LoadWithHeader("fit(x.csv,pause_ms)", open)
	if err != nil || !reflect.DeepEqual(got.Recording, want.Recording) {
		t.Errorf("LoadWithHeader gives %v and %v, want %v", got.Recording, err, want.Recording)
	}
	for text, isFitted := range map[string]bool{"file(x.csv,pause_ms)": false, "fit(x.csv,pause_ms)": true} {
		s, err := LoadPauses(text, open, 0)
		if err != nil || s.Fitted != isFitted || s.AsFit != "fit(x.csv,pause_ms)" || len(s.Stops) != 2 {
			t.Errorf("%s: got %+v and %v", text, s, err)
		}
	}
}
