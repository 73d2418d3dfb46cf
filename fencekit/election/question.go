package election

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "How many messages does an election cost?",
	Measure: perElection, Label: "messages per election",
	Sizes: []int{2, 4, 6, 8, 10, 12}, Fixed: map[string]string{"starters": "1"},
}

func formulaTexts(messages string) map[string]string { return map[string]string{perElection: messages} }
