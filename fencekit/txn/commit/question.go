package commit

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "How many messages does it cost to commit one transaction?",
	Measure: "messages", Label: "messages per transaction",
	Sizes: []int{2, 4, 6, 8, 10, 12},
}

func formulaTexts(messages string) map[string]string { return map[string]string{"messages": messages} }
