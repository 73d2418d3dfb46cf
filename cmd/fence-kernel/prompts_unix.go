//go:build unix

package main

import (
	"sync"
	"time"
)

// earliestAnswer is the time that GoNB gets after a prompt to become ready for the answer. It is ample for a busy
// machine, and shorter than a person takes to read and type.
const earliestAnswer = 250 * time.Millisecond

// promptGate holds back the answers that come too soon after their prompt. GoNB sends a prompt before it notes who
// waits for the answer, and gives no sign when it has. It drops an answer that arrives in between, as that of a program
// can, and the cell then waits for ever.
//
// Its methods are for [connection.forward]. They return false, so that every message is passed on.
type promptGate struct {
	mu    sync.Mutex
	opens time.Time
}

// notePrompt closes the gate for [earliestAnswer].
func (g *promptGate) notePrompt(message) (isTaken bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.opens = time.Now().Add(earliestAnswer)
	return false
}

// holdAnswer waits until the gate is open.
func (g *promptGate) holdAnswer(message) (isTaken bool) {
	g.mu.Lock()
	opens := g.opens
	g.mu.Unlock()

	time.Sleep(time.Until(opens))
	return false
}
