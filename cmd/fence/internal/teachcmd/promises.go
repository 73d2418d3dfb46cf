package teachcmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/data"
	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/ordering"
	"fence/fencekit/protocol"
	"fence/fencekit/scenario"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/report/screens"
)

// Promises returns the command fence promises.
func Promises(a *cli.App) *cobra.Command {
	cmd := tableCommand(a, "promises",
		"Show three guarantees of an order-processing system, and the mechanism that each needs",
		screens.PromisesAnswer, func() (frame.Frame, error) { return promises(a.Ctx) })
	cmd.Long = `In this example, Checkout creates order O-17, Inventory reserves stock, and a worker updates
shipping. The system makes three promises: a reservation refers to an order that exists, the shipping status never
moves back, and an old worker never overwrites a newer one. Each promise is tested three times. The first test
applies messages as they arrive, and the second orders them by timestamp. The third uses the mechanism designed for
that promise. These commands show the runs behind the table's rows:

  fence run order-o17
  fence run ordering/gap-buffer -n 2 --set sent=2,1,2 --set delay=5ms
  fence explain --schedule data/schedules/tokens-41-42.json --posture fencing`
	cmd.Example = "  fence promises"
	return cmd
}

// promiseTry is one way to keep a promise about order O-17, and what came of it.
type promiseTry struct {
	promise, by string
	kept        bool
	order       []string
}

func promises(ctx context.Context) (frame.Frame, error) {
	var rows []promiseTry
	for _, try := range []func(context.Context) ([]promiseTry, error){reservationTries, shippingTries, workerTries} {
		some, err := try(ctx)
		if err != nil {
			return frame.Frame{}, err
		}
		rows = append(rows, some...)
	}
	f, err := frame.New(frame.ColumnOf("promise", rows, func(t promiseTry) string { return t.promise }),
		frame.ColumnOf("by", rows, func(t promiseTry) string { return t.by }),
		frame.ColumnOf("applied", rows, func(t promiseTry) string { return strings.Join(t.order, ", ") }),
		frame.ColumnOf("kept", rows, func(t promiseTry) bool { return t.kept }))
	return f.WithCaption("A shop has three rules for a customer's order. Each rule needs its own mechanism"), err
}

// valuesOf returns a field of each event.
func valuesOf(field string, events []trace.Event) []string {
	return sliceutil.Map(events, func(e trace.Event) string { return e.First(field) })
}

func reservationTries(context.Context) ([]promiseTry, error) {
	s, err := scenario.Load("order-o17")
	if err != nil {
		return nil, err
	}
	run, err := s.Run()
	if err != nil {
		return nil, err
	}
	about := func(kind trace.Kind, actor string) []trace.Event {
		return sliceutil.Where(run.Log.Events, func(e trace.Event) bool {
			return e.Kind == kind && (actor == "" || e.Actor == actor) &&
				slices.Contains([]string{"create", "reservation"}, e.First("msg"))
		})
	}
	try := func(by string, events []trace.Event) promiseTry {
		order := sliceutil.Distinct(valuesOf("msg", events))
		return promiseTry{"a reservation has its order", by, slices.Index(order, "create") == 0, order}
	}
	stamped := about(trace.KindSend, "")
	slices.SortStableFunc(stamped, func(a, b trace.Event) int { return cmp.Compare(a.Clock, b.Clock) })
	return []promiseTry{try("arrival", about(trace.KindRecv, "Shipping")), try("timestamps", stamped),
		try("waiting for dependencies", about(trace.KindRecv, "Patient"))}, nil
}

func shippingTries(ctx context.Context) (all []promiseTry, _ error) {
	s := protocol.Setting{N: 2}.With("sent", "2,1,2").With("entities", "1").With("delay", "5ms")
	for _, way := range [][2]string{{"arrival", "arrival-order"}, {"timestamps", "last-writer-wins"}, {"versions", "gap-buffer"}} {
		run, err := ordering.Family.Run(ctx, way[1], s)
		if err != nil {
			return nil, err
		}
		kept := ordering.Family.JudgeBy(ordering.Forward, run.Log, true).Outcome == audit.OK
		applied := sliceutil.Where(run.Log.Events, protocol.Is(trace.KindEventApplied))
		all = append(all, promiseTry{"shipping never moves back", way[0], kept, valuesOf("val", applied)})
	}
	return all, nil
}

func workerTries(context.Context) ([]promiseTry, error) {
	const warmUp = "C3" // it only uses up the tokens below 41
	file, err := data.Schedules.Open("schedules/tokens-41-42.json")
	if err != nil {
		return nil, err
	}
	defer file.Close()
	s, err := lease.ReadSchedule(file)
	if err != nil {
		return nil, err
	}
	open, err := lease.Log(s, lease.Unprotected)
	fenced, errFenced := lease.Log(s, lease.Fencing)
	if err := cmp.Or(err, errFenced); err != nil {
		return nil, err
	}
	try := func(by string, l *trace.Log, kind trace.Kind) promiseTry {
		writes := sliceutil.Where(l.Events, func(e trace.Event) bool { return e.Kind == kind && cmp.Or(e.First("by"), e.Actor) != warmUp })
		tokens := sliceutil.Map(writes, func(e trace.Event) int64 {
			token, _ := e.Int("token") // every write of a lease has one
			return token
		})
		order := sliceutil.Map(tokens, func(token int64) string { return fmt.Sprint("token ", token) })
		return promiseTry{"no old worker writes last", by, slices.IsSorted(tokens), order}
	}
	// The workers' clocks are right, so the order of their timestamps is that in which they send.
	return []promiseTry{try("arrival", open, trace.KindApplied), try("timestamps", open, trace.KindSend),
		try("fencing tokens", fenced, trace.KindApplied)}, nil
}
