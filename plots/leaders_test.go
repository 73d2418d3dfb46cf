package plots_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"fence/fencekit/leaders"
	"fence/plots"
)

func electionOf(incident string) func() (*plots.Figure, error) {
	return func() (*plots.Figure, error) {
		var r leaders.Reader
		paths, _ := filepath.Glob("../data/elections/" + incident + "/*.log")
		for _, path := range paths {
			text, _ := os.ReadFile(path)
			r.Add(filepath.Base(path), strings.TrimSuffix(filepath.Base(path), ".log"), strings.NewReader(string(text)))
		}
		l, err := r.Log()
		if err != nil {
			return nil, err
		}
		story, err := leaders.Tell(l)
		if err != nil {
			return nil, err
		}
		return plots.Leaders(story, 0)
	}
}

func init() {
	gallery = append(gallery, drawn{"leaders-overlap", electionOf("patroni-sigstop")},
		drawn{"leaders-gap", electionOf("k8s-etcd-long")})
}

func ExampleLeaders() {
	figure, err := electionOf("patroni-clean")()
	if err != nil {
		panic(err)
	}
	// The alternative text describes the change, with its gap and its time without a primary.
	fmt.Println(regexp.MustCompile(`[\d.]+ m?s\b`).FindAllString(figure.Alt, -1))
	// Output: [130 ms 2.6 s]
}
