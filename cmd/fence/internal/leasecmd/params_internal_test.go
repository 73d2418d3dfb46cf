package leasecmd

import (
	"io"
	"os"
	"strings"
	"testing"

	"fence/fencekit"
	"fence/fencekit/lease"
)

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

// FuzzParams reads any text as a parameter file. What is accepted must come back the same from what is then written.
func FuzzParams(f *testing.F) {
	for _, text := range []string{
		"lease: 3s\n", "sources: [pauses, delay]\n", `{"lease": "3s", "failover-loses": [1, 2]}`, "think: 'uniform(1s,2s)'\nrmw: true\n", "- 1\n", "a: &a b\nc: *a\n",
		"lease: 3s\nlease: 4s\n", "---\n", "# nothing\n", "lease:\n", "{", "clients: 0x10\n", "pause-p: .inf\n",
	} {
		f.Add(text)
	}
	published := lease.Default()
	var whole strings.Builder
	if err := writeParams(&whole, &fencekit.Experiment{Params: published}, nil); err != nil {
		f.Fatal(err)
	}
	f.Add(whole.String())
	f.Fuzz(func(t *testing.T, text string) {
		p := lease.Default()
		if paramsOf(text, &p) != nil {
			return
		}
		var first, second strings.Builder
		if err := writeParams(&first, &fencekit.Experiment{Params: p}, nil); err != nil {
			t.Fatal(err)
		}
		q := lease.Default()
		if err := paramsOf(first.String(), &q); err != nil {
			t.Fatalf("%q was read, and what was then written is not: %v\n%s", text, err, first.String())
		}
		if err := writeParams(&second, &fencekit.Experiment{Params: q}, nil); err != nil {
			t.Fatal(err)
		}
		if first.String() != second.String() {
			t.Errorf("%q: got\n%s\nwant\n%s", text, second.String(), first.String())
		}
		var js strings.Builder
		if err := writeParamsJSON(&js, &fencekit.Experiment{Params: p}, nil); err != nil {
			t.Fatal(err)
		}
		r := lease.Default()
		if err := paramsOf(js.String(), &r); err != nil {
			t.Fatalf("%q was read, and what was then written as JSON is not: %v\n%s", text, err, js.String())
		}
		second.Reset()
		if err := writeParams(&second, &fencekit.Experiment{Params: r}, nil); err != nil {
			t.Fatal(err)
		}
		if first.String() != second.String() {
			t.Errorf("%q as JSON: got\n%s\nwant\n%s", text, second.String(), first.String())
		}
	})
}
