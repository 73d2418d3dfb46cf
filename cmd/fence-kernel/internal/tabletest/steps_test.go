package tabletest

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strings"

	"fence/cmd/fence-kernel/internal/codec"
	"fence/fencekit/frame"
	"fence/fencekit/frame/arrowio"
	"fence/fencekit/frame/parquetio"
	"fence/fencekit/locks"
	"fence/fencekit/study"
)

// A step changes a table without changing what its rows prove.
type step struct {
	name  string
	apply func(*state, *rand.Rand)
}

func check(err error) { frame.Must(0, err) }

// inLaterCell returns a table as the kernel stores and restores it.
func inLaterCell(t study.Table) study.Table {
	registry, mode := codec.NewRegistry(), codec.Mode{Final: true}
	registry.AddGlobal("locks.Family", &locks.Family)
	var b bytes.Buffer
	graph := registry.Scan(reflect.ValueOf(&t), mode)
	frame.Must(registry.Write(&b, []*codec.Graph{graph}, mode))
	values, errs := registry.Read(b.Bytes(), []reflect.Type{reflect.TypeFor[study.Table]()})
	check(errs[0])
	return *values[0].Interface().(*study.Table)
}

// withLimits returns the names of a measure and of its limits, which a join may have renamed.
func withLimits(f frame.Frame, measure string) []string {
	if base, ok := strings.CutSuffix(measure, "_right"); ok && !slices.Contains(f.Columns(), measure+"_low") {
		return []string{measure, base + "_low_right", base + "_high_right"}
	}
	return []string{measure, measure + "_low", measure + "_high"}
}

func (s *state) columns() []string { return withLimits(s.table.Frame(), s.measure) }

// newMeasure makes a name for the measure, and returns it with the names of its limits.
func (s *state) newMeasure() []string {
	s.fresh++
	s.measure = fmt.Sprint("x", s.fresh)
	return withLimits(frame.Frame{}, s.measure)
}

// otherKey returns a parameter that is not searched, or "".
func (s *state) otherKey(r *rand.Rand) string {
	if len(s.keys) == 1 {
		return ""
	}
	return s.keys[1+r.IntN(len(s.keys)-1)]
}

func (s *state) without(key string) []string {
	return slices.DeleteFunc(slices.Clone(s.keys), func(k string) bool { return k == key })
}

// onFrame makes a step of a function of frames.
func onFrame(name string, apply func(s *state, f frame.Frame, r *rand.Rand) frame.Frame) step {
	return step{name, func(s *state, r *rand.Rand) {
		f := apply(s, s.table.Frame(), r)
		s.table = study.From(f, s.keys...)
	}}
}

func throughBytes(name string, write func(*bytes.Buffer, frame.Frame) error,
	read func(*bytes.Reader) (frame.Frame, error)) step {
	return onFrame(name, func(_ *state, f frame.Frame, _ *rand.Rand) frame.Frame {
		var b bytes.Buffer
		check(write(&b, f))
		return frame.Must(read(bytes.NewReader(b.Bytes())))
	})
}

func throughFile(path string) step {
	return step{path, func(s *state, _ *rand.Rand) {
		check(s.table.Frame().WriteFile(path))
		s.table = study.Read(path)
	}}
}

// summarised makes a step that replaces the rows that differ in one parameter by a summary of each column.
func summarised(name string, summary func(string) frame.Summary, factor float64) step {
	return onFrame(name, func(s *state, f frame.Frame, r *rand.Rand) frame.Frame {
		old := s.columns()
		var summaries []frame.Summary
		for i, name := range s.newMeasure() {
			summaries = append(summaries, summary(old[i]).As(name))
		}
		s.keys = s.without(s.otherKey(r))
		s.scale *= factor
		return frame.Must(frame.Must(f.GroupBy(s.keys...)).Summarise(summaries...))
	})
}

// computed makes a step that computes new columns from the measure and its limits. Package frame cannot know what the
// function does, so the result may be more cautious.
func computed(name string, factor float64, compute func(f frame.Frame, from, to string) (frame.Frame, error)) step {
	return onFrame(name, func(s *state, f frame.Frame, _ *rand.Rand) frame.Frame {
		old := s.columns()
		for i, name := range s.newMeasure() {
			f = frame.Must(compute(f, old[i], name))
		}
		s.scale *= factor
		s.cautious = true
		return f
	})
}

