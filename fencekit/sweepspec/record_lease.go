package sweepspec

import (
	"encoding/json"
	"math"
	"slices"
	"strconv"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/input/filename"
	"fence/internal/input/jsonobject"
	"fence/internal/sliceutil"
)

// RecordExperiment returns the record of an experiment that varied parameters by itself, such as [fencekit.Drift], or
// varied none. The leading columns of rows, its result, say which values ran. rows may be empty.
func RecordExperiment(e *fencekit.Experiment, rows frame.Frame) Record {
	s := newValueSet()
	s.addAll(encode(paramsAsRun(e)))
	s.replaceFromColumns(rows)
	return s.leaseRecord(e, rows)
}

// RecordGrid returns the record of a grid, whose result is rows. Unlike the columns, the combinations also show the
// values that follow from a varied one, such as the pause rate of a recording.
func RecordGrid(combinations []fencekit.Experiment, rows frame.Frame) Record {
	s, seen := newValueSet(), map[[2]string]bool{}
	parameters := fencekit.Parameters()
	for i := range combinations {
		p := &combinations[i].Params
		for _, a := range parameters {
			if key := [2]string{a.Name, a.Get(p)}; !seen[key] {
				seen[key] = true
				s.add(a.Name, encodeParameter(a, p))
			}
		}
	}
	if end := combinations[0].Params.End; end != lease.EndAuto { // it is no parameter, and all rows share it
		s.add("end", encode(end))
	}
	var warmUps []string
	for i := range combinations {
		warmUps = append(warmUps, encode(combinations[i].WarmUp().String()))
	}
	s.replace("warm-up", sliceutil.Distinct(warmUps)...)
	s.dropUnstored(decodeMembers(encode(paramsAsRun(&combinations[0]))))
	return s.leaseRecord(&combinations[0], rows)
}

// paramsAsRun returns the parameters of an experiment with the warm-up that it uses. If it uses none, the default
// stays, so that the record omits it.
func paramsAsRun(e *fencekit.Experiment) *lease.Params {
	p := e.Params
	if used := e.WarmUp(); used > 0 || p.ChosenWarmUp() > 0 {
		p.WarmUp = used
	}
	return &p
}

// dropUnstored removes the names that have one value and are not among the stored members, because lease.Params omits
// them at their defaults.
func (s *valueSet) dropUnstored(stored []jsonobject.Member) {
	for _, name := range s.names {
		isName := func(m jsonobject.Member) bool { return m.Key == name }
		if len(s.values[name]) == 1 && !slices.ContainsFunc(stored, isName) {
			s.replace(name)
		}
	}
}

// encodeParameter returns the value of a parameter as [lease.Params] stores it.
func encodeParameter(a fencekit.Parameter, p *lease.Params) string {
	for name, value := range jsonobject.Members(encode(p)) {
		if name == a.Name {
			return value
		}
	}
	return encode(a.Get(p))
}

// leaseRecord returns the record of the values in s. It takes the postures and the trials from the rows if they have
// them: a margin sweep skips some postures, and with a precision e.Trials is only an upper limit.
func (s *valueSet) leaseRecord(e *fencekit.Experiment, rows frame.Frame) Record {
	r := Record{Postures: distinctTexts(rows, "posture")}
	if r.Postures == nil {
		r.Postures = sliceutil.Map(e.Postures, func(p lease.Posture) string { return p.Name })
	}
	if e.Sampling != fencekit.PlainSampling {
		r.Sampling = e.Sampling.String()
	}
	r.Trials = e.Trials
	if trials := distinctTexts(rows, "trials"); trials != nil {
		r.Trials = 0
		for _, text := range trials {
			n, _ := strconv.Atoi(text)
			r.Trials = max(r.Trials, n)
		}
		if len(trials) > 1 {
			s.replace("trials", trials...)
		}
	}
	r.Params, r.Varied = s.split()
	return r
}

// replaceFromColumns replaces the values of the parameters that label the rows, and reports whether there are any. Only
// the leading columns count, because a user may append a column with any name.
func (s *valueSet) replaceFromColumns(rows frame.Frame) (found bool) {
	parameters := fencekit.Parameters()
	for _, column := range rows.Columns() {
		i := slices.IndexFunc(parameters, func(a fencekit.Parameter) bool {
			return column == a.Column() || column == a.Name+"_ms"
		})
		if i < 0 {
			break
		}
		var values []string
		for _, cell := range distinctTexts(rows, column) {
			values = append(values, encodeCell(parameters[i], column, cell))
		}
		s.replace(parameters[i].Name, values...)
		found = true
	}
	return found
}

// encodeCell returns a cell of a parameter's column as [lease.Params] stores its value.
func encodeCell(a fencekit.Parameter, column, cell string) string {
	if ms, err := strconv.ParseFloat(cell, 64); err == nil && column == a.Name+"_ms" {
		return encode(time.Duration(math.Round(ms * 1e6)).String())
	}
	p := lease.Default()
	if filename.IsIn(cell) || a.Set(&p, cell) != nil { // a recording may be gone, or take long to read
		return encode(cell)
	}
	return encodeParameter(a, &p)
}

// CorrectParams returns the members "params" and "varied" for rows that were stored with "params" alone. Files up to
// version 0.3.0 have the default there for a parameter that the rows vary. ok is false if there is nothing to correct.
func CorrectParams(params string, rows frame.Frame) (fixed, varied json.RawMessage, ok bool) {
	if !jsonobject.Valid(params) {
		return nil, nil, false
	}
	s := newValueSet()
	s.addAll(params)
	if !s.replaceFromColumns(rows) {
		return nil, nil, false
	}
	if pauses := s.values["pause"]; len(pauses) > 1 && slices.ContainsFunc(pauses, filename.IsIn) &&
		len(s.values["pause-rate"]) == 1 {
		s.replace("pause-rate") // each recording may have brought its own, which the file does not show
	}
	fixed, varied = s.split()
	return fixed, varied, true
}
