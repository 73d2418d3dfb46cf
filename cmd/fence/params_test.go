package main

import (
	"io"
	"os"
	"strings"
	"testing"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/recordings"
	"fence/internal/experiment/sweepspec"
)

// FuzzParams reads any text as a parameter file. What is accepted must come back the same from what is then written.
// paramsOf reads a text as a parameter file beside which there is no other.
func paramsOf(text string, p *lease.Params) error {
	_, err := fencekit.ReadParams(p, "p.yaml", func(name string) (io.ReadCloser, error) {
		if name != "p.yaml" {
			return nil, os.ErrNotExist
		}
		return io.NopCloser(strings.NewReader(text)), nil
	})
	return err
}

func FuzzParams(f *testing.F) {
	for _, text := range []string{
		"lease: 3s\n", "sources: [pauses, delay]\n", `{"lease": "3s", "failover-loses": [1, 2]}`, "think: 'uniform(1s,2s)'\nrmw: true\n", "- 1\n", "a: &a b\nc: *a\n",
		"lease: 3s\nlease: 4s\n", "---\n", "# nothing\n", "lease:\n", "{", "clients: 0x10\n", "pause-p: .inf\n",
	} {
		f.Add(text)
	}
	published := lease.Default()
	var whole strings.Builder
	if err := writeParams(&whole, &published, nil); err != nil {
		f.Fatal(err)
	}
	f.Add(whole.String())
	f.Fuzz(func(t *testing.T, text string) {
		p := lease.Default()
		if paramsOf(text, &p) != nil {
			return
		}
		var first, second strings.Builder
		if err := writeParams(&first, &p, nil); err != nil {
			t.Fatal(err)
		}
		q := lease.Default()
		if err := paramsOf(first.String(), &q); err != nil {
			t.Fatalf("%q was read, and what was then written is not: %v\n%s", text, err, first.String())
		}
		if err := writeParams(&second, &q, nil); err != nil {
			t.Fatal(err)
		}
		if first.String() != second.String() {
			t.Errorf("%q: got\n%s\nwant\n%s", text, second.String(), first.String())
		}
		var js strings.Builder
		if err := writeParamsJSON(&js, &p, nil); err != nil {
			t.Fatal(err)
		}
		r := lease.Default()
		if err := paramsOf(js.String(), &r); err != nil {
			t.Fatalf("%q was read, and what was then written as JSON is not: %v\n%s", text, err, js.String())
		}
		second.Reset()
		if err := writeParams(&second, &r, nil); err != nil {
			t.Fatal(err)
		}
		if first.String() != second.String() {
			t.Errorf("%q as JSON: got\n%s\nwant\n%s", text, second.String(), first.String())
		}
	})
}

// The words of a study mean what the flags do: also for how often recorded pauses come.
func TestWordsAreFlags(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "p.csv", "# recorded: 60s\npause_ms\n4000\n900\n")
	write(t, "rate.yaml", "pause-rate: 0.5\nlease: 2s\n")
	write(t, "pause.yaml", "pause: file(p.csv)\n")
	write(t, "both.yaml", "pause: 2s\npause-rate: 0.5\n")
	for _, text := range []string{
		"pause=file(p.csv)", "pause=file(p.csv) pause-p=0.9", "pause-rate=0.3 pause=file(p.csv)", "pause=file(p.csv),2s", "params=pause.yaml",
		"params=pause.yaml pause=file(p.csv),2s", "params=pause.yaml pause-p=0.1,0.2", "pause=file(p.csv) params=rate.yaml",
		"params=both.yaml pause=file(p.csv)", "lease=4s params=rate.yaml", "sources=pauses+delay postures=all seed=9",
	} {
		words, args := strings.Fields(text+" margin=0s,1s trials=3"), []string{"grid", "-f", "csv"}
		for _, word := range words {
			if strings.Contains(word, ",") {
				word = "vary=" + word
			}
			args = append(args, "--"+word)
		}
		g := frame.Must(sweepspec.ReadGrid(words, recordings.Open))
		got := frame.Must(frame.Must(fencekit.Grid(t.Context(), g.Experiment, g.Axes...)).Bytes("csv"))
		if want := fence(args...).out; string(got) != want {
			t.Errorf("%s: got\n%s\nwant\n%s", text, got, want)
		}
	}
}
