package frame

import (
	"errors"
	"fmt"
	"slices"

	"fence/internal/usererr"
)

const pkg usererr.Op = "frame"

// Frame is an immutable table with a caption. Its columns have equal lengths and distinct names. The zero value is a
// valid frame with no rows and no columns.
type Frame struct {
	cols      []Column
	caption   string   // without the sentences from notes
	front     []string // the columns that are shown on a screen; nil for all
	remarks   []string // of the reader
	isAsSaved bool     // likewise
	whole     bool     // a screen shows every row and column
	// positions speeds up the search for a column of a wide frame. It is shared and never changed, so an operation that
	// moves columns leaves it out of date, and [Frame.find] checks each entry that it uses.
	positions map[string]int
}

// indexed returns the frame with positions, if it is so wide that a search for each of its columns would be slow.
func (f Frame) indexed() Frame {
	const wide = 256
	f.positions = nil
	if len(f.cols) >= wide {
		f.positions = make(map[string]int, len(f.cols))
		for i := range f.cols {
			f.positions[f.cols[i].Name] = i
		}
	}
	return f
}

// New returns a frame of the given columns, in that order. It is an error if the columns differ in length, a name is
// empty or repeated, a mask has the wrong length, or a column is uninitialized. All problems are reported together; if
// there are many of one sort, the error lists the first five and counts the rest.
func New(cols ...Column) (Frame, error) {
	if err := check(cols); err != nil {
		return Frame{}, pkg.Errorf("new: %w", err)
	}
	return Frame{cols: slices.Clone(cols)}.indexed(), nil
}

// check returns every violation of what a frame asks of its columns: of each kind the first few, and how many more.
func check(cols []Column) error {
	var unmade, masks faults
	for _, c := range cols {
		if c.data == nil {
			unmade.add("column %q was not created by a column constructor", c.Name)
		}
		if c.missing != nil && len(c.missing) != c.Len() {
			masks.add("column %q has %d cells, but its missing-value mask has %d", c.Name, c.Len(), len(c.missing))
		}
	}
	return errors.Join(
		unmade.err("uninitialised columns"),
		masks.err("masks whose length differs from their column's"),
		unequal(cols),
		misnamed(cols),
	)
}

// unequal compares the lengths of the columns with the one that most of them have, the first of several such, so that
// one short column is what is reported, wherever it stands.
func unequal(cols []Column) error {
	if !slices.ContainsFunc(cols, func(c Column) bool { return c.Len() != cols[0].Len() }) {
		return nil
	}
	count := make(map[int]int)
	for _, c := range cols {
		if c.data != nil {
			count[c.Len()]++
		}
	}
	usual := cols[0]
	for _, c := range cols {
		if c.data != nil && (usual.data == nil || count[c.Len()] > count[usual.Len()]) {
			usual = c
		}
	}
	var others faults
	for _, c := range cols {
		if c.data != nil && c.Len() != usual.Len() {
			others.add("column %q has %s, column %q has %s",
				c.Name, Counted(c.Len(), "row"), usual.Name, Grouped(int64(usual.Len())))
		}
	}
	return others.err("columns of a different length")
}

// misnamed finds every column without a name and every name that an earlier column has.
func misnamed(cols []Column) error {
	find := finder(cols, len(cols))
	var names faults
	for i, c := range cols {
		if c.Name == "" {
			names.add("column %d has no name", i)
		} else if first := find(c.Name); first < i {
			names.add("columns %d and %d are both named %q", first, i, c.Name)
		}
	}
	return names.err("columns with a missing or duplicate name")
}

// faults collects errors of one sort, of many the first five and how many more there are.
type faults struct {
	first []error
	count int
}

const mostFaults = 5

func (f *faults) add(format string, values ...any) {
	if f.count++; f.count <= mostFaults+1 { // a sixth takes no more room than the line that counts it
		f.first = append(f.first, fmt.Errorf(format, values...))
	}
}

// err returns the errors as one, or nil when there are none. It says of what there are more.
func (f *faults) err(what string) error {
	if f.count <= mostFaults+1 {
		return errors.Join(f.first...)
	}
	more := fmt.Errorf("and %s more %s", Grouped(int64(f.count-mostFaults)), what)
	return errors.Join(append(f.first[:mostFaults:mostFaults], more)...)
}

