package linear

import (
	"context"
	"fmt"
	"io"
	"runtime/metrics"
	"strings"

	"github.com/anishathalye/porcupine"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

// maxOperations limits the operations on one key. Porcupine keeps a bit for each of them in every state that it visits.
const maxOperations = 20_000

const maxHeap = 1 << 30

// History is the operations that one model judges.
type History struct {
	model   model
	initial state
	ops     []*operation
	lacks   string // why it cannot be judged
}

// Result is the verdict on a history. Its Property is the name of the model.
type Result struct {
	audit.Verdict
	Keys, Operations int
	Open             int // operations that may or may not have happened

	// Picture writes Porcupine's interactive page for the first key that is violated, or else for the first key.
	// It is nil if the verdict is Unknown.
	Picture func(io.Writer) error
}

// Check judges each lock or register of the history by itself, which suffices because linearisability is local.
// The verdict is Unknown if ctx ends first.
func (h History) Check(ctx context.Context) Result {
	keys := byKey(h.ops)
	r := Result{Verdict: audit.Verdict{Outcome: audit.Unknown, Sentence: h.lacks}}
	if h.lacks == "" {
		for i, ops := range keys {
			if one := h.checkKey(ctx, ops); i == 0 || one.Outcome != audit.OK {
				r = one
			}
			if r.Outcome == audit.Violated {
				break
			}
		}
	}
	r.Property, r.Keys, r.Operations = h.model.name, len(keys), len(h.ops)
	r.Open = sliceutil.Count(h.ops, func(o *operation) bool { return o.open })
	return r
}

func byKey(ops []*operation) (keys [][]*operation) {
	places := map[string]int{}
	for _, o := range ops {
		if _, seen := places[o.key]; !seen {
			places[o.key], keys = len(keys), append(keys, nil)
		}
		keys[places[o.key]] = append(keys[places[o.key]], o)
	}
	return keys
}

func (h History) checkKey(ctx context.Context, ops []*operation) (r Result) {
	if len(ops) > maxOperations {
		r.Sentence = fmt.Sprintf("%s: too many operations on one key: must be %d at most", ops[maxOperations].place, maxOperations)
		return r
	}
	model, limits := h.porcupine(), budget{ctx: ctx}
	// Porcupine takes no context and has no limit on memory. Refusing every step ends its search.
	limited := model
	limited.Step = func(s, in, out any) (bool, any) {
		if limits.spent() {
			return false, s
		}
		return model.Step(s, in, out)
	}
	outcome, info := porcupine.CheckOperationsVerbose(limited, inLanes(ops), 0)
	switch {
	case outcome == porcupine.Ok:
		r.Outcome, r.Sentence = audit.OK, "linearisable"
	case limits.reached != "":
		r.Sentence = "the search reached its " + limits.reached
		return r
	default:
		o := obstacle(ops, info.PartialLinearizations()[0])
		r.Outcome, r.Sentence = audit.Violated, fmt.Sprintf("%s: no order allows %s", o.place, o)
	}
	r.Picture = func(w io.Writer) error { return porcupine.Visualize(model, info, w) }
	return r
}

// markup keeps the names in a history from becoming tags: Porcupine's page uses descriptions both as text and as HTML.
var markup = strings.NewReplacer("<", "‹", ">", "›")

func (h History) porcupine() porcupine.Model {
	return porcupine.Model{
		Init: func() any { return h.initial },
		Step: func(s, in, _ any) (bool, any) {
			o := in.(*operation)
			if next, legal := h.model.step(s.(state), o); legal {
				return true, next
			}
			return o.open, s // an open operation may have failed
		},
		DescribeOperation:         func(in, _ any) string { return markup.Replace(in.(*operation).String()) },
		DescribeState:             func(s any) string { return markup.Replace(h.model.describe(s.(state))) },
		DescribeOperationMetadata: func(place any) string { return fmt.Sprint(place) },
	}
}

// inLanes numbers the clients for the picture.
func inLanes(ops []*operation) []porcupine.Operation {
	lanes := map[string]int{}
	return sliceutil.Map(ops, func(o *operation) porcupine.Operation {
		if _, seen := lanes[o.client]; !seen {
			lanes[o.client] = len(lanes)
		}
		return porcupine.Operation{ClientId: lanes[o.client], Input: o, Call: o.call, Return: o.ret, Metadata: o.place}
	})
}

// obstacle returns the operation at whose return the furthest of the partial orders stops.
func obstacle(ops []*operation, partials [][]int) *operation {
	before := func(i, j int) bool { return ops[i].ret < ops[j].ret || ops[i].ret == ops[j].ret && i < j }
	furthest := -1
	for _, order := range append(partials, nil) {
		ordered, first := make([]bool, len(ops)), -1
		for _, i := range order {
			ordered[i] = true
		}
		for i := range ops {
			if !ordered[i] && (first < 0 || before(i, first)) {
				first = i
			}
		}
		if furthest < 0 || before(furthest, first) {
			furthest = first
		}
	}
	return ops[furthest]
}

// budget watches the time and memory of one search.
type budget struct {
	ctx     context.Context
	steps   int
	reached string
}

func (b *budget) spent() bool {
	const stepsPerLook = 4096
	if b.steps++; b.reached == "" && b.steps%stepsPerLook == 0 {
		heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
		if metrics.Read(heap); heap[0].Value.Uint64() > maxHeap {
			b.reached = "memory limit of 1 GiB"
		} else if b.ctx.Err() != nil {
			b.reached = "time limit"
		}
	}
	return b.reached != ""
}

// Frame returns a row for each result.
func Frame(results []Result) (frame.Frame, error) {
	return frame.New(
		frame.ColumnOf("model", results, func(r Result) string { return r.Property }),
		frame.ColumnOf("keys", results, func(r Result) int64 { return int64(r.Keys) }),
		frame.ColumnOf("operations", results, func(r Result) int64 { return int64(r.Operations) }),
		frame.ColumnOf("open", results, func(r Result) int64 { return int64(r.Open) }),
		frame.ColumnOf("verdict", results, func(r Result) string { return r.Outcome.String() }),
		frame.ColumnOf("why", results, func(r Result) string { return r.Sentence }))
}
