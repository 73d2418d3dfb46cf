package lease

import (
	"bytes"
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"regexp"
	"slices"
	"sort"
	"strings"
	"time"

	"fence/fencekit/clock"
	"fence/internal/input/textfile"
	"fence/internal/usererr"
)

// scheduleFormat and scheduleVersion identify a stored schedule.
const (
	scheduleFormat  = "fence-schedule"
	scheduleVersion = 1
)

// rareSampling is the sampling that schedules and logs name if a Sampler drew them.
const rareSampling = "rare"

type scheduleJSON struct {
	Format    string         `json:"format"`
	Version   int            `json:"version"`
	Seed      uint64         `json:"seed"`
	Sampling  string         `json:"sampling,omitempty"`
	Params    *Params        `json:"params"`
	Clients   []clientJSON   `json:"clients"`
	Failovers []failoverJSON `json:"failovers,omitempty"`
}

type clientJSON struct {
	DriftPPM float64       `json:"drift_ppm,omitempty"`
	Attempts []attemptJSON `json:"attempts"`
	Steps    []stepJSON    `json:"steps,omitempty"`
}

type attemptJSON struct {
	Think  jsonDuration   `json:"think"`
	Work   jsonDuration   `json:"work"`
	Pauses []pauseJSON    `json:"pauses,omitempty"`
	Wires  []jsonDuration `json:"wires"`
}

type pauseJSON struct {
	At  jsonDuration `json:"at"`
	For jsonDuration `json:"for"`
}

type stepJSON struct {
	At jsonDuration `json:"at"`
	By jsonDuration `json:"by"`
}

type failoverJSON struct {
	At   jsonDuration `json:"at"`
	Lost int64        `json:"lost"`
}

// MarshalJSON encodes the whole schedule with its parameters, so that it can be replayed from the JSON alone.
func (s Schedule) MarshalJSON() ([]byte, error) {
	j := scheduleJSON{Format: scheduleFormat, Version: scheduleVersion, Seed: s.Seed, Params: s.Params}
	if s.weighted {
		j.Sampling = rareSampling
	}
	for i := range s.Clients {
		j.Clients = append(j.Clients, s.Clients[i].stored())
	}
	for _, f := range s.Failovers {
		j.Failovers = append(j.Failovers, failoverJSON{jsonDuration(f.At), f.Lost})
	}
	return json.Marshal(j)
}

func (c *Client) stored() clientJSON {
	j := clientJSON{DriftPPM: c.Drift.PPM(), Attempts: []attemptJSON{}}
	for _, a := range c.Attempts {
		k := attemptJSON{Think: jsonDuration(a.Think), Work: jsonDuration(a.Work)}
		for _, p := range a.Pauses {
			k.Pauses = append(k.Pauses, pauseJSON{jsonDuration(p.At), jsonDuration(p.For)})
		}
		for _, w := range a.Wires {
			k.Wires = append(k.Wires, jsonDuration(w))
		}
		j.Attempts = append(j.Attempts, k)
	}
	for _, s := range c.Steps {
		j.Steps = append(j.Steps, stepJSON{jsonDuration(s.At), jsonDuration(s.By)})
	}
	return j
}

// UnmarshalJSON reads a schedule. Parameters that the file does not name are the published ones. The result is
// validated.
func (s *Schedule) UnmarshalJSON(b []byte) error {
	p := Default()
	j := scheduleJSON{Params: &p}
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err := d.Decode(&j); err != nil {
		return pkg.Errorf("schedule: %w", err)
	}
	if j.Format != scheduleFormat || j.Version != scheduleVersion {
		return pkg.Errorf("schedule: format %q version %d: must be %q version %d",
			j.Format, j.Version, scheduleFormat, scheduleVersion)
	}
	if j.Sampling != "" && j.Sampling != rareSampling {
		return pkg.Errorf("schedule: sampling = %q: must be %q, or left out", j.Sampling, rareSampling)
	}
	out := Schedule{Params: &p, Seed: j.Seed, weighted: j.Sampling == rareSampling}
	for i := range j.Clients {
		c, err := j.Clients[i].client()
		if err != nil {
			return pkg.Errorf("schedule: %v: %w", whose(i), err)
		}
		out.Clients = append(out.Clients, c)
	}
	for _, f := range j.Failovers {
		out.Failovers = append(out.Failovers, FailoverAt{time.Duration(f.At), f.Lost})
	}
	if n := len(out.Clients); n > 0 {
		p.Clients = n // the schedule itself says how many there are
	}
	if err := out.Validate(); err != nil {
		return err
	}
	*s = out
	return nil
}

