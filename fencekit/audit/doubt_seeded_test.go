package audit_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/internal/testenv"
)

// A drawnTurn is a hold of a random run. Its times are in ms.
type drawnTurn struct {
	worker                   string
	token, begin, write, end int
}

// drawTurns returns a few holds of up to three workers. They may overlap, but not those of one worker.
func drawTurns(r *rand.Rand) []drawnTurn {
	var turns []drawnTurn
	at, free := 1001, map[string]int{}
	for i := range 2 + r.IntN(3) {
		worker := string(rune('A' + r.IntN(3)))
		begin := max(at, free[worker])
		write := begin + 1 + r.IntN(1500)
		end := write + 1 + r.IntN(1500)
		turns = append(turns, drawnTurn{worker, i + 1, begin, write, end})
		at, free[worker] = max(begin+1, end-1000+r.IntN(3000)), end+1
	}
	return turns
}

// drawTimeline writes a random run as a complete timeline.
func drawTimeline(r *rand.Rand) string {
	var lines []string
	for _, h := range drawTurns(r) {
		granted := h.begin - r.IntN(500)
		lines = append(lines,
			fmt.Sprintf("%06d | svc | grant | lock=L to=%s token=%d until=%d", granted, h.worker, h.token, h.begin+2000),
			fmt.Sprintf("%06d | %s | begin | lock=L token=%d", h.begin, h.worker, h.token),
			fmt.Sprintf("%06d | S | applied | by=%s obj=x token=%d", h.write, h.worker, h.token),
			fmt.Sprintf("%06d | %s | end | lock=L token=%d", h.end, h.worker, h.token))
	}
	slices.SortStableFunc(lines, func(a, b string) int { return cmp.Compare(a[:6], b[:6]) })
	return strings.Join(lines, "\n")
}

// drawFiles writes a random run as its workers would, a file each. Rows are lost, stamps may be coarse, and
// tokens and ttls may be left out. A clock is wrong only in logs without tokens, so tokens and times never disagree.
func drawFiles(r *rand.Rand) []string {
	files, offsets := make([]string, 3), make([]int, 3)
	layout := []string{"15:04:05.000", "15:04:05.000", "15:04:05"}[r.IntN(3)]
	ttl, tokens := []string{"", "2s"}[r.IntN(2)], r.IntN(2) > 0
	if !tokens {
		offsets[2] = r.IntN(3000)
	}
	ends := [][]string{{"lost"}, {"release", "release", "lost"}}[r.IntN(2)]
	for i, h := range drawTurns(r) {
		host, token := h.worker[0]-'A', ""
		if tokens {
			token = fmt.Sprint(h.token)
		}
		row := func(ms int, word, ttl string) {
			if kept := i == 0 && word == "applied"; kept || r.IntN(8) > 0 {
				at := time.Time{}.Add(12*time.Hour + time.Duration(ms+offsets[host])*time.Millisecond)
				files[host] += fmt.Sprintf("%s,%s,%s,%s,%s\n", at.Format(layout), h.worker, word, token, ttl)
			}
		}
		row(h.begin, "grant", ttl)
		row(h.write, "applied", "")
		row(h.end, ends[r.IntN(len(ends))], "")
	}
	return files
}

func joinFiles(files []string) string {
	return "time,actor,event,token,ttl\n" + strings.Join(files, "")
}

// More doubt can only take away what is proved: a verdict stays as it is, or becomes Unknown. The rules make
// one exception: a release within the doubt is a handover, so mutual exclusion may become OK in a log with releases.
func TestMoreSkewProvesNoMore(t *testing.T) {
	testenv.Slow(t)
	for name, draw := range map[string]func(*rand.Rand) string{
		"timelines": drawTimeline,
		"workers":   func(r *rand.Rand) string { return joinFiles(drawFiles(r)) },
	} {
		t.Run(name, func(t *testing.T) {
			weakened := map[audit.Outcome]int{}
			for seed := range uint64(150) {
				text := draw(rand.New(rand.NewPCG(seed, 28)))
				l := doubted(t, text, exact)
				before := leaseReport(t, l).Verdicts
				for _, skew := range []time.Duration{1, 100, 400, 1000, 3000, 60000} {
					l.Header.Doubt.Skew = skew * time.Millisecond
					after := leaseReport(t, l).Verdicts
					for i, v := range after {
						switch was := before[i]; {
						case v.Outcome == was.Outcome:
						case v.Outcome == audit.OK && v.Property == exclusion && strings.Contains(text, "release"):
						case v.Outcome == audit.Unknown:
							weakened[was.Outcome]++
						default:
							t.Errorf("seed %d: a skew of %d ms turns\n%v\ninto\n%v\nin\n%s", seed, skew, was, v, text)
						}
					}
					before = after
				}
			}
			if weakened[audit.OK] < 25 || weakened[audit.Violated] < 25 {
				t.Errorf("the skew made too few verdicts Unknown to show anything: %v", weakened)
			}
		})
	}
}

func TestOrderOfJoinedFilesChangesNoVerdict(t *testing.T) {
	for seed := range uint64(150) {
		files := drawFiles(rand.New(rand.NewPCG(seed, 28)))
		one := leaseReport(t, doubted(t, joinFiles(files), exact)).Verdicts
		slices.Reverse(files)
		for i, v := range leaseReport(t, doubted(t, joinFiles(files), exact)).Verdicts {
			if v.Outcome != one[i].Outcome {
				t.Errorf("seed %d: the other order turns\n%v\ninto\n%v\nin\n%s", seed, one[i], v, joinFiles(files))
			}
		}
	}
}
