package lease

import (
	"bytes"
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"reflect"
	"slices"
	"testing"
	"time"

	"fence/fencekit/dist"
)

// The tests in this file follow the recipe for a new fault in docs/contributing/recipes.md. Each failure names the
// place to change.

func TestEverySourceHasItsRow(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "names.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	var constants []string // those of the first block, up to NoSources
	ast.Inspect(file, func(n ast.Node) bool {
		if spec, ok := n.(*ast.ValueSpec); ok {
			constants = append(constants, spec.Names[0].Name)
		}
		return true
	})
	constants = constants[:slices.Index(constants, "NoSources")]
	if len(constants) != len(faults) {
		t.Fatalf("names.go has the sources %v, but the table in faults.go has %v",
			constants, SourceNames())
	}
	for i, s := range faults {
		if s.Source != 1<<i || s.Title == "" || s.Noun == "" || s.Cause == "" {
			t.Errorf("%s: its row in faults.go needs the source 1 << %d, a title, a noun and a cause",
				s.Name, i)
		}
	}
	if got := (Pauses | Delay).String() + " " + Steps.String(); got != "pauses,delay steps" {
		t.Errorf("the names are %q", got)
	}
}

func TestEverySourceReachesEveryStage(t *testing.T) {
	for _, source := range faults {
		off := Default()
		off.Sources, off.Horizon = NoSources, 10*time.Minute
		on := off
		on.Sources = source.Source
		with, without := Draw(&on, 1), Draw(&off, 1)
		check := func(ok bool, problem string) {
			if !ok {
				t.Errorf("source %s: %s", source.Name, problem)
			}
		}
		if reflect.DeepEqual(with.Clients, without.Clients) && slices.Equal(with.Failovers, without.Failovers) {
			check(false, "it changes no schedule; draw it in Drawer.attempt in draw.go")
			continue
		}
		check(!sameRun(Serve(with, false), Serve(without, false)),
			"it changes no timeline; simulate it in timeline.go or hold.go")
		check(with.String() != without.String(), "Schedule.String in schedule_json.go does not show it")
		check(sameRun(Serve(storedAndRead(t, with), false), Serve(with, false)),
			"a stored schedule loses it; add it to Client.stored and clientJSON.client in schedule_json.go")
		check(!sameRun(sampled(t, &on), sampled(t, &off)),
			"weighted trials lack it; draw it in Sampler.drawHold in sampler_boost.go")

		// A schedule that was edited by hand can have a fault although its source is off.
		edited := *with
		edited.Params = &off
		var general Timeline
		(&Server{plain: true}).Serve(&edited, false, &general)
		check(sameRun(Serve(&edited, false), &general),
			"the fast loop ignores it in a hand-written schedule; refuse that in canServeFast in serve_fast.go")

		var decided Timeline
		new(Server).ServeDeciding(with, &decided, func(*Write) bool { return true })
		check(sameRun(&decided, Serve(with, false)), "ServeDeciding in serve_callback.go simulates it differently")
	}
}

func sameRun(a, b *Timeline) bool {
	return slices.Equal(a.Grants, b.Grants) && slices.Equal(a.Writes, b.Writes)
}

func storedAndRead(t *testing.T, s *Schedule) *Schedule {
	var b bytes.Buffer
	if err := WriteSchedule(&b, s); err != nil {
		t.Fatal(err)
	}
	read, err := ReadSchedule(&b)
	if err != nil {
		t.Fatal(err)
	}
	return read
}

// sampled returns a weighted trial without the grants after the horizon, which the sampler does not draw.
func sampled(t *testing.T, p *Params) *Timeline {
	m, err := NewSampler(p)
	if err != nil {
		t.Fatal(err)
	}
	run, _ := m.Trial(1)
	run.Grants = run.Grants[:run.grantsInTime()]
	run.Writes = slices.DeleteFunc(run.Writes, func(w Write) bool { return !w.Counted })
	return run
}

func TestEveryParameterIsStored(t *testing.T) {
	for _, field := range reflect.VisibleFields(reflect.TypeFor[Params]()) {
		if !field.IsExported() || field.Name == "Filed" {
			continue
		}
		var want, got Params
		want.Sources = Pauses
		switch v := reflect.ValueOf(&want).Elem().FieldByIndex(field.Index); {
		case field.Name == "End":
			want.End = EndFinish
		case v.CanInt():
			v.SetInt(1)
		case v.CanUint():
			v.SetUint(2)
		case v.CanFloat():
			v.SetFloat(0.5)
		case v.Kind() == reflect.Bool:
			v.SetBool(true)
		case v.Kind() == reflect.Array:
			v.Index(1).SetInt(1)
		default:
			v.Set(reflect.ValueOf(dist.Must(dist.Parse("exp(7s)"))))
		}
		b, err := json.Marshal(want)
		if err == nil {
			err = json.Unmarshal(b, &got)
		}
		got.Filed = nil
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("Params.%s is lost in JSON (%v); add it to paramsJSON, stored and params in params_json.go",
				field.Name, err)
		}
	}
}
