package txn

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "Which scheme keeps its throughput as contention grows?",
	Measure: "commits_per_s", Label: "throughput [commits/s]",
	Sizes: []int{4}, Knob: "contention", Values: []string{"0", "0.25", "0.5", "0.75", "1"},
	Axis: "contention [operations of a transaction per item]",
}