// Counted returns a number with its noun, such as "1 row" and "2,000 rows".
func Counted[N int | int64](n N, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return Grouped(int64(n)) + " " + noun + "s"
}

// Rows returns the number of rows.
func (f Frame) Rows() int {
	if len(f.cols) == 0 {
		return 0
	}
	return f.cols[0].Len()
}

// Columns returns the names of the columns in their order.
func (f Frame) Columns() []string { return mapped(f.cols, func(c Column) string { return c.Name }) }

// Column returns the named column. For an unknown name, the error lists the valid names and suggests the closest match.
func (f Frame) Column(name string) (Column, error) {
	i := f.find(name)
	if i < 0 {
		return Column{}, &usererr.Error{Op: pkg, Err: &columnError{f, name}}
	}
	return f.cols[i], nil
}

// Has reports whether the frame has a column.
func (f Frame) Has(name string) bool { return f.find(name) >= 0 }

// A columnError builds its message on demand, because the search for a similar name is slow, and many callers of
// [Frame.Column] only test whether a column exists.
type columnError struct {
	f    Frame
	name string
}

func (e *columnError) Error() string { return "column: " + e.f.noColumn(e.name).Error() }

// Col returns a copy of the values of the named column. Missing cells hold NaN in a float column and the zero value in
// any other. It is an error if the column does not exist or its type is not T.
func Col[T Value](f Frame, name string) ([]T, error) {
	c, err := f.Column(name)
	if err != nil {
		return nil, err
	}
	return Values[T](c)
}

// With returns the frame with c appended, or with c replacing an existing column of the same name. Unless the frame has
// no columns, the length of c must equal the number of rows.
func (f Frame) With(c Column) (Frame, error) {
	out, err := f.with(c)
	return out, wrap("with", err)
}

// with is With for operations of other names.
func (f Frame) with(c Column) (Frame, error) {
	// check compares the new columns with each other, and a single one could be put in its own place with other rows.
	if len(f.cols) > 0 && c.Len() != f.Rows() {
		return Frame{}, fmt.Errorf("column %q has %s, column %q has %s", c.Name, Counted(c.Len(), "row"), f.cols[0].Name,
			Grouped(int64(f.Rows())))
	}
	cols := slices.Clone(f.cols)
	if i := f.find(c.Name); i >= 0 {
		cols[i] = c
	} else {
		cols = append(cols, c)
	}
	if err := check([]Column{c}); err != nil {
		return Frame{}, check(cols) // which numbers the column
	}
	if f.front != nil && !slices.Contains(f.front, c.Name) {
		f.front = append(slices.Clip(f.front), c.Name) // who adds a column wants to see it
	}
	f.cols = cols
	return f, nil
}

// reshaped returns the frame with a new set of columns, all of which a screen shows.
func (f Frame) reshaped(cols []Column) (Frame, error) {
	if err := check(cols); err != nil {
		return Frame{}, err
	}
	f.cols, f.front = cols, nil
	return f, nil
}

// WithMeta returns a copy of the frame with the Meta of the named column set to m.
func (f Frame) WithMeta(name string, m Meta) (Frame, error) {
	i, err := f.index(name)
	if err != nil {
		return Frame{}, pkg.Errorf("meta: %w", err)
	}
	f.cols = slices.Clone(f.cols)
	f.cols[i].Meta = m
	return f, nil
}

// Rename returns the frame with the column old renamed to new. It is an error if the new name is empty or already in
// use.
func (f Frame) Rename(old, new string) (Frame, error) {
	i, err := f.index(old)
	if err != nil {
		return Frame{}, pkg.Errorf("rename: %w", err)
	}
	cols := renamed(f.cols, func(name string) string {
		if name == old {
			return new
		}
		return name
	})
	cols[i].label = ""
	if err := check(cols); err != nil {
		return Frame{}, pkg.Errorf("rename: %w", err)
	}
	if at := slices.Index(f.front, old); at >= 0 {
		f.front = slices.Clone(f.front)
		f.front[at] = new
	}
	f.cols = cols
	return f, nil
}

