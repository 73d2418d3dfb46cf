package usererr_test

import (
	"errors"
	"fmt"
	"io"
	"testing"

	"fence/internal/usererr"
)

func ExamplePlain() {
	const pkg usererr.Op = "trace"
	err := fmt.Errorf("%s: %w", "trace", pkg.In("read").Errorf("line %d: no time", 2)) // a file of the package's name
	fmt.Println(err)
	fmt.Println(usererr.Plain(err))
	// Output:
	// trace: trace: read: line 2: no time
	// trace: line 2: no time
}

func TestBothTexts(t *testing.T) {
	const pkg usererr.Op = "p"
	value := &usererr.Error{Op: pkg, Value: `"x"`, Err: io.EOF}
	for _, c := range []struct {
		err         error
		text, plain string
	}{
		{value, `p: "x": EOF`, `"x": EOF`},
		{usererr.Bare(value), `"x": EOF`, `"x": EOF`},
		{pkg.Errorf(`a = "x": %w`, value), `p: a = "x": p: "x": EOF`, `a = "x": EOF`},
		{errors.Join(value, value), "p: \"x\": EOF\np: \"x\": EOF", "\"x\": EOF\n\"x\": EOF"},
		{usererr.Causes(errors.Join(fmt.Errorf("line 1: %w", value), io.EOF)), "p: \"x\": EOF\nEOF", "\"x\": EOF\nEOF"},
		{&usererr.Error{Op: pkg, Parameter: "a", Value: "1", Err: io.EOF}, "p: a = 1: EOF", "a = 1: EOF"},
		{pkg.Errorf("%v: %w!", usererr.Words{Go: "client 0", Plain: "C1"}, value), `p: client 0: p: "x": EOF!`, `C1: "x": EOF!`},
	} {
		if text, plain := c.err.Error(), usererr.Plain(c.err); text != c.text || plain != c.plain || !errors.Is(c.err, io.EOF) {
			t.Errorf("got %q and %q, want %q and %q, and the cause", text, plain, c.text, c.plain)
		}
	}
}

func TestParameterIsFoundByItsName(t *testing.T) {
	refused := usererr.Parameter("lease").Errorf("%s: must be above renew = 1s", "0s")
	if got, want := usererr.Plain(refused), "lease = 0s: must be above renew = 1s"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	err := usererr.Op("p").Errorf("row 1: %w", errors.Join(io.EOF, fmt.Errorf("P2: %w", refused)))
	for name, want := range map[usererr.Parameter]bool{"lease": true, "renew": false, "ease": false} {
		if got := name.IsRefusedBy(err); got != want {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
}
