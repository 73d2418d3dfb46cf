package history

import (
	"fmt"
	"strings"
	"testing"
)

func TestHoldsOfLocksAreTheShortest(t *testing.T) {
	l, err := Read([]byte(`{:process 1 :type :invoke :f :acquire :value "x" :time 0}
		{:process 1 :type :ok :f :acquire :time 1000000}
		{:process 2 :type :invoke :f :try_lock :value "x"} {:process 2 :type :ok :f :try_lock :value false}
		{:process 3 :type :invoke :f :acquire :value "x"} {:process 3 :type :info :f :acquire}
		{:process :nemesis :type :info :f :start}
		{:process 1 :type :invoke :f :release :time 2000000} {:process 1 :type :ok :f :release :time 3000000}`))
	if err != nil {
		t.Fatal(err)
	}
	if got, want := fmt.Sprint(l.Events), "[1 | client1 | begin | lock=x 2 | client1 | end | lock=x]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestWhichReleaseEndsAHold(t *testing.T) {
	for _, c := range [][2]string{ // process, f and the type of the answer, after process 0 has acquired
		{"0 release fail, 1 acquire ok, 0 release ok", "begin0 begin1 end0"},
		{"0 release ok :value false, 1 acquire ok", "begin0 begin1"},
		{"0 release info, 1 acquire ok", "begin0 end0 begin1"},
		{"1 release fail, 1 acquire ok", "begin0 begin1"},
		{"5 release ok, 1 acquire ok", "begin0 end0 begin1"},
		{"5 release ok, 1 acquire ok, 0 release ok", "begin0 end5 begin1 end0"},
	} {
		text, got := "", ""
		for call := range strings.SplitSeq("0 acquire ok, "+c[0], ", ") {
			w := strings.SplitN(call, " ", 3)
			text += fmt.Sprintf("{:process %s :f :%s :type :invoke} {:process %[1]s :f :%s :type :%s}", w[0], w[1], w[2])
		}
		for _, e := range logOf(t, text).Events {
			got += " " + string(e.Kind) + strings.TrimPrefix(e.Actor, "client")
		}
		if got[1:] != c[1] {
			t.Errorf("%s: got%s, want %s", c[0], got, c[1])
		}
	}
}
