package document_test

import (
	"log"
	"os"

	"fence/report/document"
)

func Example() {
	d := document.Of(document.Paragraph("Fencing destroys <nothing>."),
		&document.Table{Labels: 1, Head: []string{"posture", "destroyed"}, Rows: [][]string{{"check", "11"}, {"fencing", "0"}}})
	for _, format := range []string{"txt", "md"} {
		if err := d.Write(os.Stdout, format, document.Screen{}); err != nil {
			log.Fatal(err)
		}
	}
	// Output:
	// Fencing destroys <nothing>.
	//
	// posture  destroyed
	// check           11
	// fencing          0
	// Fencing destroys &lt;nothing>.
	//
	// | posture | destroyed |
	// | :--- | ---: |
	// | check | 11 |
	// | fencing | 0 |
}
