package arrowio

import (
	"fmt"

	"github.com/apache/arrow-go/v18/arrow"

	"fence/fencekit/frame"
	"fence/internal/jsonio"
)

// roleKey is the key of a column's role in its field metadata. The value is JSON, as in a [frame.Schema].
const roleKey = "fence.role"

// labelKey is the key of a column's label in its field metadata.
const labelKey = "fence.label"

// encodeRole returns the value for roleKey, which is empty for the zero role.
func encodeRole(r frame.Role) (string, error) {
	if r == (frame.Role{}) {
		return "", nil
	}
	data, err := jsonio.Marshal(r)
	return string(data), err
}

// restoreRoles gives the columns the roles that their fields store.
func restoreRoles(columns []frame.Column, fields []arrow.Field) error {
	var schema frame.Schema
	for i, field := range fields {
		c := frame.ColumnSchema{Name: field.Name, Kind: columns[i].Kind(), Meta: columns[i].Meta}
		if value, ok := field.Metadata.GetValue(roleKey); ok {
			if err := jsonio.Unmarshal([]byte(value), &c.Role); err != nil {
				return fmt.Errorf("column %q: the metadata %q: %w", field.Name, roleKey, err)
			}
		}
		schema.Columns = append(schema.Columns, c)
	}
	// Decoding a schema recovers the roles in a file of an older Fence. If the names are invalid, frame.New says so.
	if data, err := schema.MarshalJSON(); err == nil {
		if err := schema.UnmarshalJSON(data); err != nil {
			return err
		}
	}
	for i := range columns {
		columns[i] = columns[i].WithRole(schema.Columns[i].Role)
	}
	return nil
}
