package sliderhtml

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"strconv"
	"strings"

	"fence/internal/jsonio"
)

// A packer compresses the texts of all states without loss.
//
// States differ mainly in their numbers, and gzip alone cannot use that, because it looks back only about one state. So
// each text is split into a template and the numbers that fill it. The numbers at the same position in successive
// states form a column, which is stored as differences. A constant column then costs almost nothing, and columns that
// move together, such as those of a line's vertex, its marker and its tip, share one list of differences.
type packer struct {
	templates []string
	ids       map[string]int // the index of each template
	// columns is indexed by template, by its occurrence within a state, and by the position of the number in it.
	columns [][][][]int64
	// states holds, for each list of each state, two templates per text; see addState.
	states [][][]int
}

const (
	placeholder = "\x00" // marks the position of a number in a template
	decimals    = 6      // numbers are stored as multiples of 10⁻⁶
	maxDigits   = 9      // before the point; with the decimals, a JavaScript number holds them exactly
)

func newPacker() *packer { return &packer{ids: map[string]int{}} }

// addState adds the texts of the next state. Each text is stored in two parts. The second, from a style attribute on,
// keeps its numbers, because the digits of a colour are not worth a column.
func (p *packer) addState(lists [][]string) {
	occurrences := map[int]int{}
	state := make([][]int, len(lists))
	for i, texts := range lists {
		state[i] = []int{}
		for _, text := range texts {
			text = strings.ReplaceAll(text, placeholder, "\uFFFD")
			split := strings.Index(text, `style="`)
			if split < 0 {
				split = len(text)
			}
			template, numbers := extractNumbers(text[:split])
			id := p.intern(template)
			if len(numbers) > 0 {
				p.addRow(id, occurrences[id], numbers)
				occurrences[id]++
			}
			state[i] = append(state[i], id, p.intern(text[split:]))
		}
	}
	p.states = append(p.states, state)
}

func (p *packer) intern(template string) int {
	id, known := p.ids[template]
	if !known {
		id = len(p.templates)
		p.ids[template] = id
		p.templates = append(p.templates, template)
		p.columns = append(p.columns, [][][]int64{})
	}
	return id
}

func (p *packer) addRow(id, occurrence int, numbers []int64) {
	if occurrence == len(p.columns[id]) {
		p.columns[id] = append(p.columns[id], make([][]int64, len(numbers)))
	}
	columns := p.columns[id][occurrence]
	for i, n := range numbers {
		columns[i] = append(columns[i], n)
	}
}

// extractNumbers replaces the numbers in a text by placeholders. It leaves those that JavaScript would print
// differently, such as 007 and 1.50.
func extractNumbers(text string) (template string, numbers []int64) {
	var b strings.Builder
	for {
		start := strings.IndexAny(text, "0123456789")
		if start < 0 {
			return b.String() + text, numbers
		}
		b.WriteString(text[:start])
		whole, fraction := leadingDigits(text[start:]), ""
		end := start + len(whole)
		if strings.HasPrefix(text[end:], ".") {
			fraction = leadingDigits(text[end+1:])
		}
		if fraction != "" {
			end += 1 + len(fraction)
		}
		padded := len(whole) > 1 && whole[0] == '0' || strings.HasSuffix(fraction, "0")
		if padded || len(whole) > maxDigits || len(fraction) > decimals {
			b.WriteString(text[start:end])
		} else {
			n, _ := strconv.ParseInt(whole+fraction+strings.Repeat("0", decimals-len(fraction)), 10, 64) // only digits
			numbers = append(numbers, n)
			b.WriteString(placeholder)
		}
		text = text[end:]
	}
}

func leadingDigits(s string) string {
	n := 0
	for n < len(s) && s[n] >= '0' && s[n] <= '9' {
		n++
	}
	return s[:n]
}

// packed is the JSON that the script reads.
type packed struct {
	Sliders   []Slider `json:"sliders"`
	Pin       bool     `json:"pin"`
	Download  string   `json:"download"`
	Templates []string `json:"templates"`
	// Columns is indexed like packer.columns. A column is its first value, a factor and an index in Differences.
	Columns     [][][][3]int64 `json:"columns"`
	Differences [][]int64      `json:"differences"`
	States      [][][]int      `json:"states"`
}

// encode returns the states and the settings of their set as compressed JSON.
func (p *packer) encode(s *Set) []byte {
	out := packed{
		Sliders: append([]Slider{}, s.Sliders...), Pin: s.Pin, Download: s.Download,
		Templates: p.templates, States: p.states, Columns: make([][][][3]int64, len(p.columns)),
	}
	known := map[string]int{}
	for id, occurrences := range p.columns {
		out.Columns[id] = make([][][3]int64, len(occurrences))
		for i, columns := range occurrences {
			for _, column := range columns {
				factor, steps := differences(column)
				key := fmt.Sprint(steps)
				if _, ok := known[key]; !ok {
					known[key] = len(out.Differences)
					out.Differences = append(out.Differences, steps)
				}
				out.Columns[id][i] = append(out.Columns[id][i], [3]int64{column[0], factor, int64(known[key])})
			}
		}
	}
	var b bytes.Buffer
	zip, _ := gzip.NewWriterLevel(&b, gzip.BestCompression) // the level is valid
	text, _ := jsonio.Encode(out, "")                       // strings and integers always encode
	zip.Write(append(text, '\n'))                           // writing to a buffer cannot fail
	zip.Close()
	return b.Bytes()
}

// differences returns the differences between successive values, divided by their greatest common divisor. A constant
// column has none.
func differences(column []int64) (factor int64, steps []int64) {
	steps = []int64{}
	for i := range column[1:] {
		step := column[i+1] - column[i]
		for rest := max(step, -step); rest != 0; {
			factor, rest = rest, factor%rest
		}
	}
	if factor == 0 {
		return 0, steps
	}
	for i := range column[1:] {
		steps = append(steps, (column[i+1]-column[i])/factor)
	}
	return factor, steps
}
