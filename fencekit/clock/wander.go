package clock

import (
	"math/bits"
	"time"
)

// Triangle is a periodic rate error, as from the temperature of day and night. It rises from 0 to Amplitude, falls to -Amplitude and returns,
// so a whole period gains nothing. A sine would not give the same bits on every architecture.
type Triangle struct {
	Amplitude Rate
	Period    time.Duration
}

func (w Triangle) gain(t time.Duration) time.Duration {
	quarter := w.Period / 4
	if w.Amplitude == 0 || quarter <= 0 || t < 0 {
		return 0
	}
	ramp := func(x time.Duration) time.Duration { // the area under a rate that rises from 0 to 1 in a quarter
		hi, lo := bits.Mul64(uint64(x.Abs()), uint64(x.Abs()))
		area, _ := bits.Div64(hi, lo, 2*uint64(quarter))
		return time.Duration(area)
	}
	if t %= 4 * quarter; quarter < t && t < 3*quarter {
		return w.Amplitude.Over(2*ramp(quarter) - ramp(t-2*quarter))
	}
	return w.Amplitude.Over(ramp(min(t, 4*quarter-t)))
}

// Walk is a rate error that changes by chance. The zero Walk has none.
type Walk struct {
	every time.Duration
	rates []Rate
	gains []time.Duration // up to the start of each interval
}

// RandomWalk draws a rate that starts at 0 and goes up or down by a step after each interval, staying within ±limit. After so many intervals
// it stays as it is. The function gives random bits, as the method Uint64 of a stream does.
func RandomWalk(random func() uint64, step, limit Rate, every time.Duration, intervals int) (Walk, error) {
	if step < 0 || limit < step || limit > MaxRate || every <= 0 {
		return Walk{}, pkg.Errorf("walk of %v ppm every %v within %v ppm: must have 0 <= step <= limit <= %v ppm, and an interval above 0",
			step.PPM(), every, limit.PPM(), MaxRate.PPM())
	}
	w := Walk{every, []Rate{0}, []time.Duration{0}}
	for i := range intervals {
		w.gains = append(w.gains, w.gains[i]+w.rates[i].Over(every))
		w.rates = append(w.rates, min(max(w.rates[i]+step*(Rate(random()&2)-1), -limit), limit))
	}
	return w, nil
}

func (w Walk) gain(t time.Duration) time.Duration {
	if w.rates == nil || t < 0 {
		return 0
	}
	i := min(t/w.every, time.Duration(len(w.rates)-1))
	return w.gains[i] + w.rates[i].Over(t-i*w.every)
}
