package protocol

import (
	"math"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/internal/usererr"
)

// simulated are events that tell of the run and not of the problem.
const simulated = " send recv drop timer local note crash restart pause partition heal clock-step"

// Counter counts the occurrences of one kind of rule violation in a log.
type Counter struct {
	Name, Unit, Meaning string
	Rule                string
	Find                func(*trace.Log) []audit.Verdict // returns one verdict per occurrence, each made by Broken
	// Listed returns the occurrences to report as findings, leaving out those that are harmless or that another counter
	// reports. If Listed is nil, all occurrences are reported.
	Listed func(*trace.Log) []audit.Verdict
	// Assumes returns the assumptions that the count makes where the log is ambiguous. It may be nil.
	Assumes func(*trace.Log) []audit.Remark
}

// Audited returns the family as an [audit.Family], so that its rules can be applied to any log. See [audit.Register].
func (f *Family) Audited() audit.Family {
	return audit.Family{Name: f.LogName(), About: f.Events, Audit: f.audit, Reads: f.Reads + simulated, Tells: f.Tells, Needs: f.Needs,
		Fields: f.Fields}
}

// Register makes the family's rules available to [audit.Of]. The built-in families register themselves when they are
// imported.
func (f *Family) Register() { audit.Register(f.Audited()) }

// audit reports what the rules and measures say of a log. A violation is a finding.
func (f *Family) audit(l *trace.Log) (audit.Report, error) {
	l = l.Frozen()
	var r audit.Report
	if f.Reject != nil {
		if err := f.Reject(l); err != nil {
			return r, usererr.Op("audit").In(f.LogName()).Errorf("%w", err)
		}
	}
	listed := map[string]bool{} // rules whose violations a counter has listed
	for _, c := range f.Counters {
		cases := c.Find(l)
		r.Counters = append(r.Counters, audit.Counter{Name: c.Name, Value: int64(len(cases)), Unit: c.Unit, Meaning: c.Meaning})
		if c.Assumes != nil {
			r.Remarks = append(r.Remarks, c.Assumes(l)...)
		}
		if c.Listed != nil {
			cases = c.Listed(l)
		}
		for _, v := range cases[:min(len(cases), audit.MaxFindings)] {
			r.Findings, listed[c.Rule] = append(r.Findings, finding(l, c.Name, c.Rule, v)), true
		}
		r.Found += len(cases)
	}
	for _, m := range f.Measures {
		_, setting, err := f.Logged(l.Header)
		if err != nil && f.Counters != nil {
			break // costs are those of our algorithms, and the counters speak for other logs
		}
		if !f.applies(m, setting) {
			continue
		}
		is := m.Of(l)
		if math.IsNaN(is) {
			is = 0
		}
		r.Counters = append(r.Counters, audit.Counter{Name: m.Name, Value: int64(math.Round(is * 1000)), Unit: audit.Thousandths, Meaning: m.Meaning})
	}
	r.Verdicts = f.Judge(l, Ended(l))
	for _, v := range r.Verdicts {
		if v.Outcome == audit.Violated && !listed[v.Property] {
			r.Findings, r.Found = append(r.Findings, finding(l, v.Property, v.Property, v)), r.Found+1
		}
	}
	return r, nil
}

func finding(l *trace.Log, counter, rule string, v audit.Verdict) audit.Finding {
	found := audit.Finding{Counter: counter, Sentence: v.Sentence, Events: v.Witness, Rule: rule}
	if n := len(v.Witness); n > 0 {
		found.At = l.Events[v.Witness[n-1]].At
	}
	return found
}
