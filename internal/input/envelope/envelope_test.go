package envelope

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

const (
	nanos = "2026-03-02T10:00:00.123456789Z"
	milli = "2026-03-02T10:00:00.123Z"
)

// examples map a file to its lines as "number host time text", with semicolons between them.
var examples = [][2]string{
	{"\x1b[31ma\x1b[0m\r\n\x00\x00b\xff\n", "1   a;2   b\xff"},
	{"a\rb\r", "1   a;2   b"},
	{`{"log":"a","stream":"stdout","time":"` + nanos + `"}` + "\n" + `{"log":"b\r\n","stream":"stdout"}`, "1  " +
		nanos + " ab"},
	{`{"log":"a","stream":"stdout"}` + "\n" + `{"log":"b","stream":"stdout"}`, "1   a;2   b"},
	{nanos + " stdout P a\n" + milli + " stderr F x\n" + milli + " stdout F b", "2  " + milli + " x;1  " + nanos +
		" ab"},
	{"[pod/a/app] " + nanos + " x", "1 a " + nanos + " x"},
	{"web-1  | " + nanos + " a | b\npg1  | x\nweb-1  |", "1 web-1 " + nanos + " a | b;2 pg1  x;3 web-1  "},
	{"Mar  2 10:00:00 pg1 patroni[7]: x", "1 pg1 Mar  2 10:00:00 x"},
	{"<30>Mar 02 10:00:00.123456 pg1 kernel: x", "1 pg1 Mar 02 10:00:00.123456 x"},
	{"2026-03-02T10:00:00+0100 pg1 patroni[7]: x", "1 pg1 2026-03-02T10:00:00+01:00 x"},
	{"<30>1 " + milli + ` pg1 app 7 - [a b="\"]"][c] x`, "1 pg1 " + milli + " x"},
	{`{"__REALTIME_TIMESTAMP":"1772445600123456","_HOSTNAME":"a","MESSAGE":[27,91,109,120]}`,
		"1 a 2026-03-02T10:00:00.123456Z x"},
	{"{\n\t\"_HOSTNAME\" : \"a\",\n\t\"MESSAGE\" : \"x\\ny\"\n}\n", "1 a  x;1 a  y"},
	{milli + ` {host="n", pod="a"}   x`, "1 a " + milli + " x"},
	{`{"labels":{"instance":"a"},"line":"x","timestamp":"` + milli + `"}`, "1 a " + milli + " x"},
	{`{"status":"success","data":{"result":[{"stream":{"pod":"a"},"values":[["1772445600123456789","x\\"]]},` + "\n" +
		`{"stream":{"pod":"b"},"values":[["1772445600123456789","\"]"]]}]}}`, "1 a " + nanos + ` x\;2 b ` + nanos +
		` "]`},
	{"2026-03-02 10:00:00\t" + `{"n":1}`, `1  2026-03-02T10:00:00 {"n":1}`},
	{"[2026/03/02 10:00:00.123]  I0302 10:00:00 x", "1  2026-03-02T10:00:00.123 I0302 10:00:00 x"},
	{milli + "\t" + `{"n":1}`, "1  " + milli + ` {"n":1}`},
	{"Mar 2, 2026 @ 10:00:00.123 " + `{"n":1}`, `1  2026-03-02T10:00:00.123 {"n":1}`},
	{"2026-03-02 10:00:00 got " + `{"n":1}`, `1   2026-03-02 10:00:00 got {"n":1}`},
	{"1772445600123\t" + milli + "\tx", "1  " + milli + " x"},
	{`[{"line":"x","timestamp":"1772445600123456789","fields":{"pod":"a"}}]`, "1 a " + nanos + " x"},
	{`"labels","Time","Line","tsNs"` + "\n" + `"{""pod"":""a""}",1,x,1772445600123456789`, "2 a " + nanos + " x"},
	{"2026-03-02T10:00:00.123000+00:00 ecs/a INFO: x", "1 ecs/a 2026-03-02T10:00:00.123000+00:00 INFO: x"},
	{"{\n\"events\": [\n" + `{"logStreamName":"s","timestamp":1772445600123,` +
		`"message":"{\"log\":\"x\",\"kubernetes\":{\"pod_name\":\"a\"}}"}],"searchedLogStreams":[{}]}`, "3 a " +
		milli + " x"},
	{"@timestamp,@message,@logStream\n2026-03-02 10:00:00.123,\"x\ny\",a\n", "2 a " + milli + " x;2 a " + milli + " y"},
	{`[{"@timestamp":"2026-03-02 10:00:00.123","@message":{"n":1}}]`, "1  " + milli + ` {"n":1}`},
	{`{"results":[[{"field":"@message","value":"x"},{"field":"@logStream","value":"a"}]]}`, "1 a  x"},
}

