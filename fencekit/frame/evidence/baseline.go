package evidence

import (
	"strconv"
	"strings"
	"time"

	"fence/fencekit/frame"
)

// A Baseline identifies the rows to which a difference is taken. Their cells are missing, and their true value is 0.
type Baseline struct {
	Name string // such as "posture unprotected" or "margin 250ms"; empty if the column is not a difference
	Rows []bool // for each row, whether it is a baseline
}

// BaselineOf returns the baseline of a column. The frame need not contain the baseline's rows.
func BaselineOf(f frame.Frame, column string) Baseline {
	b := Baseline{Rows: make([]bool, f.Rows())}
	c, err := f.Column(column)
	role := c.Role()
	if err != nil || role.Kind != frame.RoleDifference || role.BaselineColumn == "" {
		return b
	}
	name, value := role.BaselineColumn, role.BaselineCell
	if ms, err := strconv.ParseFloat(value, 64); err == nil && strings.HasSuffix(name, "_ms") {
		name, value = strings.TrimSuffix(name, "_ms"), time.Duration(ms*float64(time.Millisecond)).String()
	}
	b.Name = strings.ReplaceAll(name, "_", " ") + " " + value
	if parameter, err := f.Column(role.BaselineColumn); err == nil {
		verdicts := verdictsOf(f)
		for row := range b.Rows {
			b.Rows[row] = c.Missing(row) && parameter.Text(row) == role.BaselineCell && verdicts[row] == ""
		}
	}
	return b
}

// WithName returns the baseline with an author's name for it, unless that is empty.
func (b Baseline) WithName(name string) Baseline {
	if name != "" {
		b.Name = "“" + name + "”"
	}
	return b
}

// Sentence returns the sentence that names the baseline in a caption, or "" if there is none. It returns "" if there is
// none.
func (b Baseline) Sentence() string {
	if b.Name == "" {
		return ""
	}
	return "The baseline is " + b.Name
}

// NoValue is the reason for a missing cell if the table gives no other.
const NoValue = "no value"

// NoneSeen replaces an estimate of 0 that has no upper limit.
const NoneSeen = "none seen"

// StepEnds returns the name of the column that says where the steps along a column end, or "" if f has none.
func StepEnds(f frame.Frame, column string) string {
	if column == "time_s" && f.Has(column) && f.Has("time_end_s") {
		return "time_end_s"
	}
	return ""
}

// RunningTotal is the column whose value belongs to the end of its time step, and not to all of it.
const RunningTotal = "applied_total"

// MissingReasons returns, for each row in which a column is missing, a few words that say why. It returns "" for the
// others.
func MissingReasons(f frame.Frame, column string) []string {
	reasons := make([]string, f.Rows())
	c, err := f.Column(column)
	if err != nil || !c.HasMissing() {
		return reasons
	}
	verdicts, omissions, causes := verdictsOf(f), Omissions(f, column), RunCauses(f)
	for row := range reasons {
		switch o := omissions[row]; {
		case !c.Missing(row):
		case verdicts[row] != "":
			reasons[row] = verdicts[row]
		case o.Omitted > 0 && o.Omitted == o.Total:
			reasons[row] = "all " + o.Noun + " " + o.why()
		case causes[row] == noLeader:
			reasons[row] = "runs " + noLeader
		case c.Role().Kind == frame.RoleShare:
			reasons[row] = "undefined: 0 of 0"
		default:
			reasons[row] = NoValue
		}
	}
	return reasons
}

// verdictsOf returns the verdict of each row in which a search found no value, and "" for every other row.
func verdictsOf(f frame.Frame) []string {
	verdicts := make([]string, f.Rows())
	var value, verdict *frame.Column
	for _, name := range f.Columns() {
		switch c := frame.Must(f.Column(name)); {
		case c.Role().Kind != frame.RoleFound || c.Role().Limit:
		case c.Kind() == frame.String && verdict == nil:
			verdict = &c
		case c.Kind() != frame.String && value == nil:
			value = &c
		}
	}
	if value == nil || verdict == nil {
		return verdicts
	}
	for row := range verdicts {
		if value.Missing(row) {
			verdicts[row] = verdict.Text(row)
		}
	}
	return verdicts
}
