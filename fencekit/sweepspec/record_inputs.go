package sweepspec

import (
	"encoding/hex"

	"fence/internal/input/filename"
	"fence/internal/input/infile"
	"fence/internal/input/jsonobject"
	"fence/internal/sliceutil"
)

// An Input is a file that a result was computed from.
type Input struct {
	Name   string `json:"name"`
	SHA256 string `json:"sha256,omitempty"` // empty if the contents are unknown, as those of a pipe are
}

// NewInput returns the input with the given digest, which is zero if it is unknown.
func NewInput(path string, digest infile.Digest) Input {
	in := Input{Name: filename.Recorded(path)}
	if digest != (infile.Digest{}) {
		in.SHA256 = hex.EncodeToString(digest[:])
	}
	return in
}

// ListInputs returns the files that a command has read since its guard was made.
func ListInputs(g *infile.Guard) (inputs []Input) {
	for name, digest := range g.Digests() {
		inputs = append(inputs, NewInput(name, digest))
	}
	return sliceutil.Distinct(inputs)
}

// AddInputs adds the member "inputs" to a JSON object, which may be "", unless there are no inputs.
func AddInputs(object string, inputs []Input) string {
	if inputs == nil {
		return object
	}
	var members []jsonobject.Member
	if jsonobject.Valid(object) {
		members = decodeMembers(object)
	}
	return jsonobject.Join(append(members, Record{Inputs: inputs}.Members()...))
}
