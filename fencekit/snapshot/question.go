package snapshot

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "How many markers does a snapshot cost?",
	Measure: "markers", Label: "markers per snapshot",
	Sizes: []int{2, 4, 6, 8, 10, 12}, Fixed: map[string]string{"density": "1"},
}

var onePerChannel = map[string]string{"markers": "1 per channel"}
