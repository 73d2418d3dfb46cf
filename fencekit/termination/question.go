package termination

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "How many messages does it cost to detect termination?",
	Measure: "control_messages", Label: "control messages per run",
	Sizes: []int{2, 4, 6, 8, 10, 12}, Fixed: map[string]string{"jobs": "20"},
}
