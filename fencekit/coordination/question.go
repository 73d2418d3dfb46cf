package coordination

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "How many messages does it cost to coordinate an order?",
	Measure: "messages", Label: "messages per order",
	Sizes: []int{3, 5, 7},
}
