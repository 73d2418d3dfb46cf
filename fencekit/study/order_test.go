package study

import (
	"strings"
	"testing"

	"gonum.org/v1/plot/vg"
)

func TestTheOrderOfACurve(t *testing.T) {
	const (
		systems = "3,1,100,1\n3,2,400,2\n3,4,300,9\n5,1,90,2\n5,2,360,3\n5,4,280,8\n"
		assumed = "does not declare clients"
	)
	bent, second := []float64{100, 1, 400, 2, 300, 9}, []float64{90, 2, 360, 3, 280, 8}
	sorted := []float64{100, 1, 300, 9, 400, 2}
	for name, c := range map[string]struct {
		text       string
		parameters []string
		lines      [][]float64 // the x and y of each point
		remark     string      // "" if the caption must not mention Along
	}{
		"collapse": {"clients,x,y\n1,100,1\n2,400,2\n4,90,9\n", nil, [][]float64{{100, 1, 400, 2, 90, 9}}, assumed},
		"repeated x": {"clients,x,y\n1,100,1\n2,400,2\n4,100,9\n", nil,
			[][]float64{{100, 1, 400, 2, 100, 9}}, assumed},
		"missing results": {"clients,x,y\n1,100,1\n2,400,2\n4,300,9\n8,,\n16,,7\n", nil, [][]float64{bent}, assumed},
		"steps of one":    {"clients,x,y\n1,100,1\n2,400,2\n3,300,9\n", nil, [][]float64{bent}, assumed},
		"rows in no order": {"run,clients,x,y\n1,4,300,9\n2,1,100,1\n3,2,400,2\n", nil, [][]float64{sorted},
			"differ in clients"},
		"counter first":     {"run,clients,x,y\n1,1,100,1\n2,2,400,2\n3,4,300,9\n", nil, [][]float64{bent}, assumed},
		"counter":           {"run,x,y\n1,100,1\n2,400,2\n3,300,9\n", nil, [][]float64{sorted}, "differ in run"},
		"counter with gaps": {"job_id,x,y\n11,100,1\n25,400,2\n70,300,9\n", nil, [][]float64{sorted}, "differ in job"},
		"same order":        {"clients,x,y\n1,100,1\n2,300,9\n4,400,2\n", nil, [][]float64{sorted}, ""},
		"x first":           {"x,y,z\n100,1,1\n400,2,2\n300,9,4\n", nil, [][]float64{sorted}, ""},
		"x in a grid": {"k,x,y\n2,100,1\n2,400,2\n8,100,3\n8,400,4\n", nil,
			[][]float64{{100, 1, 400, 2}, {100, 3, 400, 4}}, ""},
		"declared": {"system,clients,x,y\na,1,100,1\na,2,400,2\na,4,100,9\na,8,,3\nb,1,90,2\nb,4,360,3\n",
			[]string{"system", "clients"}, [][]float64{{100, 1, 400, 2, 100, 9}, second[:4]}, ""},
		"partly declared": {"system,clients,x,y\na,1,100,1\na,2,400,2\na,4,300,9\nb,1,90,2\nb,2,360,3\n",
			[]string{"system"}, [][]float64{bent, second[:4]}, assumed},
		"declared counter": {"run,x,y\n1,100,1\n2,400,2\n3,300,9\n", []string{"run"}, [][]float64{sorted}, "in run"},
		"declared repetitions": {"run,clients,x,y\n" + systems, []string{"clients", "run"},
			[][]float64{bent, second}, ""},
	} {
		f := readText(t, c.text, c.parameters...).Plot("x", "y")
		d := drawn(f)
		for _, line := range c.lines {
			var points []vg.Point
			for i := 0; i < len(line); i += 2 {
				points = append(points, d.panels[0].at(line[i], line[i+1]))
			}
			if !d.hasLine(points...) {
				t.Errorf("%s: there is no line through %v", name, line)
			}
		}
		caption := f.Figure().Caption
		if !strings.Contains(caption, c.remark) || c.remark == "" && strings.Contains(caption, "use Along") {
			t.Errorf("%s: the caption is %q", name, caption)
		}
	}
}
