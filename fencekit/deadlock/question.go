package deadlock

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "Which strategy against deadlock keeps its throughput as contention grows?",
	Measure: "commits_per_s", Label: "throughput [commits/s]",
	Sizes: []int{4}, Knob: "contention", Values: []string{"0", "0.25", "0.5", "0.75", "1"},
	Axis: "contention [operations of a transaction per item]",
}

// zeroText is the text of the formula that none returns.
func zeroText(measure string) map[string]string { return map[string]string{measure: "0"} }