// Select returns a frame with only the named columns, in the given order. Unknown and repeated names are errors, and
// are all reported together.
func (f Frame) Select(names ...string) (Frame, error) {
	at, err := f.indices(names)
	if err := errors.Join(err, repeated(names)); err != nil {
		return Frame{}, pkg.Errorf("select: %w", err)
	}
	f.cols, f.front = picked(f.cols, at), nil
	return f.indexed(), nil
}

// repeated finds every name that comes a second time.
func repeated(names []string) error {
	first := make(map[string]int, len(names))
	var twice faults
	for k, name := range names {
		if i, taken := first[name]; taken {
			twice.add("columns %d and %d are both named %q", i, k, name)
		} else {
			first[name] = k
		}
	}
	return twice.err("duplicate column names")
}

// Drop returns the frame without the named columns. Unknown names are errors, and are all reported together.
func (f Frame) Drop(names ...string) (Frame, error) {
	at, err := f.indices(names)
	if err != nil {
		return Frame{}, pkg.Errorf("drop: %w", err)
	}
	gone := make([]bool, len(f.cols))
	for _, i := range at {
		gone[i] = true
	}
	cols := make([]Column, 0, len(f.cols))
	for i, c := range f.cols {
		if !gone[i] {
			cols = append(cols, c)
		}
	}
	f.cols = cols
	return f, nil
}

// find returns the position of the named column, or -1.
func (f Frame) find(name string) int {
	if i, ok := f.positions[name]; ok && i < len(f.cols) && f.cols[i].Name == name {
		return i
	}
	return finder(f.cols, 1)(name)
}

// finder returns the function that finds the first column of a name, or -1. It goes along the columns for a few names
// and makes a map where many names are to be found among many columns.
func finder(cols []Column, names int) func(name string) int {
	if names < 16 || len(cols) < 16 {
		return func(name string) int {
			for i := range cols {
				if cols[i].Name == name {
					return i
				}
			}
			return -1
		}
	}
	first := make(map[string]int, len(cols))
	for i := range cols {
		if _, ok := first[cols[i].Name]; !ok {
			first[cols[i].Name] = i
		}
	}
	return func(name string) int {
		if i, ok := first[name]; ok {
			return i
		}
		return -1
	}
}

// index returns the position of the named column, or an error that helps with a misspelt name.
func (f Frame) index(name string) (int, error) {
	if i := f.find(name); i >= 0 {
		return i, nil
	}
	return 0, f.noColumn(name)
}

// indices returns the positions of the named columns, or an error for all of those that are not there. The last of
// those that it lists comes with the names that there are.
func (f Frame) indices(names []string) ([]int, error) {
	find := finder(f.cols, len(names))
	at := make([]int, len(names))
	var absent []string
	seen := map[string]bool{}
	for k, name := range names {
		if at[k] = find(name); at[k] < 0 && !seen[name] {
			seen[name] = true
			absent = append(absent, name)
		}
	}
	if len(absent) == 0 {
		return at, nil
	}
	listed := min(len(absent), mostFaults)
	errs := make([]error, 0, listed+1)
	for _, name := range absent[:listed-1] {
		errs = append(errs, fmt.Errorf("no column %q%s", name, f.near(name)))
	}
	errs = append(errs, f.noColumn(absent[listed-1]))
	if more := len(absent) - listed; more > 0 {
		errs = append(errs, fmt.Errorf("and %s more unknown columns", Grouped(int64(more))))
	}
	return nil, errors.Join(errs...)
}

// noColumn is the error for a name that no column has: it lists the nearest names.
func (f Frame) noColumn(name string) error {
	if len(f.cols) == 0 {
		return fmt.Errorf("no column %q: the frame has no columns", name)
	}
	return fmt.Errorf("no column %q%s; the columns are %s", name, f.near(name), usererr.Choices(name, f.Columns()))
}

// near names the column that a name may have been meant for.
func (f Frame) near(name string) string {
	return usererr.Hint(", the nearest is %q", name, f.Columns())
}

// Nearest returns the candidate with the smallest edit distance to a mistyped word, ignoring case. Ties go to the first
// candidate. It returns "" if no candidate is close enough.
//
// A candidate is close enough if it needs at most two edits or, for a long word, edits to at most a third of its
// characters. The edits must also not exceed half the length of the longer of the two strings, so "nn" is close to "n"
// but "x" is not.
func Nearest(word string, candidates []string) string { return usererr.Nearest(word, candidates) }
