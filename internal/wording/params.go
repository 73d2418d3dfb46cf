package wording

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"go.yaml.in/yaml/v3"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/internal/lists"
	"fence/internal/yamlfile"
)

// Beside opens files as a parameter file names them: from its own folder.
func Beside(name string, open fencekit.Opener) fencekit.Opener {
	return func(file string) (io.ReadCloser, error) {
		if name != "-" && !filepath.IsAbs(file) {
			file = filepath.Join(filepath.Dir(name), file)
		}
		return open(file)
	}
}

// ReadParams reads a parameter file, in YAML or JSON (which YAML includes), over p, and notes in set what it names.
func ReadParams(name string, r io.Reader, p *lease.Params, set map[string]bool, open fencekit.Opener) error {
	const limit = 1 << 20 // all parameters with their comments take 2 kB
	top, err := yamlfile.Read(r, limit, "parameters, each as name: value")
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	if top.Kind != yaml.MappingNode {
		return fmt.Errorf("%s: line %d: must hold parameters, each as name: value", name, top.Line)
	}
	var errs []error
	for i := 0; i+1 < len(top.Content); i += 2 {
		key, value := top.Content[i], top.Content[i+1]
		if err := setParam(p, key, value, set, open); err != nil {
			errs = append(errs, fmt.Errorf("%s: line %d: %w", name, key.Line, err))
		}
	}
	return errors.Join(errs...)
}

func setParam(p *lease.Params, key, value *yaml.Node, set map[string]bool, open fencekit.Opener) error {
	a, err := fencekit.LookupParameter(key.Value)
	if err != nil {
		return err
	}
	if set[a.Name] {
		return fmt.Errorf("%s is given twice", a.Name)
	}
	set[a.Name] = true
	switch value.Kind {
	case yaml.ScalarNode:
		return a.SetWith(p, value.Value, open)
	case yaml.SequenceNode:
		words := lists.Map(value.Content, func(item *yaml.Node) string { return item.Value })
		return a.SetWith(p, strings.Join(words, ","), open)
	}
	return fmt.Errorf("%s must be a value or a list", a.Name)
}

// Rated says whether a recording of pauses brings its rate along. It does not where a given parameter says how often
// pauses come, or the parameter file does; but what a file says together with another pause belongs to that pause, and
// goes with it.
func Rated(given func(name string) bool, filed map[string]bool) bool {
	inFile := filed["pause-p"] || filed["pause-rate"]
	return !given("pause-p") && !given("pause-rate") && (!inFile || given("pause") && filed["pause"])
}
