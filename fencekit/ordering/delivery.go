package ordering

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"fence/internal/input/textfile"
	"fence/internal/jsonio"
)

// Delivery is a change as a broker delivers it, perhaps late and more than once.
type Delivery struct {
	ID      string `json:"id"`     // the same each time that the change is delivered
	Entity  string `json:"entity"` // whose version it is
	Version int64  `json:"version"`
	Payload string `json:"-"` // the field payload, as compact JSON
}

// MaxPayload is the largest payload that [ReadDeliveries] takes, in bytes.
const MaxPayload = 64 << 10

// ReadDeliveries reads deliveries, a JSON object a line, in the order in which they came. It passes over empty lines and other fields.
// The error names every line that is wrong, as "orders.ndjson: line 3: version = 0: must be 1 or more".
func ReadDeliveries(r io.Reader, name string) ([]Delivery, error) {
	type place struct{ line, at int }
	var all []Delivery
	var errs []error
	first := map[string]place{} // of each id
	for l, err := range textfile.Lines(r, 2*MaxPayload) {
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", name, err))
			break
		}
		if strings.TrimSpace(l.Text) == "" {
			continue
		}
		line := l.Number
		d, err := readDelivery([]byte(l.Text))
		if before, known := first[d.ID]; err == nil && known && all[before.at] != d {
			err = fmt.Errorf("id = %q: is already used by a different change in line %d: ids must be unique",
				d.ID, before.line)
		} else if err == nil && !known {
			first[d.ID] = place{line, len(all)}
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: line %d: %w", name, line, err))
			continue
		}
		all = append(all, d)
	}
	return all, errors.Join(errs...)
}

func readDelivery(line []byte) (Delivery, error) {
	var d struct {
		Delivery
		Payload json.RawMessage `json:"payload"`
	}
	if err := jsonio.Unmarshal(line, &d); err != nil {
		return Delivery{}, fmt.Errorf("must be a JSON object with id, entity, version and payload: %w", err)
	}
	var payload bytes.Buffer
	_ = json.Compact(&payload, d.Payload) // Unmarshal has checked it, and one that is missing stays empty
	d.Delivery.Payload = payload.String()
	return d.Delivery, d.Validate()
}

// Validate returns everything that is wrong with a delivery, in a line.
func (d Delivery) Validate() error {
	var wrong []string
	if d.ID == "" {
		wrong = append(wrong, "id is missing: must name the change")
	}
	if d.Entity == "" {
		wrong = append(wrong, "entity is missing: must be the key of the entity that changed")
	}
	if d.Version < 1 {
		wrong = append(wrong, fmt.Sprintf("version = %d: must be 1 or more", d.Version))
	}
	if n := len(d.Payload); n > MaxPayload {
		wrong = append(wrong, fmt.Sprintf("payload has %d bytes: must have %d at most", n, MaxPayload))
	}
	if wrong == nil {
		return nil
	}
	return errors.New(strings.Join(wrong, "; "))
}
