package yamlfile_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"fence/internal/input/yamlfile"
	"fence/internal/jsonio"
)

func ExampleRead() {
	for _, text := range []string{"a:\n\u00a0\u00a0b:\u00a0c\u00a0d\n---\n", "a:\n\tb: c\n", "a:\n  b: \xe4\n", "a: 1\n---\n---\nb: 2\n", "# a\n",
		"```yaml\na: 1\n```\n", "// exported today\n{\"a\": 1}"} {
		top, err := yamlfile.Read(strings.NewReader(text), 100, "a")
		if err != nil {
			fmt.Println(err)
			continue
		}
		fmt.Printf("%+q\n", top.Content[1].Content[1].Value)
	}
	// Output:
	// "c\u00a0d"
	// line 2: is indented with a tab; YAML must be indented with spaces
	// line 2: byte 0xe4 is not UTF-8; save the file as UTF-8
	// line 3: a second YAML document begins; the file must have only one
	// the file is empty; must have a
	// line 1: ``` is a Markdown code fence; keep only the YAML between the fences
	// line 1: neither JSON nor YAML has comments with // or /*; delete the comment
}

func TestBrokenJSONGetsAnErrorAboutJSON(t *testing.T) {
	for text, want := range map[string]int{`{"a":"1" "b":true}`: 9, `{"a":1}}`: 7} {
		_, err := yamlfile.Read(strings.NewReader(text), 100, "a")
		if e, ok := errors.AsType[*jsonio.Error](err); !ok || e.Offset != want {
			t.Errorf("%s: got %v, want an error at offset %d", text, err, want)
		}
	}
}
