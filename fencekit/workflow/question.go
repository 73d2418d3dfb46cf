package workflow

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "Is the trip booked twice when the provider's answer is lost?",
	Measure: "bookings", Label: "bookings of one trip", Twins: true,
	Sizes: []int{4}, Knob: "lost", Values: []string{"0", "1", "2", "3"}, Axis: "agents that get no answer",
}
