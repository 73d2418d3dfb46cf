package history

import (
	"fmt"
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
