package trace

import (
	"strings"
	"testing"
)

func TestTheHighestTokenOfARefusal(t *testing.T) {
	const (
		writes = "0 | S | applied | by=a token=3 obj=x\n1 | S | applied | by=b token=4 obj=x\n"
		read   = "2 | S | read | by=c token=5 obj=x\n"
		undone = "2 | S | fence-undone | token=4 obj=x\n"
	)
	for _, c := range []struct {
		name, params, events string
		want                 int64
	}{
		{"a read", "", read, 5},
		{"a fence on writes", `{"fence":"writes"}`, read, 4},
		{"an unguarded read", `{"set":{"read":"plain"}}`, read, 4},
		{"a guarded read", `{"set":{"read":"plain","c.read":"guarded"}}`, read, 5},
		{"a rollback", "", undone, 3},
		{"a forgotten fence", "", undone + "3 | S | applied | by=c token=2 obj=x\n", 2},
	} {
		l, err := Read(strings.NewReader(writes + c.events + "9 | S | refused | by=d token=1 obj=x\n"))
		if err != nil {
			t.Fatal(err)
		}
		l.Header.Params = []byte(c.params)
		arrivals := ReadStory(l).Arrivals
		if got := arrivals[len(arrivals)-1].Highest; got != c.want {
			t.Errorf("%s: got %d, want %d", c.name, got, c.want)
		}
	}
}
