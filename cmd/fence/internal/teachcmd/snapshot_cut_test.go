package teachcmd_test

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

const fourProcesses = `nodes: [P1, P2, P3, P4]
processes:
  P1: [{local: a}, {send: b, to: P3}, {recv: c, message: k}]
  P2: [{send: d, to: P3}, {local: e}]
  P3: [{recv: f, message: b}, {recv: g, message: d}, {send: h, to: P4}]
  P4: [{local: i}, {recv: j, message: h}, {send: k, to: P1}]
`

// The events a and b share an instant, so only their names can separate them.
func TestACutIsGivenByEvents(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "cut.yaml", fourProcesses)
	for at, want := range map[string]struct {
		code int
		rows string
	}{
		"P1=a,P2=d,P3=f,P4=i": {1, "b,P1,P3,\"received, not sent\""},
		"P1=b,P2=d,P3=f,P4=i": {0, "d,P2,P3,in transit"},
		"b,e,h,i":             {0, "h,P3,P4,in transit"},
		"P1=a,1s":             {1, "k,P4,P1,in transit"},
		"P1=d,1s":             {2, ""},
		"P1=a,b,1s":           {2, ""},
		"a,d,f":               {2, ""},
	} {
		r := Fence("snapshot", "cut", "cut.yaml", "--at", at, "-f", "csv")
		if r.Code != want.code || !strings.Contains(r.Out, want.rows) {
			t.Errorf("--at %s: got %+v, want %+v", at, r, want)
		}
	}
	Says(t, "snapshot cut cut.yaml --at 2", "time 2 ms")
	Says(t, "snapshot cut cut.yaml --at b,e,h,i -f svg", "(end)", ">cut<")
}

func TestAMessageNamedLikeAMarkerGetsARemark(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, want := range map[string]bool{"marker": true, "Token": true, "M": true, "m": false, "m1": false} {
		WriteFile(t, "x.yaml", "nodes: [A, B]\ninitiator: A\nsaved: {A: 4, B: 1}\n"+
			"channels: {A->B: [], B->A: [7, "+name+", 5]}\n")
		out := MustRun(t, "snapshot", "solve", "x.yaml")
		if got := strings.Contains(out, `"`+name+`"`); got != want || !strings.Contains(out, "B→A={}") {
			t.Errorf("%s: remark = %t, want %t, and nothing recorded:\n%s", name, got, want, out)
		}
	}
}
