package usererr

import (
	"strconv"
	"strings"
	"testing"
	"time"
)

func TestRespell(t *testing.T) {
	for _, c := range []struct{ hint, want string }{
		{Respell("20,000", strconv.Atoi), "20000"},
		{Respell("1,000,000", strconv.Atoi), "1000000"},
		{Respell("1,5", strconv.Atoi), ""},
		{Respell("many", strconv.Atoi), ""},
		{Respell("-1", strconv.Atoi), ""},
		{Respell("0,125", ParseFloat), "0.125"},
		{Respell("1,2345", ParseFloat), "1.2345"},
		{Respell("1,2,3", ParseFloat), ""},
		{Respell("1,5s", time.ParseDuration), "1.5s"},
		{Respell("1,500ms", time.ParseDuration), "1500ms"},
		{Respell("1s,2s", time.ParseDuration), ""},
	} {
		if got := strings.TrimSuffix(strings.TrimPrefix(c.hint, "; did you mean "), "?"); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
