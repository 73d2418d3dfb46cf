package study

import (
	"math"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/internal/colname"
	"fence/internal/sliceutil"
)

// FromStructs returns a table with a row for each struct and a column for each field, and marks the named columns as
// its parameters, as [From] does. The rows may also be pointers to structs. An empty slice gives only the columns.
//
// A column has its field's name in lower case, with underscores between the words: WorkDestroyed becomes
// work_destroyed, and WaitMs becomes wait_ms, which has a unit. Unexported fields are included, and an embedded struct
// contributes its own fields. An embedded pointer or time.Time counts as one field, and so is refused.
//
// A field must be an integer, a float, a string, a bool or a time.Duration. A named type counts as its underlying
// type, so one that is defined from time.Duration gives integers. FromStructs prints an error and exits if a field has
// any other type, if two fields give the same name, if an integer does not fit in an int64, or if a row is nil.
func FromStructs[T any](rows []T, parameters ...string) Table {
	return From(frameOfStructs(reflect.ValueOf(rows)), parameters...)
}

// frameOfStructs is not generic, so that a notebook cell does not compile it again for each type of row.
func frameOfStructs(slice reflect.Value) frame.Frame {
	rowType := slice.Type().Elem()
	if rowType.Kind() == reflect.Pointer {
		rowType = rowType.Elem()
	}
	if rowType.Kind() != reflect.Struct {
		fail("FromStructs: the rows have type %v; must be structs or pointers to structs", slice.Type().Elem())
	}
	rows := make([]reflect.Value, slice.Len())
	for i := range rows {
		rows[i] = reflect.Indirect(slice.Index(i))
		if !rows[i].IsValid() {
			fail("FromStructs: row %d is nil", i)
		}
	}
	var columns []frame.Column
	fieldOf := map[string]string{}
	for _, field := range flatFields(rowType) {
		name := snakeCase(rowType.FieldByIndex(field.Index).Name)
		if other, taken := fieldOf[name]; taken {
			fail("FromStructs: fields %s and %s both give the column %s; rename one", other, field.Name, name)
		}
		fieldOf[name] = field.Name
		cells := sliceutil.Map(rows, func(row reflect.Value) reflect.Value { return row.FieldByIndex(field.Index) })
		c := fieldColumn(name, field, cells)
		if c.Label() != "" { // the field only shares its name with a result of the lease model
			c = c.WithLabel(colname.Derived(name))
		}
		columns = append(columns, c)
	}
	if columns == nil {
		fail("FromStructs: %v has no fields", rowType)
	}
	return nb.Must(frame.New(columns...))
}

// flatFields returns the fields of a struct, with each embedded struct replaced by its fields. Name and Index are paths
// from the outer struct. Unlike reflect.VisibleFields, it keeps shadowed fields, so that no data is dropped silently.
func flatFields(structType reflect.Type) (fields []reflect.StructField) {
	for i := range structType.NumField() {
		switch field := structType.Field(i); {
		case field.Anonymous && field.Type.Kind() == reflect.Struct && field.Type != reflect.TypeFor[time.Time]():
			for _, inner := range flatFields(field.Type) {
				inner.Name = field.Name + "." + inner.Name
				inner.Index = slices.Concat(field.Index, inner.Index)
				fields = append(fields, inner)
			}
		case field.Name != "_":
			fields = append(fields, field)
		}
	}
	return fields
}

// fieldColumn returns a column with the values of one field.
func fieldColumn(name string, field reflect.StructField, cells []reflect.Value) frame.Column {
	switch zero := reflect.Zero(field.Type); {
	case field.Type == reflect.TypeFor[time.Duration]():
		return frame.ColumnOf(name, cells, func(v reflect.Value) time.Duration { return time.Duration(v.Int()) })
	case zero.CanInt():
		return frame.ColumnOf(name, cells, reflect.Value.Int)
	case zero.CanUint():
		if row := slices.IndexFunc(cells, func(v reflect.Value) bool { return v.Uint() > math.MaxInt64 }); row >= 0 {
			fail("FromStructs: field %s is %d in row %d; must fit in an int64", field.Name, cells[row].Uint(), row)
		}
		return frame.ColumnOf(name, cells, func(v reflect.Value) int64 { return int64(v.Uint()) })
	case zero.Kind() == reflect.Float32:
		// A plain conversion would turn 0.1 into 0.10000000149, which Where("p", 0.1) does not find.
		return frame.ColumnOf(name, cells, func(v reflect.Value) float64 {
			return nb.Must(strconv.ParseFloat(strconv.FormatFloat(v.Float(), 'g', -1, 32), 64))
		})
	case zero.Kind() == reflect.Float64:
		return frame.ColumnOf(name, cells, reflect.Value.Float)
	case zero.Kind() == reflect.String:
		return frame.ColumnOf(name, cells, reflect.Value.String)
	case zero.Kind() == reflect.Bool:
		return frame.ColumnOf(name, cells, reflect.Value.Bool)
	}
	fail("FromStructs: field %s has type %v; must be an integer, a float, a string, a bool or a time.Duration",
		field.Name, field.Type)
	return frame.Column{}
}

// snakeCase converts a Go name such as HTTPWaitMs to http_wait_ms. A single s after an initialism is a plural, as in
// CPUs, and does not start a word.
func snakeCase(name string) string {
	name = regexp.MustCompile(`(\p{Lu})(\p{Lu}(?:[^\P{Ll}s]|s\p{Ll}))`).ReplaceAllString(name, "${1}_$2")
	name = regexp.MustCompile(`([\p{Ll}\d])(\p{Lu})`).ReplaceAllString(name, "${1}_$2")
	return strings.ToLower(name)
}
