package views

import (
	"encoding/json"
	"strconv"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/protocol"
	"fence/fencekit/sweepspec"
	"fence/fencekit/trace"
	"fence/internal/input/filename"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
	"fence/plots"
)

// MetaSuffix is added to the name of a file to name the file that holds its [Origin].
const MetaSuffix = ".meta.json"

// Origin records how a file was made and what its columns are, for formats that cannot store this. With it,
// frame.ReadFile returns the frame that was written.
type Origin struct {
	Program string  `json:"program"`
	Command string  `json:"command"`
	Seed    *uint64 `json:"seed,omitempty"` // nil where nothing is drawn
	sweepspec.Record
	// Scenario is what was run, for a scenario.
	Scenario json.RawMessage `json:"scenario,omitempty"`
	Expected []Outcome       `json:"expected,omitempty"` // what became of what it expects
	Caveats  []string        `json:"caveats,omitzero"`
	Frame    *frame.Schema   `json:"frame,omitempty"`
}

// Outcome is the verdict on an expectation.
type Outcome struct {
	Line     int    `json:"line,omitempty"`
	Expected string `json:"expected"`
	Outcome  string `json:"outcome"`
	Why      string `json:"why"`
}

// OriginOf returns the origin of an experiment's rows. They may be empty if the experiment varies nothing.
func OriginOf(e *fencekit.Experiment, rows frame.Frame) Origin {
	return Origin{Seed: &e.Seed, Record: sweepspec.RecordExperiment(e, rows)}
}

// OriginOfCosts returns the origin of the rows of [protocol.Family.Costs].
func OriginOfCosts(f *protocol.Family, o protocol.CostOptions, rows frame.Frame) Origin {
	return Origin{Seed: new(sweepspec.FamilySeed(o)), Record: sweepspec.RecordCosts(f, o, rows)}
}

// PostureNames returns the names of some postures.
func PostureNames(all []lease.Posture) []string {
	return sliceutil.Map(all, func(p lease.Posture) string { return p.Name })
}

// WithCommand returns the origin with this program, the command that it was given, and the files that it has read.
func (from Origin) WithCommand(command string, inputs []sweepspec.Input) Origin {
	from.Program, from.Command, from.Inputs = trace.Program, command, inputs
	return from
}

// File returns the content of the .meta.json file for a file of rows.
func (from Origin) File(rows frame.Schema) ([]byte, error) {
	from.Frame = &rows
	if from.Caveats == nil {
		from.Caveats = []string{} // scripts may rely on the key
	}
	b, err := jsonio.MarshalIndent(from, "", "  ")
	return []byte(filename.RecordedIn(string(b)) + "\n"), err
}

// Picture returns the origin as a picture carries it.
func (from Origin) Picture() (plots.Origin, error) {
	params, err := jsonio.Marshal(from.Record)
	p := plots.Origin{Program: from.Program, Command: from.Command, Params: filename.RecordedIn(string(params))}
	if from.Seed != nil {
		p.Seed = strconv.FormatUint(*from.Seed, 10)
	}
	return p, err
}
