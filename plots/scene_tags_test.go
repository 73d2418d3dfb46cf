package plots_test

import (
	"fmt"
	"strings"
	"testing"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/logical"
	"fence/fencekit/trace"
	"fence/plots"
)

// Logs whose events all have names: updates about a partition, a process that stands still, and an order with a slow
// message.
var namedLogs = map[string]string{
	"partition": `
2   | A   | send      | id=first msg=u1 to=B,C type=update
12  | B   | recv      | id=b1 msg=u1 from=A
12  | C   | recv      | id=c1 msg=u1 from=A
20  | net | partition | a=A b=B,C
42  | A   | send      | id=second msg=u2 to=B,C type=update
42  | A   | drop      | msg=u2 to=B reason=partition
42  | A   | drop      | msg=u2 to=C reason=partition
42  | B   | send      | id=asks msg=news to=C
52  | C   | recv      | id=c-news msg=news from=B
100 | net | heal      |
122 | A   | send      | id=third msg=u3 to=B,C type=update
132 | B   | recv      | id=b3 msg=u3 from=A
132 | C   | recv      | id=c3 msg=u3 from=A`,
	"pause": `
5   | S | send  | id=go-ahead msg=go to=W type=request
8   | W | pause | for=200
105 | S | local | id=suspects
208 | W | recv  | id=begins msg=go from=S
213 | W | send  | id=ends msg=done to=S type=reply
223 | S | recv  | id=surprise msg=done from=W`,
	"slow": `
3000 | Checkout  | send | id=creates msg=create to=Eager,Patient
3010 | Checkout  | send | id=asks msg=reserve to=Inventory type=request
3020 | Inventory | recv | id=is-asked msg=reserve from=Checkout
3030 | Inventory | send | id=reserves msg=reservation to=Eager,Patient
3040 | Eager     | recv | id=eager-reserves msg=reservation from=Inventory
3080 | Eager     | recv | id=eager-creates msg=create from=Checkout
3080 | Patient   | recv | id=patient-creates msg=create from=Checkout
3080 | Patient   | recv | id=patient-reserves msg=reservation from=Inventory`,
	"seats": seats,
}

// seats are two offices that sell the last seat while they are cut off from each other: all of it happens in a tenth of the
// time, and again at the end.
const seats = `
50  | net    | partition | a=Berlin b=Tokyo
60  | Web    | send  | id=ask-berlin msg=order1 to=Berlin
70  | Berlin | recv  | id=berlin-asked msg=order1 from=Web
70  | Web    | send  | id=ask-tokyo msg=order2 to=Tokyo
80  | Berlin | local | id=berlin-sells-seat text="sells seat 12A"
80  | Berlin | send  | id=berlin-replies msg=sold-by-berlin to=Web
80  | Tokyo  | recv  | id=tokyo-asked msg=order2 from=Web
90  | Web    | recv  | id=web-hears-berlin msg=sold-by-berlin from=Berlin
90  | Tokyo  | local | id=tokyo-sells-seat text="sells seat 12A"
90  | Tokyo  | send  | id=tokyo-replies msg=sold-by-tokyo to=Web
100 | Web    | recv  | id=web-hears-tokyo msg=sold-by-tokyo from=Tokyo
400 | net    | heal  |
410 | Berlin | send  | id=berlin-reports msg=report-berlin to=Tokyo
410 | Tokyo  | send  | id=tokyo-reports msg=report-tokyo to=Berlin
420 | Tokyo  | recv  | id=tokyo-finds-out msg=report-berlin from=Berlin
420 | Berlin | recv  | id=berlin-finds-out msg=report-tokyo from=Tokyo`

// told draws a log with the vector stamps of its events.
func told(t *testing.T, text string) *plots.Figure {
	t.Helper()
	log, err := trace.Read(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	log.Header.Family = "scenario"
	order, err := logical.OrderOf(log)
	if err != nil {
		t.Fatal(err)
	}
	vectors := order.Vectors()
	figure, err := laneFigure(log, nil, func(l *plots.Lanes) {
		l.Values = func(e trace.Event) string {
			if !order.Has(e.Seq) {
				return ""
			}
			return vectors[e.Seq].String()
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	return figure
}

// namesIn returns the names of the events of a log.
func namesIn(text string) (names []string) {
	for _, word := range strings.Fields(text) {
		if name, ok := strings.CutPrefix(word, "id="); ok {
			names = append(names, name)
		}
	}
	return names
}

// Every event of a small log has its name in the picture, in one column and in two, and no text lies over another.
func TestEventsHaveTheirNames(t *testing.T) {
	for name, text := range namedLogs {
		for _, width := range []vg.Length{plots.SingleColumn, plots.DoubleColumn} {
			figure := told(t, text)
			figure.Width = width
			boxes, err := figure.Texts()
			if err != nil {
				t.Fatal(err)
			}
			written := " "
			for _, b := range boxes {
				written += b.Text + " "
			}
			for _, id := range namesIn(text) {
				if !strings.Contains(written, " "+id+" ") {
					t.Errorf("%s, %.1f in: %s is missing", name, float64(width/vg.Inch), id)
				}
			}
			for _, finding := range overlaps(t, figure) {
				t.Errorf("%s, %.1f in: %s", name, float64(width/vg.Inch), finding)
			}
		}
	}
}

// What has no room is said beside the picture: forty events of one moment have none.
func TestLabelsWithoutRoomAreTold(t *testing.T) {
	var b strings.Builder
	b.WriteString("0 | A | local | id=start\n")
	for i := range 40 {
		fmt.Fprintf(&b, "50 | A | local | id=crowded-event-%d\n", i)
	}
	b.WriteString("100 | A | local | id=end\n")
	text := told(t, b.String()).Text()
	if !strings.Contains(text, "Left out or shortened to fit: ") || !strings.Contains(text, "crowded-event-1 ") || !strings.Contains(text, " more.") {
		t.Errorf("the text does not say what is missing: %s", text)
	}
	if text := told(t, namedLogs["pause"]).Text(); strings.Contains(text, "shortened to fit") {
		t.Errorf("something is said to be missing that is not: %s", text)
	}
}

// Who has the picture alone is told too how many labels it lacks: as many as the text beside it lists, at any height.
func TestDrawnCaptionCountsMissingLabels(t *testing.T) {
	crowd := "0 | A | local | id=start\n"
	for _, name := range []string{"first", "second", "third", "fourth", "fifth", "sixth", "last"} {
		crowd += "50 | A | local | id=" + name + "-of-a-crowd\n"
	}
	for _, test := range []struct {
		height vg.Length
		some   bool
	}{{0, true}, {5 * vg.Inch, false}} {
		figure := told(t, crowd+"100 | A | local | id=end\n")
		figure.Theme, figure.Height = plots.Screen(), test.height
		boxes, err := figure.Texts()
		if err != nil {
			t.Fatal(err)
		}
		drawn := ""
		for _, b := range boxes {
			drawn += b.Text + " "
		}
		_, caption, _ := figure.Words()
		_, listed, some := strings.Cut(caption, "Left out or shortened to fit: ")
		want := fmt.Sprintf("%d labels are left out or shortened to fit.", strings.Count(listed, "["))
		if some != test.some || strings.Contains(drawn, want) != some || strings.Contains(drawn, "to fit") != some {
			t.Errorf("height %v: %q is listed, and the picture has %s", test.height, listed, drawn)
		}
	}
}
