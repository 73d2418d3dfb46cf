package ordering

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "How late is a version applied when messages are lost?",
	Measure: "age_ms", Label: "from first sending to applying (ms)",
	Sizes: []int{3}, Knob: "loss", Values: []string{"0", "0.1", "0.2", "0.3"}, Axis: "share of messages lost",
}

func formulaTexts(age string) map[string]string { return map[string]string{"age_ms": age} }
