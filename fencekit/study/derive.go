package study

import (
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/internal/arith"
	"fence/internal/notebook/sweepspec"
	"fence/internal/sliceutil"
)

// Derive returns the table with a new column that holds the result of value for each row:
//
//	t.Derive("margin_pct", func(r study.Record) float64 { return 100 * r.Float("margin") / r.Float("lease") })
//
// A result of NaN is a missing cell. The column has no confidence interval. It is an error if the table already has a
// column of that name, with or without its unit.
func (t Table) Derive(name string, value func(Record) float64) Table {
	if strings.TrimSpace(name) == "" || value == nil {
		fail("Derive: needs a name for the new column and a function that computes it")
	}
	if c, err := sweepspec.Column(t.f, name); err == nil {
		fail("Derive: the table already has a column %s; choose another name", c.Name)
	}
	columns := &columnCache{t: t, byName: map[string]frame.Column{}}
	derived := frame.ColumnOf(name, sliceutil.UpTo(t.f.Rows()), func(row int) float64 {
		return value(Record{columns: columns, row: row})
	})
	t.f = nb.Must(t.f.With(derived))
	return t
}

// A Record is one row of a table, as [Table.Derive] passes it. Its methods accept the same column names as
// [Table.Plot], so margin means margin_ms.
type Record struct {
	columns *columnCache
	row     int
}

// Float returns the number in a column, or NaN if the cell is missing. The number is in the column's unit, which is
// milliseconds for the durations of a sweep. True is 1 and false is 0.
func (r Record) Float(column string) float64 {
	c := r.columns.get(column)
	if c.Kind() == frame.String {
		fail("Derive: %s holds text; read it with String, not with Float", c.Name)
	}
	if c.Kind() == frame.Bool && !c.Missing(r.row) {
		return float64(arith.One[int](c.Text(r.row) == "true"))
	}
	return sweepspec.Number(c, r.row)
}

// String returns a cell in command-line syntax, such as "check" or "250ms", or "" if the cell is missing.
func (r Record) String(column string) string { return sweepspec.Typed(r.columns.get(column), r.row) }

// A columnCache resolves each column name once, instead of once per row.
type columnCache struct {
	t      Table
	byName map[string]frame.Column
}

func (cc *columnCache) get(name string) frame.Column {
	if cc == nil {
		fail("a Record can be read only in the function passed to Derive")
	}
	c, ok := cc.byName[name]
	if !ok {
		c = cc.t.column(name)
		cc.byName[name] = c
	}
	return c
}
