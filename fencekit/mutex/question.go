package mutex

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "How many messages does one entry to the critical section cost?",
	Measure: perEntry, Label: "messages per entry",
	Sizes: []int{2, 4, 6, 8, 10, 12}, Fixed: map[string]string{"load": "1.0"},
}

// formulaTexts returns the texts of the formulas of costs. An empty one is a delay that the source does not give.
func formulaTexts(messages, entering, handingOver string) map[string]string {
	texts := map[string]string{perEntry: messages}
	if entering != "" {
		texts[entryDelay] = entering
	}
	if handingOver != "" {
		texts[handover] = handingOver
	}
	return texts
}
