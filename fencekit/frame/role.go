package frame

import (
	"fence/internal/colname"
	"fence/internal/usererr"
)

// A Role says, as data, what a column holds: a parameter, a kind of statistic, or a limit of one. Programs decide by
// the Role, and people read the [Meta]. The zero Role says nothing, and such a column is taken as exact.
//
// A column keeps its Role when rows are selected, sorted or joined, and in every file that keeps its Meta. A summary
// gets its Role from its source: the mean of a rate is a rate, and the sum of a sample is a total. [Equal] ignores
// roles.
type Role struct {
	_ struct{} // forces field names in literals

	Kind RoleKind `json:"kind,omitempty"`
	// Order is the position of a parameter among the parameters. Parameters with equal Order are in column order.
	Order int `json:"order,omitempty"`
	// Level is the confidence level of the statistic's limits, such as 0.95. It is 0 if the limits are not a
	// confidence interval, or if there are none.
	Level float64 `json:"level,omitempty"`
	// Limit is true for the columns NAME_low and NAME_high. Their other fields are those of the column NAME.
	Limit bool `json:"limit,omitempty"`
	// Low and High name the columns with the limits if those are not NAME_low and NAME_high, as after a join.
	Low  string `json:"low,omitempty"`
	High string `json:"high,omitempty"`
	// A difference is taken to the rows whose cell in the column BaselineColumn has the text BaselineCell. It is
	// missing in those rows, and its true value there is 0.
	BaselineColumn string `json:"baseline_column,omitempty"`
	BaselineCell   string `json:"baseline_cell,omitempty"`
	// Unequal is true for a total whose rows cover different numbers of trials, chosen by their results. It is set
	// when a table loses the columns that would show this.
	Unequal bool `json:"unequal,omitempty"`
}

// A RoleKind is the kind of content that a column has.
type RoleKind string

// The kinds of content. Files store them under these names.
const (
	RoleParameter  RoleKind = "parameter"  // a setting that identifies the row
	RoleSeed       RoleKind = "seed"       // a number that identifies a repetition
	RoleRun        RoleKind = "run"        // the seed of a run that several rows share; intervals allow for that
	RoleSample     RoleKind = "sample"     // the value in one trial or run
	RoleWeighted   RoleKind = "weighted"   // the value in a trial that counts only with its weight
	RoleWeight     RoleKind = "weight"     // that weight
	RoleTotal      RoleKind = "total"      // a sum over trials
	RoleRate       RoleKind = "rate"       // an estimate of events per trial, time or write
	RoleShare      RoleKind = "share"      // an estimate of a percentage of trials, runs or writes
	RoleDifference RoleKind = "difference" // an estimate of a paired difference to a baseline
	RoleEstimate   RoleKind = "estimate"   // any other estimate, such as a mean
	RoleObserved   RoleKind = "observed"   // a mean, share or quantile of values without a role: the user's own data
	RoleFound      RoleKind = "found"      // the result of a search over a parameter: the value found, or the verdict
)

// Role returns the role of the column.
func (c Column) Role() Role { return c.role }

// WithRole returns a copy of the column with the given role.
func (c Column) WithRole(r Role) Column {
	c.role = r
	return c
}

// isStatistic reports whether the values are computed from a number of random trials.
func (r Role) isStatistic() bool { return colname.IsStatistic(r.Kind) }

// refuseWeighted returns an error if a column's values count only with their weights.
func refuseWeighted(cols ...Column) error {
	for _, c := range cols {
		if c.role.Kind == RoleWeighted {
			return usererr.Weighted(c.Name)
		}
	}
	return nil
}

// sharedRole returns the role of a column that holds the cells of two others.
func sharedRole(a, b Role) Role {
	switch {
	case a.Kind == RoleWeighted || b.Kind == RoleWeighted:
		return Role{Kind: RoleWeighted}
	case a.Kind == RoleRun && b.Kind == RoleSeed, a.Kind == RoleSeed && b.Kind == RoleRun:
		return Role{Kind: RoleRun}
	case a.Kind != b.Kind && (a.isStatistic() || b.isStatistic()):
		a = Role{Kind: RoleEstimate, Level: a.Level, Limit: a.Limit}
	case a.Kind != b.Kind:
		return Role{}
	}
	if a.Level != b.Level {
		a.Level = 0
	}
	if a.BaselineColumn != b.BaselineColumn || a.BaselineCell != b.BaselineCell {
		a.BaselineColumn, a.BaselineCell = "", ""
	}
	a.Limit = a.Limit && b.Limit
	a.Unequal = a.Unequal || b.Unequal
	return a
}

// moved returns the role of a column whose cells have moved to other rows or columns, where they identify nothing.
func (r Role) moved() Role {
	if r.Kind == RoleParameter || r.Kind == RoleSeed || r.Kind == RoleRun {
		return Role{}
	}
	r.BaselineColumn, r.BaselineCell = "", ""
	r.Low, r.High = "", ""
	return r
}

// role returns the role of the summary's result, given the columns that it reads.
func (s Summary) role(cols []Column) Role {
	var r Role
	switch {
	case s.keepsRole && cols[0].role.isStatistic():
		r = cols[0].role
		r.Level, r.Low, r.High = 0, "", ""
	case s.interval && len(cols) > 0 && cols[0].role.Kind == "" && (s.keepsRole || cols[0].Kind() == Bool):
		r.Kind = RoleObserved
	case s.interval:
		r.Kind = RoleEstimate
	case len(cols) > 0 && (cols[0].role.Kind == RoleSample || cols[0].role.isStatistic()):
		r.Kind = s.ofSample
	}
	if s.interval {
		r.Level = s.level
		r.Limit = false
	}
	return r
}

// CountsEvents reports whether a 0 in a column, with a lower limit of 0, means only that the trials saw no event.
func (c Column) CountsEvents() bool {
	return c.Role().Level > 0 && c.Role().Kind != RoleDifference && c.Role().Kind != RoleObserved
}

// SawNoEvent reports whether an estimate in a column is 0 only because the trials saw no event. Either limit may be
// NaN. An upper limit of 0 means that the value is exact.
func (c Column) SawNoEvent(value, low, high float64) bool {
	return c.CountsEvents() && value == 0 && !(low < 0) && high != 0
}
