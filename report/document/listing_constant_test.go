package document

import "testing"

func TestAListingDropsConstantColumnsFirst(t *testing.T) {
	l := &Listing{
		Columns: []Column{{Head: "constant", Optional: true}, {Head: "varying", Optional: true}},
		Rows:    [][]Cell{{{Text: "1"}, {Text: "76"}}, {{Text: "1"}, {Text: "0"}}},
	}
	if columns, dropped := l.place(Screen{Width: 10}); dropped != 1 || columns[0].Head != "varying" {
		t.Errorf("got %v", columns)
	}
}
