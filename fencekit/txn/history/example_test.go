package history_test

import (
	"fmt"
	"os"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/txn/history"
)

// Write skew: each reads what the other then changes.
func Example() {
	l, _ := history.Parse("r1(x) r2(y) w1(y) w2(x) c1 c2")
	fmt.Println(history.Serialisable(l).Sentence)
	// Output: the conflicts form the cycle T1 → T2 → T1. T1 read x without seeing T2's write. T2 read y without seeing T1's write
}

func ExampleWriteEDN() {
	l, _ := history.Parse("w1(x) c1")
	_ = history.WriteEDN(os.Stdout, l)
	// Output:
	// {:index 0, :time 0, :type :invoke, :process 0, :f :txn, :value [[:append "x" 1]], :fence/txn "T1"}
	// {:index 1, :time 1000000, :type :ok, :process 0, :f :txn, :value [[:append "x" 1]], :fence/txn "T1"}
	// {:index 2, :time 1000000, :type :invoke, :process 1, :f :txn, :value [[:r "x" nil]], :fence/txn "final"}
	// {:index 3, :time 1000000, :type :ok, :process 1, :f :txn, :value [[:r "x" [1]]], :fence/txn "final"}
}

func ExampleThreeTransactions() {
	all := frame.Must(history.ThreeTransactions(2))
	where := func(f frame.Frame, column string, is bool) frame.Frame {
		return frame.Must(frame.Where(f, column, func(b bool) bool { return b == is }))
	}
	results := make([]int64, 6)
	for i := range results {
		results[i], _ = frame.Cell[int64](where(all, "serial", true), "x", i)
	}
	slices.Sort(results)
	five, _ := frame.Cell[string](frame.Must(frame.Where(all, "x", func(x int64) bool { return x == 5 })), "history", 0)
	lucky, _ := frame.Cell[string](where(where(all, "serial_value", true), "serialisable", false), "history", 0)
	fmt.Println("serial results:", slices.Compact(results))
	fmt.Println("a wrong value:", five)
	fmt.Println("a right value in a wrong order:", lucky)
	// Output:
	// serial results: [0 1 2 3]
	// a wrong value: r2(X=2) w1(X=0) w2(X=3) r3(X=3) w3(X=5)
	// a right value in a wrong order: w1(X=0) r2(X=0) r3(X=0) w2(X=1) w3(X=2)
}