var steps = slices.Concat(storageSteps, tableSteps, frameSteps)

var storageSteps = []step{
	throughFile("t.csv"), throughFile("t.json"), throughFile("t.tsv"),
	throughBytes("typed csv", func(b *bytes.Buffer, f frame.Frame) error { return f.WriteTypedCSV(b) },
		func(r *bytes.Reader) (frame.Frame, error) { return frame.ReadCSV(r) }),
	throughBytes("arrow", func(b *bytes.Buffer, f frame.Frame) error { return arrowio.Write(b, f) },
		func(r *bytes.Reader) (frame.Frame, error) { return arrowio.Read(r) }),
	throughBytes("parquet", func(b *bytes.Buffer, f frame.Frame) error { return parquetio.Write(b, f) },
		func(r *bytes.Reader) (frame.Frame, error) { return parquetio.Read(r, r.Size()) }),
	{"Save", func(s *state, _ *rand.Rand) {
		s.fresh++ // Save refuses to replace the file of an earlier step with other data
		name := fmt.Sprintf("saved%d.csv", s.fresh)
		s.table.Save(name)
		s.table = study.Read(name)
	}},
	{"gob", func(s *state, _ *rand.Rand) {
		data := frame.Must(s.table.GobEncode())
		s.table = study.Table{}
		check(s.table.GobDecode(data))
	}},
	{"kernel", func(s *state, _ *rand.Rand) { s.table = inLaterCell(s.table) }},
	{"sorted in a spreadsheet", func(s *state, _ *rand.Rand) {
		check(s.table.Frame().WriteFile("edited.csv"))
		lines := slices.Collect(strings.Lines(string(frame.Must(os.ReadFile("edited.csv")))))
		slices.Reverse(lines[1:])
		check(os.WriteFile("edited.csv", []byte(strings.Join(lines, "")), 0o666))
		s.table = study.Read("edited.csv")
		s.cautious, s.edited = true, true
	}},
}

var tableSteps = []step{
	{"Select", func(s *state, _ *rand.Rand) { s.table = s.table.Select(s.measure) }},
	{"Where", func(s *state, r *rand.Rand) {
		if key := s.otherKey(r); key != "" {
			c := frame.Must(s.table.Frame().Column(key))
			s.table = s.table.Where(key, c.Text(r.IntN(c.Len())))
		}
	}},
	{"Relabel", func(s *state, _ *rand.Rand) {
		if old, err := frame.Cell[string](s.table.Frame(), "input", 0); err == nil {
			s.table = s.table.Relabel("input", old, old+"'")
		}
	}},
	{"Mean", func(s *state, r *rand.Rand) {
		// Mean refuses to mix the inputs, which differ in a setting.
		if keys := s.without(s.otherKey(r)); len(s.inputs) == 1 || slices.Contains(keys, "input") {
			s.keys, s.table = keys, s.table.GroupBy(keys...).Mean(s.measure)
		}
	}},
	{"Derive", func(s *state, _ *rand.Rand) {
		from := s.measure
		s.table = s.table.Derive(s.newMeasure()[0], func(r study.Record) float64 { return 24 * r.Float(from) })
		s.scale *= 24
	}},
	{"PlusMinus", func(s *state, _ *rand.Rand) { s.table = s.table.PlusMinus() }},
}

