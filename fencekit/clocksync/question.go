package clocksync

import "fence/fencekit/protocol"

var costQuestion = protocol.Question{
	Title:   "How far off is each method's estimate of the time?",
	Measure: "error_ms_p50", Label: "median error of an estimate (ms)", Log: true,
	Sizes: []int{4},
}

func formulaTexts(messages string) map[string]string { return map[string]string{"messages": messages} }

func (c byCristian) formulaTexts() map[string]string {
	texts := map[string]string{"messages": "2n·rounds", "error_ms_p50": "|there−back|/2"}
	if c.several {
		texts["messages"] = "2n·k·rounds"
	}
	if c.oneStamp {
		texts["error_ms_p50"] = "|there+handling−back|/2"
	}
	return texts
}
