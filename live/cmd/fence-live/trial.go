package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/jsonio"
	"fence/live/backend"
	"fence/live/replay"
)

// A trial runs schedules with the user's lock client until it breaks a rule.
type trial struct {
	rig
	format  string
	text    io.Writer // standard output, unless the JSON goes there
	verdict verdict
}

// A verdict is the outcome of a trial as JSON.
type verdict struct {
	Passed   bool            `json:"passed"`
	Untested []string        `json:"untested,omitempty"`
	Untried  []string        `json:"untried,omitempty"`
	Rule     string          `json:"rule,omitempty"`
	Sentence string          `json:"sentence,omitempty"`
	Schedule json.RawMessage `json:"schedule,omitempty"`
}

// untried is what no trial tries, so that a pass says nothing about it.
var untried = []string{"network faults", "background renewal", "restarts", "races within a request"}

func newTrial(spaces *backend.Ledger) *cobra.Command {
	t := trial{rig: rig{spaces: spaces}}
	cmd := &cobra.Command{
		Use:   "trial [flags] -- COMMAND...",
		Short: "Test your own lock client, and shrink a failing schedule to a minimal one",
		Long: `Trial starts COMMAND once for each client in a schedule, pauses it as scheduled, and checks that it
follows the rules of a lock. If it breaks a rule, the schedule is shrunk and the exit code is 1. The client finds its
server in FENCE_ADDRESS, and its schema or prefix in FENCE_SPACE. It answers each line of standard input with a line
on standard output (in a checkout, "go doc -C live ./worker" defines the protocol):

  acquire MS   granted [TOKEN] MS | busy
  renew        renewed | lost
  write        send [TOKEN] | abort
  release      released | lost

After the schedules, trial checks that a lease does not end early: a second client asks for the lock when four fifths
of the lease have passed, once without and once with a renewal halfway through. The length of this lease is --lease,
but at least 200 ms, or 3 s on etcd. If an answer comes too late, the rule is reported as "not tested".

To shrink a failing schedule, trial removes attempts and pauses for as long as it still fails, and then runs the
result again with new clients. If that run passes, it reports the smallest schedule that failed twice, or that none
did. After an error or Ctrl-C it reports the smallest so far. JSON output has the field passed and, where they apply,
untested, untried, rule, sentence and schedule.

The client must try only once for each acquire, and must not renew in the background. To test a client that retries or
renews, or to test network failures, use fence-live drill.`,
		Example: "  fence-live trial --service redis -- python3 live/examples/python/client.py --broken",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("no client to test; give its command after --, as in: trial --service redis -- python3 client.py")
			}
			if t.format != "txt" && t.format != "json" {
				return fmt.Errorf("--format is %q; choose txt or json", t.format)
			}
			t.Client, t.Posture = args, lease.Fencing
			return t.use(cmd, func() error { return t.run(cmd) })
		},
	}
	t.addFlags(cmd, 5)
	cmd.Flags().StringVarP(&t.format, "format", "f", "txt", "the output format: txt, json")
	return cmd
}

func (t *trial) run(cmd *cobra.Command) error {
	if t.format == "txt" {
		t.text = cmd.OutOrStdout()
		return t.judge(cmd)
	}
	t.text = cmd.ErrOrStderr()
	err := t.judge(cmd)
	if t.verdict.Passed || t.verdict.Rule != "" {
		text, encodeErr := jsonio.Marshal(t.verdict)
		_, writeErr := fmt.Fprintf(cmd.OutOrStdout(), "%s\n", text)
		return cmp.Or(encodeErr, writeErr, err)
	}
	return err
}

func (t *trial) judge(cmd *cobra.Command) error {
	tokens, stuck, err := t.Screen(cmd.Context())
	if err != nil {
		return err
	}
	if !tokens {
		t.Posture = lease.Unprotected
	}
	t.Progress = replayProgress(cmd.ErrOrStderr(), len(t.schedules))
	seen := map[trace.Kind]int{}
	for _, s := range t.schedules {
		result, err := t.Run(cmd.Context(), s)
		if err == nil {
			err = t.keep(cmd.Context(), t.nameOf(s), result)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", t.nameOf(s), err)
		}
		if result.Fault != nil {
			fmt.Fprintf(t.text, "The client breaks the rule %q in %s, which has %s:\n%s.\n",
				result.Fault.Rule, t.nameOf(s), attemptsOf(s), result.Fault.Sentence)
			if result.Fault.Rule == replay.TokensRise {
				fmt.Fprintln(t.text, `If your lock has no tokens, leave them out: answer "granted MS" and "send".`)
			}
			return t.shrink(cmd, s, result)
		}
		for _, e := range result.Log.Events {
			seen[e.Kind]++
		}
	}
	if stuck != nil { // it waits until here, since a schedule that shows it can be shrunk and kept
		return t.broke(stuck)
	}
	if err := t.probe(cmd.Context()); err != nil {
		return err
	}
	t.pass(tokens, seen)
	return nil
}

// pass tells what the client kept, and what the trial does not show.
func (t *trial) pass(tokens bool, seen map[trace.Kind]int) {
	if !tokens {
		t.verdict.Untested = append(t.verdict.Untested, replay.TokensRise, replay.OwnToken)
		fmt.Fprintf(t.text, "The rules %q and %q were not tested.\n", replay.TokensRise, replay.OwnToken)
		fmt.Fprintln(t.text, "The lock has no tokens, so a store cannot refuse the unlocked write of a paused holder.")
	} else if seen[trace.KindSend] == 0 {
		t.untested(replay.OwnToken, "the client never wrote")
	}
	t.verdict.Passed, t.verdict.Untried = true, untried
	kept := "every rule"
	if t.verdict.Untested != nil {
		kept = "the other rules"
	}
	fmt.Fprintf(t.text, "The client kept %s in %s (%s).\nGrants %d, pauses %d; writes applied %d, refused %d, aborted %d.\n",
		kept, frame.Counted(len(t.schedules), "schedule"), t.described,
		seen[trace.KindGrant], seen[trace.KindPause], seen[trace.KindApplied], seen[trace.KindRefused], seen[trace.KindAbort])
	fmt.Fprintf(t.text, "Not tried: %s. See fence-live drill.\n", strings.Join(untried, ", "))
}

// broke tells of a fault that has no schedule.
func (t *trial) broke(fault *replay.Fault) error {
	t.verdict.Rule, t.verdict.Sentence = fault.Rule, fault.Sentence
	fmt.Fprintf(t.text, "The client breaks the rule %q:\n%s.\n", fault.Rule, fault.Sentence)
	return errFinding
}

func (t *trial) untested(rule, why string) {
	t.verdict.Untested = append(t.verdict.Untested, rule)
	fmt.Fprintf(t.text, "The rule %q was not tested: %s.\n", rule, why)
}

func (t *trial) probe(ctx context.Context) error {
	for _, rule := range []string{replay.Lasts, replay.Extends} {
		switch fault, tested, err := t.Probe(ctx, rule); {
		case err != nil:
			return err
		case fault != nil:
			return t.broke(fault)
		case !tested:
			t.untested(rule, "the answers came too late; raise --lease, and do not let acquire wait or retry")
		}
	}
	return nil
}
