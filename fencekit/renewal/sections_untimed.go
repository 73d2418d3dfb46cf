package renewal

import (
	"math"
	"slices"
	"time"

	"fence/fencekit/recordings"
	"fence/internal/arith"
)

// An untimed is a recording without times. Its pauses are taken to come independently, at the recorded rate.
type untimed struct {
	groups  []pauseGroup // the longest first
	running float64      // seconds
	hasTail bool         // some groups are fitted
}

// A pauseGroup stands for pauses of nearly the same length.
type pauseGroup struct {
	lasts    time.Duration // their mean
	count    float64
	isFitted bool // it is a part of a fitted tail
}

// negligible is the expected number of sections, in the whole recording, below which a coincidence of pauses does not
// count. Enough pauses can coincide to exceed any limit, but the upper confidence limit already allows for far more.
const negligible = 0.01

// runningSeconds returns the time recorded, without the pauses.
func runningSeconds(s recordings.Stops) float64 {
	running := s.Over.Seconds()
	for _, p := range s.Stops {
		running -= float64(p.Least.Seconds() * float64(p.Count))
	}
	return max(running, s.Over.Seconds()/leastRunningShare)
}

// These say how finely pauses are grouped. A group spans at most that part of its length, and has at most that part as
// many pauses as all longer groups. So the longest pauses stay exact, and a million make a few hundred groups.
const (
	recordedFineness = 32
	bodyFineness     = 4 // below a fitted tail, where little more than the mean matters
)

func newUntimed(s recordings.Stops, lasts func(*recordings.Stop) time.Duration, fineness int) *untimed {
	u := &untimed{running: runningSeconds(s)}
	sorted := make([]step, len(s.Stops)) // a length and its count
	for i := range s.Stops {
		p := &s.Stops[i]
		sorted[i] = step{lasts(p), float64(p.Count)}
	}
	sortSteps(sorted)
	var longer float64
	for len(sorted) > 0 && sorted[len(sorted)-1].from > 0 {
		top := sorted[len(sorted)-1].from
		var count, shortfall float64
		for _, p := range slices.Backward(sorted) {
			isFull := count+p.chance > longer/float64(fineness) || top-p.from > top/time.Duration(fineness)
			if p.from < top && isFull {
				break
			}
			count += p.chance
			shortfall += float64(p.chance * float64(top-p.from))
			sorted = sorted[:len(sorted)-1]
		}
		u.groups = append(u.groups, pauseGroup{lasts: top - time.Duration(shortfall/count), count: count})
		longer += count
	}
	return u
}

// A compound is the distribution of the total of the pauses within a section, on a grid.
type compound struct {
	least, cell float64   // the total at index i is least + i×cell seconds
	chances     []float64 // by index
}

func (c *compound) seconds(i int) float64 { return c.least + float64(float64(i)*c.cell) }

func fromSeconds(seconds float64) time.Duration {
	return time.Duration(min(seconds, 10*longest.Seconds()) * float64(time.Second))
}

// reach returns a total, in seconds, that a section practically never exceeds if pauses are cut off at most.
func (u *untimed) reach(section, most time.Duration) float64 {
	var mean, variance float64
	for _, g := range u.groups {
		seconds := min(g.lasts, most).Seconds()
		expected := g.count * section.Seconds() / u.running
		mean += float64(expected * seconds)
		variance += float64(expected * seconds * seconds)
	}
	return mean + float64(8*math.Sqrt(variance)) + float64(3*min(u.groups[0].lasts, most).Seconds())
}