var frameSteps = []step{
	onFrame("Take", func(_ *state, f frame.Frame, r *rand.Rand) frame.Frame {
		return frame.Must(f.Take(r.Perm(f.Rows())...))
	}),
	onFrame("Sample and Sort", func(s *state, f frame.Frame, r *rand.Rand) frame.Frame {
		return frame.Must(frame.Must(f.Sample(f.Rows(), r.Uint64())).Sort(frame.Desc(s.keys[0])))
	}),
	onFrame("Head, Tail and Concat", func(_ *state, f frame.Frame, r *rand.Rand) frame.Frame {
		k := r.IntN(f.Rows() + 1)
		return frame.Must(frame.Concat(f.Tail(f.Rows()-k), f.Head(k)))
	}),
	onFrame("Filter", func(s *state, f frame.Frame, r *rand.Rand) frame.Frame {
		c := frame.Must(f.Column(s.keys[len(s.keys)-1]))
		wanted := c.Text(r.IntN(c.Len()))
		keep := func(row frame.Row) bool { return len(s.keys) == 1 || c.Text(row.Index()) == wanted }
		return frame.Must(f.Filter(keep))
	}),
	onFrame("Distinct, DropMissing, Fill and Convert", func(s *state, f frame.Frame, _ *rand.Rand) frame.Frame {
		f = frame.Must(frame.Must(f.Distinct()).DropMissing(s.keys...))
		f = frame.Must(frame.Convert[string](frame.Must(frame.Fill(f, "", nil...)), s.measure))
		return frame.Must(frame.Convert[float64](f, s.measure))
	}),
	onFrame("New and Rename", func(s *state, f frame.Frame, _ *rand.Rand) frame.Frame {
		old := s.columns()
		var columns []frame.Column
		for _, name := range slices.Concat(s.keys, old) {
			columns = append(columns, frame.Must(f.Column(name)))
		}
		f = frame.Must(frame.New(columns...))
		for i, name := range s.newMeasure() {
			f = frame.Must(f.Rename(old[i], name))
		}
		return f
	}),
	onFrame("Apply", func(s *state, f frame.Frame, _ *rand.Rand) frame.Frame {
		return frame.Must(frame.Must(f.GroupBy(s.keys[0])).Apply(func(group frame.Frame) (frame.Frame, error) {
			return group.Sort(frame.Asc(s.measure))
		}))
	}),
	onFrame("Join", func(s *state, f frame.Frame, _ *rand.Rand) frame.Frame {
		if strings.HasSuffix(s.measure, "_right") {
			return f
		}
		f = frame.Must(f.Select(slices.Concat(s.keys, s.columns())...))
		s.measure += "_right"
		return frame.Must(f.Join(f, frame.Join{On: s.keys, Kind: frame.Full}))
	}),
	onFrame("Pivot and Melt", pivotAndMelt),
	summarised("frame.Mean", frame.Mean, 1), summarised("Max", frame.Max, 1), summarised("Min", frame.Min, 1),
	summarised("Median", frame.Median, 1), summarised("Last", frame.Last, 1), summarised("Sum", frame.Sum, 2),
	computed("frame.Derive", 24, func(f frame.Frame, from, to string) (frame.Frame, error) {
		return frame.Derive(f, to, func(r frame.Row) float64 { return 24 * r.Float(from) })
	}),
	computed("Map", 24, func(f frame.Frame, from, to string) (frame.Frame, error) {
		return frame.Map(f, from, to, func(x float64) float64 { return 24 * x })
	}),
	computed("Roll", 1, func(f frame.Frame, from, to string) (frame.Frame, error) {
		return f.Roll(1, frame.Mean(from).As(to))
	}),
	computed("Shift", 1, func(f frame.Frame, from, to string) (frame.Frame, error) { return f.Shift(from, to, 0) }),
}

// pivotAndMelt spreads the measure and its limits over the values of a parameter, and collects them again.
func pivotAndMelt(s *state, f frame.Frame, _ *rand.Rand) frame.Frame {
	if !slices.Contains(s.keys, "input") {
		return f
	}
	old, rows := s.columns(), s.without("input")
	var joined frame.Frame
	for i, name := range s.newMeasure() {
		wide := frame.Must(f.Pivot(frame.Pivot{Rows: rows, Columns: "input", Values: old[i : i+1]}))
		long := frame.Must(wide.Melt(frame.Melt{Keep: rows, Names: "input", Values: name}))
		if i == 0 {
			joined = long
		} else {
			joined = frame.Must(joined.Join(long, frame.Join{On: s.keys}))
		}
	}
	return frame.Must(joined.Join(f, frame.Join{On: s.keys, Kind: frame.Semi}))
}