func read(t testing.TB, r *Reader, text string, size sizes) (lines []Line) {
	for line, err := range r.lines(strings.NewReader(text), size) {
		if err != nil {
			t.Fatal(err)
		}
		lines = append(lines, line)
	}
	return lines
}

var tiny = sizes{block: 300}

func TestEnvelopesComeOff(t *testing.T) {
	for _, example := range examples {
		var got []string
		for _, line := range read(t, &Reader{}, example[0], tiny) {
			got = append(got, fmt.Sprint(line.Number, " ", line.Host, " ", line.Time, " ", line.Text))
		}
		if strings.Join(got, ";") != example[1] {
			t.Errorf("%q gives %q, want %q", example[0], got, example[1])
		}
	}
}

func TestAProgramsOwnLinesStay(t *testing.T) {
	for _, text := range []string{"0 | A | grant", "time  | actor | event\nworker-1  | 5 | grant", nanos +
		" | INFO | x", "INFO  | x",
		milli + "  INFO 1 --- [main] x", milli + "\tINFO\tx", milli + " INFO main: x", milli + " worker acquired: x",
		nanos + ",a",
		"2026-03-02 10:00:00,123 INFO: x", `{"log":"x","worker":"a"}`, `{"line":"7","timestamp":1,"msg":"x"}`,
		"[\n{\"a\":1}\n]",
		`{"@level":"info","@message":"x","@timestamp":"` + milli + `"}`, "[0.123s][info][gc] x", "Time,Line\n1,2",
		"Hello, message\n2026-03-02 10:00:00,123 INFO: it is up", "time,pause_ms,message\n" + milli + ",12,young",
		`{"kubernetes":{"pod_name":"a"},"event":"grant","message":"m1"}`, `{"actor":"a","event":"grant","_raw":"a=b"}`,
		"pause_ms,line\n7,[0.123s][info][gc] a young pause",
		"worker one began\nworker two began"} {
		var got []string
		for _, line := range read(t, &Reader{}, text, tiny) {
			got = append(got, line.Host+line.Time+line.Text)
		}
		if strings.Join(got, "\n") != text {
			t.Errorf("%q gives %q", text, got)
		}
	}
}

func TestALongLineIsCut(t *testing.T) {
	lines := read(t, &Reader{}, strings.Repeat("x", 2*MaxLine)+"\nlast", tiny)
	if len(lines) != 2 || !lines[0].Cut || len(lines[0].Text) != MaxLine || lines[1] != (Line{Number: 2,
		Text: "last"}) {
		t.Errorf("got %d lines, the last is %.80v", len(lines), lines[len(lines)-1])
	}
}

func quote(text string) string {
	quoted, _ := json.Marshal(text)
	return string(quoted)
}

// wrap puts a line into one of the envelopes, in two pieces if the envelope has pieces and cut is not 0.
func wrap(kind int, text string, cut int) []string {
	docker := func(text string) string {
		return `{"log":` + quote(text) + `,"stream":"stdout","time":"` + nanos + `"}`
	}
	switch {
	case kind == 0 && cut > 0:
		return []string{docker(text[:cut]), docker(text[cut:] + "\n")}
	case kind == 0:
		return []string{docker(text + "\n")}
	case kind == 1 && cut > 0:
		return []string{nanos + " stdout P " + text[:cut], nanos + " stderr F between", nanos + " stdout F " +
			text[cut:]}
	}
	return []string{[]string{nanos + " stdout F " + text, "web-1  | " + text, "Mar  2 10:00:00 a app[1]: " + text, text,
		`{"_HOSTNAME":"a","MESSAGE":` + quote(text) + "}"}[kind-1]}
}