// compound returns the compound Poisson distribution of the total within a section, by Panjer's recursion. Pauses are
// cut off at most, so that a very long one does not make the grid coarse.
func (u *untimed) compound(section, most time.Duration) compound {
	const cells = 400
	c := compound{cell: u.reach(section, most) / cells, chances: make([]float64, cells)}
	rates := make([]float64, int(min(u.groups[0].lasts, most).Seconds()/c.cell)+2) // of jumps by so many cells
	for _, g := range u.groups {
		size := min(g.lasts, most).Seconds() / c.cell
		expected := g.count * section.Seconds() / u.running
		whole, part := math.Modf(size)
		if whole == 0 { // a constant and a rarer jump of one cell have the same mean and variance
			c.least += float64(expected * size * (1 - size) * c.cell)
			rates[1] += float64(expected * size * size)
			continue
		}
		rates[int(whole)] += float64(expected * (1 - part))
		rates[int(whole)+1] += float64(expected * part)
	}
	c.chances[0] = 1 // up to a factor, which is below e^cells
	sum := 1.0
	for i := 1; i < cells; i++ {
		for jump := 1; jump <= min(i, len(rates)-1); jump++ {
			c.chances[i] += float64(float64(jump) * rates[jump] * c.chances[i-jump])
		}
		c.chances[i] /= float64(i)
		sum += c.chances[i]
	}
	for i := range c.chances {
		c.chances[i] /= sum
	}
	return c
}

// longest returns the longest total that is not [negligible].
func (u *untimed) longest(section time.Duration) time.Duration {
	if len(u.groups) == 0 || section == 0 {
		return 0
	}
	c := u.compound(section, longest)
	sections := max(1, u.running/section.Seconds())
	var tail float64
	for i, chance := range slices.Backward(c.chances) {
		tail += chance
		if tail*sections >= negligible {
			return max(u.groups[0].lasts, fromSeconds(c.seconds(i)))
		}
	}
	return u.groups[0].lasts
}

// losses returns a loss for each group of pauses. Every lost section is an incident, since none has a time.
func (u *untimed) losses(limit *sectionLimit) []loss {
	if len(u.groups) == 0 {
		return nil
	}
	lost := make([]expectation, len(u.groups))
	influences := make([]float64, len(u.groups))
	for _, c := range limit.classes {
		if c.window+fromSeconds(u.reach(c.window, longest)) >= limit.workLimit() {
			u.addLosses(c, lost, influences)
		}
	}
	var all []loss
	var fitted pooledLoss
	for i, g := range u.groups {
		if g.isFitted {
			fitted.addGroup(g.count, lost[i], influences[i])
			continue
		}
		session := limit.session.of(g.lasts)
		incidents := either(lost[i].sections, session)
		lost[i].add(session, g.lasts)
		if incidents > 0 {
			all = append(all, loss{count: g.count, incidents: incidents, influence: influences[i],
				total: lost[i].mean()})
		}
	}
	if fitted.sections > 0 {
		all = append(all, fitted.loss())
	}
	return all
}

// addLosses adds, for one pause of each group, the lost sections of a class and its influence on them.
//
// The other pauses in the section of a given pause have the distribution of any section's pauses. A lost section is
// shared among its pauses in proportion to their lengths, so that it counts once.
func (u *untimed) addLosses(class *sectionClass, lost []expectation, influences []float64) {
	chances := class.chances()
	most := chances[len(chances)-1].from // a longer pause does no more harm
	others := u.compound(class.window, most)
	var expected float64
	for i, chance := range others.chances {
		expected += float64(chance * chances.of(fromSeconds(others.seconds(i))))
	}
	sections := max(1, u.running/class.window.Seconds())
	if u.groups[0].lasts < chances.least() && expected*sections < negligible {
		return
	}
	for i, chance := range others.chances {
		rest := fromSeconds(others.seconds(i))
		// A tail reaches every total. Those that need two of its longest pauses would take most of the time.
		isFarOut := u.hasTail && rest > most && chance < expected/1e4
		if chance < 1e-15 || isFarOut {
			continue
		}
		without := chances.of(rest)
		for k, g := range u.groups {
			total := arith.Plus(g.lasts, rest)
			with := chances.of(total)
			if with == 0 {
				break
			}
			own := float64(min(g.lasts, most))
			lost[k].add(class.share*chance*with*own/(own+float64(rest)), total)
			influences[k] += float64(class.share * chance * (with - without))
		}
	}
}
