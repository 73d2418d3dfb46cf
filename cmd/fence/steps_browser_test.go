//go:build browser

package main

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	. "fence/cmd/fence/internal/clitest"
)

// A class can predict the next step: the page shows neither later steps nor the outcome before their time.
func TestBrowserHidesTheStepsToCome(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "explain", "mutex/ricart-agrawala", "-o", "steps.html")
	b := newTab(t)
	for _, finding := range b.open(t, "steps.html", 1280, "light") {
		t.Error(finding)
	}
	check := func(when string, shown, hidden []string) {
		t.Helper()
		text := evaluated[string](t, b, `document.body.innerText`)
		for _, want := range shown {
			if !strings.Contains(text, want) {
				t.Errorf("%s: %q is missing from\n%s", when, want, text)
			}
		}
		for _, secret := range hidden {
			if strings.Contains(text, secret) {
				t.Errorf("%s: %q is given away by\n%s", when, secret, text)
			}
		}
	}
	press := func(key string, times int) {
		t.Helper()
		for range times {
			if err := chromedp.Do(b.ctx, chromedp.KeyEvent(key)); err != nil {
				t.Fatal(err)
			}
		}
	}
	answers := []string{"The process with the lower timestamp enters first", "Order of entry"}
	check("at the start", []string{"1. P1: asks"}, append([]string{"2. P3"}, answers...))
	press(kb.ArrowLeft, 1)
	check("before the start", []string{"1. P1: asks"}, answers)
	press(kb.ArrowRight, 4)
	check("after four keys", []string{"1. P1: asks", "5. P1"}, append([]string{"6. P2"}, answers...))
	b.photograph(t, "steps-hidden.png")
	press(kb.ArrowRight, evaluated[int](t, b, `document.querySelectorAll("input:checked~input").length`))
	check("at the end", answers, nil)
	press(kb.ArrowRight, 1)
	check("beyond the end", answers, nil)
	press(kb.ArrowLeft, 1)
	check("one step back", nil, answers)
}