func TestPhrasesLoseNoLine(t *testing.T) {
	for seed := range uint64(60) {
		random := rand.New(rand.NewPCG(seed, 0))
		phrases := []string{"acquired lease", "Lock Owner", []string{"demoted", "lost", "up", "a<b>cdefgh"}[seed%4]}
		file, want := wrap(0, "\x1b[0m", 0), 0
		for range 200 {
			text := strings.Repeat("x", random.IntN(40)) + " noise"
			if random.IntN(8) == 0 {
				phrase := strings.ToUpper(phrases[random.IntN(3)])
				text, want = text+phrase[:1]+[]string{"", "\x1b[1m"}[random.IntN(2)]+phrase[1:], want+1
			}
			outer := random.IntN(4)
			for _, line := range wrap(random.IntN(6), text, random.IntN(2)*random.IntN(len(text))) {
				if outer == 0 {
					line = `{"line":` + quote(line) + `,"timestamp":"` + nanos + `"}`
				} else if outer == 1 {
					line = "[pod/a/app] " + line
				}
				file = append(file, line)
			}
		}
		lacks := func(line Line) bool {
			has := func(phrase string) bool { return strings.Contains(line.Text, strings.ToUpper(phrase)) }
			return !slices.ContainsFunc(phrases, has)
		}
		text, fast := strings.Join(file, "\n")+"\n", Reader{Phrases: phrases}
		all, some := read(t, &Reader{}, text, tiny), read(t, &fast, text, sizes{block: 100 + random.IntN(900)})
		if seed%4 != 2 && len(some) >= len(all) || fast.Count != len(file) {
			t.Errorf("seed %d: %d of %d lines are yielded; %d of %d are counted", seed, len(some), len(all),
				fast.Count, len(file))
		}
		all, some = slices.DeleteFunc(all, lacks), slices.DeleteFunc(some, lacks)
		if len(all) != want || !slices.Equal(all, some) {
			t.Errorf("seed %d: %d lines have a phrase; %d are found without Phrases, %d with", seed, want, len(all),
				len(some))
		}
	}
}

func TestBothEndsAreAlwaysYielded(t *testing.T) {
	entry := `{"line":"` + strings.Repeat("x", 73) + `","timestamp":1}`
	for _, text := range []string{strings.Repeat(entry+" \n", 6000), "[" + strings.Repeat(entry+",\n", 5999) + entry +
		"]",
		"@message\n" + strings.Repeat(strings.Repeat("x", 99)+"\n", 5999)} {
		numbers := map[int]bool{1: true}
		for line := range (&Reader{Phrases: []string{"acquired"}}).Lines(strings.NewReader(text)) {
			numbers[line.Number] = true
		}
		for n := 1; n <= 6000; n++ {
			if !numbers[n] && (n <= 2600 || n > 5350) || numbers[n] && n == 4000 {
				t.Fatalf("%.20q: line %d is yielded: %t", text, n, numbers[n])
			}
		}
	}
}

func FuzzLines(f *testing.F) {
	for _, example := range examples {
		f.Add(example[0], "acquired")
	}
	f.Fuzz(func(t *testing.T, text, phrase string) {
		for _, r := range []Reader{{}, {Phrases: []string{phrase}}, {Phrases: []string{phrase}, Messages: true}} {
			for line, err := range r.lines(strings.NewReader(text), sizes{block: 64}) {
				if err == nil && (line.Number < 1 || line.Number > len(text) || strings.Contains(line.Text, "\n")) {
					t.Errorf("%+v", line)
				}
			}
		}
	})
}

func BenchmarkLines(b *testing.B) {
	var phrases []string
	for _, verb := range strings.Fields("acquired released renewed lost demoted promoted failed updated getting held") {
		for _, noun := range strings.Fields("lease lock leader self session resource") {
			phrases = append(phrases, verb+" "+noun)
		}
	}
	for kind, name := range []string{"docker", "cri", "compose", "syslog", "bare", "journald"} {
		var file []byte
		for i := 0; len(file) < 32<<20; i++ {
			text := fmt.Sprintf(`I0302 10:00:00.%06d 1 controller.go:%d] "Reconciled the resource" name="web-%d"`, i,
				i%900, i*7)
			if i%10_000 == 0 {
				text += " acquired lease"
			}
			file = append(append(file, wrap(kind, text, 0)[0]...), '\n')
		}
		b.Run(name, func(b *testing.B) {
			b.SetBytes(int64(len(file)))
			for b.Loop() {
				for range (&Reader{Phrases: append(phrases, "demoted")}).Lines(bytes.NewReader(file)) {
				}
			}
		})
	}
}

func TestWordsCountOnlyAsWholeValues(t *testing.T) {
	f := newFinder([]string{"a phrase"}, []string{"error"}, nil)
	for line, want := range map[string]bool{
		`{"level":"error"}`: true, `{\"level\":\"error\"}`: true, "[ERROR] x": true, "level=error": true,
		"TypeError: x": true, `"error": "x"`: true,
		`{"errors":0}`: false, `{"error":null}`: false, `{\"error\":null}`: false, "error=nil": false,
		`{"error": null}`: false, `{"error": "", "v": 0}`: false, `{\"error\": \"\"}`: false,
		`{"error": null, "level": "error"}`: true, `{"error": "\"x\" failed"}`: true,
	} {
		if got := f.mayMatch([]byte(line)); got != want {
			t.Errorf("%s: got %v, want %v", line, got, want)
		}
	}
}
