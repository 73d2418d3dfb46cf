package locks

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "Which default leases let a second client in when the holder pauses?",
	Measure: "both_held", Label: "times per run that two clients act as holder",
	Sizes: []int{3}, Fixed: map[string]string{"pause": "45s"},
}
