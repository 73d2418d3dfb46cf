package frame

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"fence/internal/input/jsonobject"
	"fence/internal/input/table"
	"fence/internal/input/textfile"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// This file reads the tables that are one JSON object, and not a list of rows.

// maxJSONObject bounds such a table, because its text is held in memory whole.
const maxJSONObject = 256 << 20

const useRecords = `write a list of flat rows, such as [{"system": "a", "wait_ms": 410}, …]; ` +
	`in pandas, use json_normalize and to_json(orient="records")`

// errNested is returned for a first row that has a list or an object, if other shapes are allowed.
var errNested = errors.New("the first row is nested")

// readObject reads the whole text as one object.
func (t *jsonTable) readObject() (Frame, error) {
	rest, err := textfile.ReadAtMost(t.text.in.r, maxJSONObject, 0)
	if errors.As(err, new(textfile.TooLong)) {
		return Frame{}, fmt.Errorf("a table that begins with a nested object must have at most 256 MiB; %s", useRecords)
	} else if err != nil {
		return Frame{}, err
	}
	text := append(t.text.in.start, rest...)
	n, err := jsonio.Next(text)
	switch {
	case err != nil:
		return Frame{}, jsonio.WithLine(text, err)
	case len(bytes.TrimSpace(text[n:])) > 0:
		t.options.hasOnlyRows = true
		return t.options.read(bytes.NewReader(text), nil)
	case !utf8.Valid(text):
		return Frame{}, errors.New("the text is not UTF-8: save it as UTF-8")
	}
	t.columns, t.place, t.cells = nil, map[string]int{}, 0
	members := membersOf(string(text))
	var rowLists []jsonobject.Member
	objects := 0
	for _, m := range members {
		if m.Value[0] == '{' {
			objects++
		} else if m.Value[0] == '[' && strings.TrimSpace(m.Value[1:])[0] == '{' {
			rowLists = append(rowLists, m)
		}
	}
	member := func(key string) string {
		if i := slices.IndexFunc(members, func(m jsonobject.Member) bool { return m.Key == key }); i >= 0 {
			return members[i].Value
		}
		return ""
	}
	switch {
	case len(rowLists) == 1:
		if len(members) > 1 {
			t.remark("the rows are those in %s; the other members are ignored", quoted(rowLists[0].Key))
		}
		err = t.addRows(elementsOf(rowLists[0].Value))
	case strings.HasPrefix(member("columns"), "[") && strings.HasPrefix(member("data"), "["):
		err = t.addSplit(elementsOf(member("columns")), elementsOf(member("index")), elementsOf(member("data")))
	case objects == len(members):
		err = t.addObjects(members)
	default:
		err = t.addLists(members)
	}
	if err != nil {
		return Frame{}, fmt.Errorf("%w; %s", err, useRecords)
	}
	return t.frame()
}

func (t *jsonTable) remark(format string, args ...any) {
	t.remarks = append(t.remarks, fmt.Sprintf(format, args...))
}

func membersOf(object string) (members []jsonobject.Member) {
	for key, value := range jsonobject.Members(object) {
		members = append(members, jsonobject.Member{Key: key, Value: value})
	}
	return members
}

// elementsOf returns the JSON of each element of a list, and nil for any other value.
func elementsOf(list string) (elements []string) {
	if !strings.HasPrefix(list, "[") {
		return nil
	}
	for element, rest := jsonobject.Next(list[1:]); element != ""; element, rest = jsonobject.Next(rest) {
		elements = append(elements, element)
	}
	return elements
}

// addCell is like pair for the JSON of a value.
func (t *jsonTable) addCell(j int, raw string) error {
	value := jsonValue{form: jsonFormOf(raw[0]), text: append(t.buffer[:0], raw...)}
	t.buffer = value.text
	if value.form == 0 {
		return fmt.Errorf("%s has the cell %s, which is a list or an object", quoted(t.columns[j].name), quoted(raw))
	}
	if value.form == formString {
		value.text = append(t.buffer[:0], jsonobject.Unquote(raw)...)
	}
	if err := t.pair(j, value); err != nil {
		return fmt.Errorf("%s: %w", quoted(t.columns[j].name), err)
	}
	return nil
}

// addColumn adds a whole column. An empty text is a missing cell.
func (t *jsonTable) addColumn(name string, cells []string) error {
	j, err := t.column([]byte(name))
	for t.rows = 0; err == nil && t.rows < len(cells); t.rows++ {
		if cells[t.rows] != "" {
			err = t.addCell(j, cells[t.rows])
		}
	}
	return err
}

// addMember adds the JSON of a member of the current row. The members of an object become columns of their own.
func (t *jsonTable) addMember(name, raw string) error {
	const longestName, deepest = 1000, 16
	switch {
	case raw[0] == '{' && len(name) <= longestName && strings.Count(name, ".") < deepest:
		for key, value := range jsonobject.Members(raw) {
			if err := t.addMember(name+"."+key, value); err != nil {
				return err
			}
		}
		return nil
	case jsonFormOf(raw[0]) == 0:
		raw = jsonobject.Quote(string(jsonobject.Compact([]byte(raw))))
	}
	j, err := t.column([]byte(name))
	if err != nil {
		return err
	}
	return t.addCell(j, raw)
}

func (t *jsonTable) addRows(rows []string) error {
	for _, row := range rows {
		if row[0] != '{' {
			return fmt.Errorf("found %s among the rows", quoted(row))
		}
		for key, value := range jsonobject.Members(row) {
			if err := t.addMember(key, value); err != nil {
				return err
			}
		}
		if err := t.endRow(); err != nil {
			return err
		}
	}
	return nil
}

