package consensus

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "How many messages does it cost to elect a leader and issue a few tokens?",
	Measure: "messages", Label: "messages per run, without heartbeats",
	Sizes: []int{1, 3, 5, 7, 9},
}
