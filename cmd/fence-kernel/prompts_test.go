//go:build unix

package main

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestOnlyAnEarlyAnswerIsHeldBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var gate promptGate
		for _, typing := range []time.Duration{0, earliestAnswer / 2, 3 * time.Second, 0} {
			asked := time.Now()
			if gate.notePrompt(message{}) {
				t.Error("the prompt is not passed on")
			}
			time.Sleep(typing)
			if gate.holdAnswer(message{}) {
				t.Error("the answer is not passed on")
			}
			if got, want := time.Since(asked), max(typing, earliestAnswer); got != want {
				t.Errorf("an answer after %v is passed on after %v, want %v", typing, got, want)
			}
		}
	})
}