func (j *clientJSON) client() (Client, error) {
	rate, err := clock.PPM(j.DriftPPM)
	c := Client{Drift: rate}
	for _, a := range j.Attempts {
		k := Attempt{Think: time.Duration(a.Think), Work: time.Duration(a.Work)}
		for _, p := range a.Pauses {
			k.Pauses = append(k.Pauses, Pause{time.Duration(p.At), time.Duration(p.For)})
		}
		for _, w := range a.Wires {
			k.Wires = append(k.Wires, time.Duration(w))
		}
		c.Attempts = append(c.Attempts, k)
	}
	for _, s := range j.Steps {
		c.Steps = append(c.Steps, clock.Step{At: time.Duration(s.At), By: time.Duration(s.By)})
	}
	return c, err
}

// ReadSchedule reads a schedule as JSON. An error names the line.
func ReadSchedule(r io.Reader) (*Schedule, error) {
	in, head, err := textfile.Head(r)
	if err != nil {
		return nil, pkg.Errorf("schedule: %w", err)
	}
	// A large file that does not even begin as JSON is refused without reading the rest.
	syntax, isWrong := errors.AsType[*json.SyntaxError](json.Unmarshal(head, new(json.RawMessage)))
	if isWrong && len(head) == in.Size() && syntax.Offset < int64(len(head)) {
		return nil, located(head, syntax)
	}
	b, err := textfile.ReadAll(in, textfile.MaxUnpacked)
	if err != nil {
		return nil, pkg.Errorf("schedule: %w", err)
	}
	if len(bytes.TrimSpace(b)) == 0 {
		return nil, pkg.Errorf("schedule: the file is empty")
	}
	s := new(Schedule)
	if err := json.Unmarshal(b, s); err != nil {
		return nil, located(b, err)
	}
	return s, nil
}

// located adds the line to an error of package json that knows its offset, or that names a field.
func located(b []byte, err error) error {
	var syntax *json.SyntaxError
	var kind *json.UnmarshalTypeError
	offset := int64(unknownField(b, err))
	if errors.As(err, &syntax) {
		offset = syntax.Offset
		err = fmt.Errorf("%w; must be plain JSON, without comments, trailing commas or Markdown around it", err)
	} else if errors.As(err, &kind) {
		offset = kind.Offset
		if errors.As(err, new(inParams)) { // the offset is relative to the parameters
			offset += int64(max(0, valueOf(b, "params")))
		}
		err = wrongType{kind}
	} else if _, key, ok := strings.Cut(err.Error(), unknownFieldText); ok && offset >= 0 {
		err = fmt.Errorf("the key %s is not allowed here; check its spelling, or remove it", key)
	}
	if offset < 0 || offset > int64(len(b)) {
		return err
	}
	return pkg.Errorf("%vline %d: %w", usererr.Words{Go: "schedule: "}, 1+bytes.Count(b[:offset], []byte("\n")), err)
}

// inParams is an error in reading parameters.
type inParams struct{ error }

func (e inParams) Unwrap() error { return e.error }

// wrongType rewords an error of package json without the names of Go types.
type wrongType struct{ cause *json.UnmarshalTypeError }

func (w wrongType) Unwrap() error { return w.cause }