// addLists adds a column for each list. Any other value holds for all rows.
func (t *jsonTable) addLists(members []jsonobject.Member) error {
	first := slices.IndexFunc(members, func(m jsonobject.Member) bool { return m.Value[0] == '[' })
	rows := 1
	if first >= 0 {
		rows = len(elementsOf(members[first].Value))
	}
	repeated := 0
	for _, m := range members {
		cells := elementsOf(m.Value)
		if m.Value[0] != '[' {
			if repeated += rows * (len(m.Value) + 8); repeated > maxJSONObject {
				return errors.New("the single values are too many or too long to repeat in every row")
			}
			cells = slices.Repeat([]string{m.Value}, rows)
		} else if len(cells) != rows {
			return fmt.Errorf("the list %s has %s, but %s has %d", quoted(m.Key), Counted(len(cells), "value"),
				quoted(members[first].Key), rows)
		}
		if err := t.addColumn(m.Key, cells); err != nil {
			return err
		}
	}
	return nil
}

// addSplit adds a table that pandas has written with orient="split".
func (t *jsonTable) addSplit(names, index, rows []string) error {
	columns := make([][]string, len(names))
	for i, row := range rows {
		cells := elementsOf(row)
		if len(cells) != len(names) {
			return fmt.Errorf(`row %d of "data" has %s, but "columns" has %d`, i+1, Counted(len(cells), "value"),
				len(names))
		}
		for j, cell := range cells {
			columns[j] = append(columns[j], cell)
		}
	}
	if index != nil && len(index) != len(rows) {
		return fmt.Errorf(`"index" has %s, but "data" has %d`, Counted(len(index), "value"), len(rows))
	}
	for j, name := range names {
		if name[0] == '"' {
			names[j] = jsonobject.Unquote(name)
		}
	}
	err := t.addIndex(index, names)
	for j := 0; err == nil && j < len(names); j++ {
		err = t.addColumn(names[j], columns[j])
	}
	return err
}

// addIndex adds the JSON of the rows' labels as a column, unless they only count from 0.
func (t *jsonTable) addIndex(labels, names []string) error {
	if countFromZero(labels) {
		return nil
	}
	name := unusedName("index", names)
	t.remark("%s are read as columns, and the labels of the rows as the column %s", textutil.Few(names, 3, "and"), name)
	return t.addColumn(name, labels)
}

func countFromZero(labels []string) bool {
	for i, label := range labels {
		if n, err := strconv.Atoi(strings.Trim(label, `"`)); err != nil || n != i {
			return false
		}
	}
	return true
}

// addObjects adds an object for each column, which maps the label of a row to its cell, as pandas writes by default.
// With orient="index", the objects are rows. They then count from 0, or one mixes texts with numbers.
func (t *jsonTable) addObjects(members []jsonobject.Member) error {
	keys := mapped(members, func(m jsonobject.Member) string { return m.Key })
	if first := membersOf(members[0].Value); len(first) > 0 && !isFloat(first[0].Key) &&
		(countFromZero(keys) || mixesTextAndNumbers(first)) {
		names := mapped(first, func(m jsonobject.Member) string { return m.Key })
		if err := t.addIndex(mapped(keys, jsonobject.Quote), names); err != nil {
			return err
		}
		t.rows = 0
		return t.addRows(mapped(members, func(m jsonobject.Member) string { return m.Value }))
	}
	labels, columns, err := alignCells(members)
	if err == nil && !countFromZero(labels) {
		err = t.addIndex(mapped(labels, jsonobject.Quote), keys)
	}
	for j := 0; err == nil && j < len(keys); j++ {
		err = t.addColumn(keys[j], columns[j])
	}
	t.rows = len(labels)
	return err
}

// alignCells returns the labels in some objects, and for each object its cells in their order.
func alignCells(members []jsonobject.Member) (labels []string, columns [][]string, err error) {
	var rowOf map[string]int // only needed once an object has its labels in another order
	for j, m := range members {
		if len(labels)*len(members) > max(sparseCells, sparseShare*len(m.Value)*len(members)) {
			return nil, nil, errors.New("the objects have hardly any key in common")
		}
		cells, row := make([]string, len(labels)), 0
		for label, cell := range jsonobject.Members(m.Value) {
			if j > 0 && (row >= len(labels) || labels[row] != label) {
				if rowOf == nil {
					rowOf = make(map[string]int, len(labels))
					for i, known := range labels {
						rowOf[known] = i
					}
				}
				if _, isKnown := rowOf[label]; !isKnown {
					rowOf[label] = len(labels)
				}
				row = rowOf[label]
			}
			if row == len(labels) {
				labels, cells = append(labels, label), append(cells, "")
			}
			if cells[row] != "" {
				return nil, nil, fmt.Errorf("%s has the key %s twice", quoted(m.Key), quoted(label))
			}
			cells[row], row = cell, row+1
		}
		columns = append(columns, cells)
	}
	if !countFromZero(labels) && len(sliceutil.Distinct(labels)) < len(labels) {
		return nil, nil, fmt.Errorf("%s has a key twice", quoted(members[0].Key))
	}
	return labels, columns, nil
}

func isFloat(text string) bool {
	_, err := parseFloat(text)
	return err == nil
}

func mixesTextAndNumbers(members []jsonobject.Member) bool {
	has := func(form jsonForm) bool {
		return slices.ContainsFunc(members, func(m jsonobject.Member) bool {
			return jsonFormOf(m.Value[0]) == form && !table.IsGap(strings.Trim(m.Value, `"`))
		})
	}
	return has(formString) && has(formNumber)
}
