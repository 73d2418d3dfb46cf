package plots

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/graph"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
)

// figuresOfNames returns charts of several kinds that show each of some names.
func figuresOfNames(names []string) map[string]*Figure {
	l := trace.New(trace.Header{})
	for i, name := range names {
		l.Events = append(l.Events, trace.Event{Seq: i, Actor: name, Kind: trace.KindLocal})
	}
	rows := sliceutil.UpTo(len(names))
	f := frame.Must(frame.New(frame.Strings("name", names), frame.ColumnOf("x", rows, func(int) float64 { return 1 }),
		frame.ColumnOf("y", rows, func(i int) float64 { return float64(i) })))
	return map[string]*Figure{
		"lanes":  frame.Must(frame.Must(NewLanes(l)).Figure()),
		"graph":  frame.Must(Graph(&graph.Graph{Nodes: sliceutil.Map(names, func(name string) graph.Node { return graph.Node{Name: name} })})),
		"curves": frame.Must(Curves{X: "x", Y: "y", By: "name"}.Figure(f)),
		"heat":   frame.Must(Heatmap{X: "x", Y: "name", Value: "y"}.Figure(f)),
	}
}

func TestLettersThatTheTypefaceLacksAreNumbered(t *testing.T) {
	names := []string{"注文係", "倉庫係", "خدمة الطلبات", "מחסן", "👨\u200d🔬"}
	for kind, f := range figuresOfNames(append(names, "Склад")) {
		texts := sliceutil.Map(frame.Must(f.Texts()), func(b TextBox) string { return b.Text })
		all, beside, svg := strings.Join(texts, " "), f.Text(), frame.Must(f.Bytes("svg"))
		if strings.ContainsFunc(all, canvas.Unsupported) || !slices.Contains(texts, "Склад") {
			t.Errorf("%s draws %s", kind, all)
		}
		for _, name := range names {
			before, _, _ := strings.Cut(beside, " = "+name)
			label := before[strings.LastIndex(before, " ")+1:]
			if !slices.Contains(texts, label) || !strings.Contains(all, fmt.Sprintf("%s = %U", label, []rune(name))) {
				t.Errorf("%s: %s is %q beside the figure, which has %s", kind, name, label, all)
			}
			if !bytes.Contains(svg, []byte(name+"</text>")) {
				t.Errorf("%s: %s is no text in SVG", kind, name)
			}
		}
	}
}

func TestCutNamesDoNotLookAlike(t *testing.T) {
	long := strings.Repeat("W", 140) // too long to be wrapped
	names := []string{long + long + "1", long + long + "2", long + "a" + long, long + "b" + long}
	for kind, f := range figuresOfNames(names) {
		texts := sliceutil.Map(frame.Must(f.Texts()), func(b TextBox) string { return b.Text })
		cut := sliceutil.Distinct(sliceutil.Where(texts, func(s string) bool { return strings.Contains(s, "…") }))
		all := strings.Join(texts, "")
		if len(cut) != len(names) || !strings.Contains(all, names[2]) || !strings.Contains(all, names[3]) {
			t.Errorf("%s draws %q", kind, texts)
		}
	}
}