func (w wrongType) Error() string {
	want := "a whole number such as 1"
	switch w.cause.Type.Kind() {
	case reflect.Slice:
		want = "a list in [ ]"
	case reflect.Struct:
		want = "an object in { }"
	case reflect.String:
		want = "text in quotes"
	case reflect.Bool:
		want = "true or false"
	case reflect.Float64:
		want = "a number"
	}
	if reflect.PointerTo(w.cause.Type).Implements(textType) || w.cause.Type.Implements(textType) {
		want = "text in quotes"
	}
	field := cmp.Or(w.cause.Field, "the file")
	return fmt.Sprintf("%s: found %s; must be %s", field, textfile.Clip(w.cause.Value), want)
}

var textType = reflect.TypeFor[encoding.TextUnmarshaler]()

// valueOf returns the offset of the value of the first key with the given name, or -1.
func valueOf(b []byte, name string) int {
	key := regexp.MustCompile(`"` + regexp.QuoteMeta(name) + `"\s*:\s*`).FindIndex(b)
	if key == nil {
		return -1
	}
	return key[1]
}

const unknownFieldText = "json: unknown field "

// unknownField returns the offset of the key that an error of package json calls unknown, or -1.
//
// The error names the first unknown key, but the same name may be valid in another object. A binary search renames one
// occurrence at a time: the decoder reports the new name for occurrences up to the wanted one, and the old name for
// later ones.
func unknownField(b []byte, err error) int {
	_, name, ok := strings.Cut(err.Error(), unknownFieldText)
	if !ok {
		return -1
	}
	var places []int
	for from := 0; ; {
		at := bytes.Index(b[from:], []byte(name))
		if at < 0 {
			break
		}
		from += at + len(name)
		if rest := bytes.TrimLeft(b[from:], " \t\r\n"); len(rest) > 0 && rest[0] == ':' {
			places = append(places, from-len(name))
		}
	}
	beyond := sort.Search(len(places), func(i int) bool {
		tried := slices.Concat(b[:places[i]], []byte(`"?"`), b[places[i]+len(name):])
		err := json.Unmarshal(tried, new(Schedule))
		return err == nil || !strings.HasSuffix(err.Error(), unknownFieldText+`"?"`)
	})
	if beyond == 0 {
		return -1 // the name is written with escapes
	}
	return places[beyond-1]
}

// WriteSchedule writes a schedule as indented JSON, for editing by hand.
func WriteSchedule(w io.Writer, s *Schedule) error {
	b, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		return pkg.Errorf("schedule: %w", err)
	}
	_, err = w.Write(append(b, '\n'))
	return err
}

// String formats the schedule as text, with one line per attempt, clock step and failover. The times of steps and
// failovers are measured from the start of the run, and those of pauses in running time from the grant.
func (s *Schedule) String() string {
	var b strings.Builder
	sampling := ""
	if s.weighted {
		sampling = " under rare sampling"
	}
	fmt.Fprintf(&b, "schedule of seed %d%s: %d clients, lease %v, horizon %v\n",
		s.Seed, sampling, len(s.Clients), s.Params.Lease, s.Params.Horizon)
	for i := range s.Clients {
		c := &s.Clients[i]
		fmt.Fprintf(&b, "C%d", i+1)
		if c.Drift != 0 {
			fmt.Fprintf(&b, "  drift %v ppm", c.Drift.PPM())
		}
		b.WriteByte('\n')
		for k, a := range c.Attempts {
			fmt.Fprintf(&b, "  attempt %d: think %v, work %v", k, a.Think, a.Work)
			for _, p := range a.Pauses {
				fmt.Fprintf(&b, ", stop at %v for %v", p.At, p.For)
			}
			fmt.Fprintf(&b, ", wire %v\n", strings.Trim(fmt.Sprint(a.Wires), "[]"))
		}
		for _, step := range c.Steps {
			fmt.Fprintf(&b, "  clock at %v: %v\n", step.At, step.By)
		}
	}
	for _, f := range s.Failovers {
		fmt.Fprintf(&b, "failover at %v: loses %d\n", f.At, f.Lost)
	}
	return b.String()
}
