package spans

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/trace"
)

// sample reads one of the traces of data/traces, which test/interop/otel makes with OpenTelemetry's SDK and exporter, and a Jaeger.
func sample(t *testing.T, o Options, name string) *trace.Log {
	t.Helper()
	f, err := os.Open(filepath.Join("..", "..", "data", "traces", name))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	l, err := o.Read(f, name)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// at returns the place of the start or the end of the span of that name.
func at(t *testing.T, l *trace.Log, service, thread string, kind trace.Kind) int {
	t.Helper()
	for _, e := range l.Events {
		if name, _ := e.Get("thread"); e.Actor == service && name == thread && e.Kind == kind {
			return e.Seq
		}
	}
	t.Fatalf("the log has no %s of %s of %s", kind, thread, service)
	return 0
}

func TestSamplesSayTheSame(t *testing.T) {
	otlp, jaeger := sample(t, Options{}, "checkout.otlp.json"), sample(t, Options{}, "checkout.jaeger.json")
	warned := func(e trace.Event) bool {
		text, _ := e.Get("text")
		return e.Kind == trace.KindNote && strings.HasPrefix(text, "Jaeger warns: clock skew adjustment disabled")
	}
	if events := slices.DeleteFunc(slices.Clone(jaeger.Events), warned); len(events) != len(jaeger.Events)-2 ||
		!slices.EqualFunc(otlp.Events, events, func(a, b trace.Event) bool { return a.String() == b.String() }) {
		t.Error("the two forms give different events, besides two warnings of Jaeger's")
	}
	o := mustOrder(t, otlp)
	checkLog(t, otlp, o)
	want := []string{
		`"POST /reserve" of inventory appears to start 2.9988s before ` +
			`its caller, "reserve stock" of checkout`,
		`"ship order" of inventory appears to end 2.9928s before ` +
			`the start of its linked span, "publish order" of checkout`,
	}
	if got := Contradictions(o); !slices.Equal(got, want) {
		t.Errorf("contradictions: got %q, want %q", got, want)
	}
	want = []string{
		"inventory: its clock is behind, so its events are shifted by 2.9988s. That is the smallest shift that " +
			"makes every message arrive after it was sent. A shift above 3.0012s would make a reply arrive after " +
			"its call had ended",
		`payment: may have ended after its parent, "charge card" of checkout: the timestamps say so`,
		`payment: may have ended after its parent, "look up points" of checkout: ` +
			`the parent failed, perhaps without waiting for it`,
	}
	if got := notes(otlp); !slices.Equal(got, want) {
		t.Errorf("notes: got %q, want %q", got, want)
	}
}

// What the program of the sample did, against what the relation says of it.
func TestSampleIsWhatHappened(t *testing.T) {
	l := sample(t, Options{}, "checkout.otlp.json")
	trusted := sample(t, Options{TrustStatus: true}, "checkout.otlp.json")
	begin, end := trace.KindBegin, trace.KindEnd
	type step struct {
		service, thread string
		kind            trace.Kind
	}
	for _, c := range []struct {
		a, b           step
		order, trusted bool
	}{
		{step{"checkout", "reserve stock", begin}, step{"inventory", "update stock", begin}, true, true},
		{step{"inventory", "update stock", end}, step{"checkout", "POST /orders", end}, true, true},
		{step{"checkout", "publish order", begin}, step{"inventory", "ship order", end}, true, true},
		{step{"inventory", "ship order", end}, step{"checkout", "POST /orders", end}, false, false}, // nobody waits for the parcel
		{step{"payment", "GET /points", end}, step{"checkout", "POST /orders", end}, false, false},  // checkout gave up
		{step{"payment", "ask bank", end}, step{"checkout", "POST /orders", end}, false, true},      // payment's clock is ahead
		{step{"inventory", "POST /reserve", end}, step{"payment", "POST /charge", begin}, false, false},
	} {
		for _, x := range []struct {
			log  *trace.Log
			want bool
		}{{l, c.order}, {trusted, c.trusted}} {
			a, b := at(t, x.log, c.a.service, c.a.thread, c.a.kind), at(t, x.log, c.b.service, c.b.thread, c.b.kind)
			if got := mustOrder(t, x.log).HappenedBefore(a, b); got != x.want {
				t.Errorf("%v → %v: got %v, want %v", c.a, c.b, got, x.want)
			}
		}
	}
}
