package study

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
)

func wantColumns(t *testing.T, got Table, columns ...frame.Column) {
	t.Helper()
	if diff := frame.Diff(got.Frame(), From(frame.Must(frame.New(columns...))).Frame()); diff != "" {
		t.Error(diff)
	}
}

func TestFromStructsConvertsEachType(t *testing.T) {
	type token uint16
	type posture string
	type row struct {
		Count   int
		Small   int8
		Token   token
		Seed    uint64
		Share   float32
		Mean    float64
		Posture posture
		Safe    bool
		Wait    time.Duration
	}
	got := FromStructs([]row{
		{-3, -128, 65535, math.MaxInt64, 0.1, 2.5, "check", true, 1500 * time.Millisecond},
		{Share: float32(math.Inf(1)), Mean: math.NaN()},
	})
	wantColumns(t, got,
		frame.Ints("count", []int64{-3, 0}),
		frame.Ints("small", []int64{-128, 0}),
		frame.Ints("token", []int64{65535, 0}),
		frame.Ints("seed", []int64{math.MaxInt64, 0}),
		frame.Floats("share", []float64{0.1, math.Inf(1)}),
		frame.Floats("mean", []float64{2.5, math.NaN()}),
		frame.Strings("posture", []string{"check", ""}),
		frame.Bools("safe", []bool{true, false}),
		frame.Durations("wait", []time.Duration{1500 * time.Millisecond, 0}))
}

func TestFromStructsReadsPointersAndEmbeddedAndUnexportedFields(t *testing.T) {
	type setting struct{ lease time.Duration }
	type run struct {
		setting
		Seed int
	}
	type row struct {
		name string
		run
		_    []int
		lost float64
	}
	wantColumns(t, FromStructs([]*row{{name: "a", run: run{setting{time.Second}, 7}, lost: 0.5}}),
		frame.Strings("name", []string{"a"}),
		frame.Durations("lease", []time.Duration{time.Second}),
		frame.Ints("seed", []int64{7}),
		frame.Floats("lost", []float64{0.5}))
}

func TestFromStructsWithoutRowsHasTheColumns(t *testing.T) {
	type row struct {
		Name string
		Lost int
	}
	for _, got := range []Table{FromStructs([]row(nil)), FromStructs([]row{}), FromStructs([]*row(nil))} {
		wantColumns(t, got, frame.Strings("name", nil), frame.Ints("lost", nil))
	}
}

func TestFromStructsMarksParameters(t *testing.T) {
	type row struct{ MarginMs, Lost int }
	got := FromStructs([]row{{0, 5}, {250, 2}}, "margin")
	if !slices.Equal(got.parameters, []string{"margin_ms"}) {
		t.Errorf("the parameters are %q, want margin_ms", got.parameters)
	}
}

func TestSnakeCase(t *testing.T) {
	for name, want := range map[string]string{
		"N": "n", "lost": "lost", "WorkDestroyed": "work_destroyed", "waitMs": "wait_ms", "MarginS": "margin_s",
		"ID": "id", "ClientID": "client_id", "HTTPWaitMs": "http_wait_ms", "ErrorMsP99": "error_ms_p99",
		"P99Ms": "p99_ms", "CPUs": "cpus", "IDsSeen": "ids_seen", "CPUUsage": "cpu_usage", "Wait_Ms": "wait_ms",
		"GrößeÄnderung": "größe_änderung",
	} {
		if got := snakeCase(name); got != want {
			t.Errorf("snakeCase(%q) = %q, want %q", name, got, want)
		}
	}
}

func TestFromStructsNamesWhatItRefuses(t *testing.T) {
	type inner struct{ Seed int }
	type shadowing struct {
		inner
		Seed int
	}
	for _, c := range []struct {
		call func()
		want string
	}{
		{func() { FromStructs([]struct{ Tokens []int }{}) }, "field Tokens has type []int"},
		{func() { FromStructs([]struct{ At time.Time }{{}}) }, "field At has type time.Time"},
		{func() { FromStructs([]struct{ time.Time }{{}}) }, "field Time has type time.Time"},
		{func() { FromStructs([]struct{ *inner }{{}}) }, "field inner has type *study.inner"},
		{func() { FromStructs([]struct{ z complex128 }{{}}) }, "field z has type complex128"},
		{func() { FromStructs([]struct{ Value any }{{1}}) }, "field Value has type interface"},
		{func() { FromStructs([]struct{ Seed uint64 }{{1}, {1 << 63}}) }, "Seed is 9223372036854775808 in row 1"},
		{func() { FromStructs([]struct{ ID, Id int }{}) }, "fields ID and Id both give the column id"},
		{func() { FromStructs([]shadowing{}) }, "fields inner.Seed and Seed"},
		{func() { FromStructs([]*inner{{}, nil}) }, "row 1 is nil"},
		{func() { FromStructs([]int{1}) }, "rows have type int"},
		{func() { FromStructs([]any{inner{}}) }, "rows have type interface"},
		{func() { FromStructs([]struct{}{{}}) }, "has no fields"},
		{func() { FromStructs([]inner{{}}, "sead") }, "sead"},
	} {
		if got := mistake(c.call); !strings.Contains(got, c.want) {
			t.Errorf("got %q, want %q in it", got, c.want)
		}
	}
}
