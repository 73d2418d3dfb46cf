package scenario_test

import (
	"context"
	"fmt"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/scenario"
)

// A scenario of two processes: who writes one expects something, and is told whether it is so.
func Example() {
	s, err := scenario.Read(strings.NewReader(`
title: A message and its receipt
nodes: [P1, P2]
processes:
  P1: [{local: A}, {send: B, message: m1, to: P2, after: 5ms}]
  P2: [{local: D, after: 2ms}, {recv: C, message: m1}]
expect: [A -> C, D -> C, A -> D]
`), "hello.yaml")
	if err != nil {
		fmt.Println(err)
		return
	}
	r, err := s.Run()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(r.Verdict)
	for _, e := range r.Expected {
		fmt.Println(e.Verdict)
	}
	// Output:
	// every step happens: OK: all 4 steps happened, and nothing was pending at 15ms
	// A -> C: OK: the events are ordered by the path A -> B -> C
	// D -> C: OK: the events are ordered by the path D -> C
	// A -> D: Violated: A and D are concurrent, so neither could have influenced the other
}

// The worked example of vector clocks, and what a late message changes: times, and not a single stamp.
func ExampleScenario_Set() {
	s, err := scenario.Load("three-processes")
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, delay := range []string{"10ms", "80ms"} {
		late := frame.Must(s.Set("m1.delay", delay))
		r := frame.Must(late.Run())
		f := frame.Must(r.Frame())
		fmt.Print(frame.Must(f.Select("at_ms", "id", "lamport", "vector")))
	}
	// Output:
	// at_ms  id  lamport  vector
	//     5  A         1  [1,0,0]
	//    10  B         2  [2,0,0]
	//    12  E         1  [0,0,1]
	//    20  C         3  [2,1,0]
	//    25  D         4  [2,2,0]
	//    35  F         5  [2,2,2]
	// at_ms  id  lamport  vector
	//     5  A         1  [1,0,0]
	//    10  B         2  [2,0,0]
	//    12  E         1  [0,0,1]
	//    90  C         3  [2,1,0]
	//    95  D         4  [2,2,0]
	//   105  F         5  [2,2,2]
}

// An expectation that holds in the run, and not in every order: nobody waits for the rumour.
func ExampleScenario_Explore() {
	s := frame.Must(scenario.Read(strings.NewReader(`
nodes: [A, B]
processes:
  A: [{send: a, message: rumour, to: B}]
  B: [{local: b}]
expect: [a || b]
`), "rumour.yaml"))
	fmt.Println(frame.Must(s.Run()).Expected[0].Verdict)
	x := frame.Must(s.Explore(context.Background(), scenario.ExploreOptions{Count: true}))
	fmt.Println(x.Expected[0].Verdict)
	fmt.Println(strings.Join(x.Expected[0].Counterexample.Moves, ", "))
	fmt.Printf("%d executions, %d states, %g interleavings\n", x.Executions, x.States, x.Interleavings)
	// Output:
	// a || b: OK: a and b are concurrent, so neither could have influenced the other
	// a || b: Violated: after 5 moves, the events are ordered by the path a -> B receives rumour -> b
	// start A, start B, A does a, rumour from A arrives at B, B does b
	// 2 executions, 12 states, 9 interleavings
}

// What is wrong is said all at once, with its line.
func ExampleRead() {
	_, err := scenario.Read(strings.NewReader(`nodes: [P1, P2]
network:
  - {rule: loss, p: 1.5}
processes:
  P1: [{send: A, message: m1, to: P3}]
  P2: [{recv: B, message: m2, after: -1s}]
`), "s.yaml")
	fmt.Println(err)
	// Output:
	// s.yaml: line 3: p: is "1.5"; must be a number within [0, 1]
	// s.yaml: line 5: to: there is no node "P3" (did you mean "P1"?); must be one of P1, P2
	// s.yaml: line 6: after: -1s is negative; must be 0 or more
	// s.yaml: line 6: message: there is no message "m2" (did you mean "m1"?); must be one of m1
}
