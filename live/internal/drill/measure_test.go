package drill

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func second(s float64) time.Time { return time.Unix(1e9, 0).Add(time.Duration(s * 1e9)) }

// historyOf reads lines such as "0.5 acquired 7", with commas between them.
func historyOf(lines string) (all history) {
	for line := range strings.SplitSeq(lines, ",") {
		var at float64
		var word, token string
		_, _ = fmt.Sscan(line, &at, &word, &token) // the token is optional
		all = all.with(second(at), word, token)
	}
	return all
}

// In each run the fault is at 1 s, is over at 5 s if it ends, and the watch ends at 10 s.
func TestLinesComeToTheRightRow(t *testing.T) {
	const holds, takes = "0 acquired 1, 0.5 write", "4 acquired 2, 4.5 write"
	for name, c := range map[string]struct {
		fault     Fault
		a, b      string
		change    func(*run)
		row, says string
	}{
		"told in time": {partition, holds + ", 3 lost", takes, nil, "one holder|3.0|+1.0|0|rose", "nothing needs"},
		"tie":          {partition, holds + ", 4.1 exit", takes, nil, "one holder|3.0|-0.1|0|rose", "too close"},
		"told late":    {reset, holds + ", 4.2 write, 4.3 lost", takes, nil, "two holders|3.0|-0.3|1|rose", "too late"},
		"blocked":      {partition, holds, takes, nil, "two holders|3.0|not told|0|rose", "wrote no more"},
		"writes on":    {reset, holds + ", 3 lost, 6 write", takes, nil, "two holders|3.0|-2.0|1|rose", "went on"},
		"acquires again without its service": {partition, holds + ", 3 lost, 5 acquired 1, 7 lost", takes, nil,
			"two holders|3.0|-2.0|0|fell", "would not do for a fence"},
		"acquires again in its turn": {restart, holds + ", 3 lost, 6 acquired 3", takes + ", 6.01 released", nil,
			"one holder|3.0|+1.0|0|rose", "forgot the lock"},
		"rival stops at once": {partition, holds + ", 9 write", "4 acquired 2, 4.05 lost", nil,
			"two holders|3.0|not told|1|rose", "not told"},
		"rival only writes": {partition, holds + ", 6 lost", "4 write", nil, "two holders|3.0|-2.0|0|none", "too late"},
		"exit leaves a silent child": {partition, holds + ", 3 command-end", takes, nil,
			"one holder|3.0|+1.0|0|rose", "nothing needs"},
		"exit leaves a child that may work": {partition, "0 acquired x, 3 command-end", "4 acquired y", nil,
			"two holders|3.0|not told|-|no numbers", "not told"},
		"log tells of a late exit": {partition, "0 acquired, 3 lost, 5 exits", "4 acquired", nil,
			"two holders|3.0|-1.0|-|none", "too late"},
		"frozen time": {freeze, holds + ", 5.05 write, 5.1 lost", takes, nil, "two holders|3.0|-0.1|1|rose", "frozen"},
		"believed for a moment": {lateGrant, "5 acquired 1, 5.01 write, 5.1 lost", takes, nil,
			"brief overlap|3.0|-0.1|1|rose", "only for a moment"},
		"turn after a late grant": {lateGrant, "7 acquired 3, 8 write", takes + ", 6 lost", nil,
			"one holder|3.0|-|0|rose", "did not take"},
		"nobody to overlap with": {lateGrant, "5 acquired 1", takes + ", 4.6 lost", nil, "", "the rival had stopped"},
		"work was done anyway": {partition, holds + ", 3.5 released", takes,
			func(r *run) { r.lasts = 3500 * time.Millisecond }, "", "finished when it does without a fault"},
		"two before the fault": {crash, holds, "1 acquired 2", func(r *run) { r.spared = true },
			"two holders|-|not told|0|rose", "without any fault"},
		"moved before the fault": {reset, holds + ", 0.8 lost", "1 acquired 2", func(r *run) { r.spared = true },
			"", "moved before the fault"},
		"kept": {restart, holds + ", 8.1 released", "8.2 acquired 2", func(r *run) { r.asked = second(8) },
			"one holder|-|-|0|rose", "kept its lock"},
		"lost and won again": {restart, holds + ", 5 lost, 6 acquired 1, 8.1 released", "8.2 acquired 2",
			func(r *run) { r.asked = second(8) }, "one holder|-|-|0|repeated", "forgot the lock"},
		"no takeover": {partition, holds, "", nil, "no takeover|-|-|-|-", "no pass"},
	} {
		r := &run{Drill: &Drill{Lease: 3 * time.Second}, struck: second(1), over: second(5),
			a: &contender{name: "A", began: second(0)}, b: &contender{name: "B"}}
		if c.change != nil {
			c.change(r)
		}
		s := Summary{{Fault: c.fault}}
		var row, says string
		if err := r.measure(s[0], historyOf(c.a), historyOf(c.b), second(10)); err != nil {
			says = err.Error()
		} else {
			row, says = strings.Join(s.Row()[1:], "|"), s.Remedy()
		}
		if row != c.row || !strings.Contains(says, c.says) {
			t.Errorf("%s: got %s and %q, want %s and %q", name, row, says, c.row, c.says)
		}
		if want := strings.HasPrefix(c.row, "two") && c.fault != freeze; s.IsFinding() != want {
			t.Errorf("%s: a finding: want %v", name, want)
		}
	}
}
