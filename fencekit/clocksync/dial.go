package clocksync

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"fence/internal/input/duration"
	"fence/internal/lazyregexp"
	"fence/internal/timetext"
)

const day = 24 * time.Hour

// dial is how readings of clocks are written. The zero dial writes them as durations since the start.
type dial struct {
	epoch   time.Duration // the reading of a right clock at the start
	unit    time.Duration // the last place of a time of day; 0 is that readings are durations
	offsets bool          // readings are written as offsets, with a sign
	suffix  string        // the unit in which a lesson gives all its durations, or ""
}

// clockReading matches hours, minutes, seconds, their fraction, and am or pm. Some courses write 10:54:23:674.
var clockReading = lazyregexp.New(
	`(?i)^([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d)(?:[.:](\d{1,9}))?)?(?: ?([ap])\.?m\.?)?$`)

// readReading reads 2:50, 10:54:23.674, 3:05 pm, 120ms or an offset such as -0.4s. The unit is that of a dial.
func readReading(text string) (t, unit time.Duration, err error) {
	text = strings.TrimSpace(text)
	parts := clockReading.FindStringSubmatch(text)
	if parts == nil {
		t, err = readOffset(text)
		return t, 0, err
	}
	t, _ = duration.Parse(parts[1] + "h" + parts[2] + "m0" + parts[3] + "." + parts[4] + "0s") // as checked above
	switch half := strings.ToLower(parts[5]); {
	case half != "" && t >= 13*time.Hour:
		return 0, 0, fmt.Errorf("%.40q: with am or pm, the hour must be at most 12", text)
	case half == "a":
		t %= day / 2
	case half == "p":
		t = t%(day/2) + day/2
	}
	if parts[3] == "" {
		return t, time.Minute, nil
	}
	unit = time.Second
	for range parts[4] {
		unit /= 10
	}
	return t, unit, nil
}

// readOffset reads a duration with an optional sign, which may be a typographic minus.
func readOffset(text string) (time.Duration, error) {
	plain := strings.NewReplacer("−", "-", "–", "-").Replace(text)
	amount, negative := strings.CutPrefix(plain, "-")
	if !negative {
		amount = strings.TrimPrefix(plain, "+")
	}
	d, err := readSpan(amount)
	if _, notNumber := strconv.ParseFloat(amount, 64); err != nil && notNumber == nil {
		return 0, fmt.Errorf("%.40q needs a unit, as in %.40[1]sms or %.40[1]ss", text)
	} else if err != nil {
		return 0, fmt.Errorf("%.40q must be a time such as 2:50, 10:54:23.674, 120ms or -0.4s, within a day", text)
	}
	if negative {
		return -d, nil
	}
	return d, nil
}

func readSpan(text string) (time.Duration, error) {
	d, err := duration.Parse(strings.ReplaceAll(text, " ", ""))
	if err != nil || d < 0 || d >= day {
		return 0, fmt.Errorf("%.40q must be a duration such as 20ms, within a day", text)
	}
	return d, nil
}

// since returns how far a reading is from the epoch. A time of day is taken for the nearest, as around midnight.
func (d dial) since(reading time.Duration) time.Duration {
	if d.unit == 0 {
		return reading - d.epoch
	}
	return (reading-d.epoch+day+day/2)%day - day/2
}

// reads writes what a clock shows that has counted so much since the epoch.
func (d dial) reads(t time.Duration) string {
	t += d.epoch
	if d.offsets {
		return signed(t)
	}
	if d.unit == 0 {
		return inUnit(t, d.suffix)
	}
	t = (t.Round(min(d.unit, time.Second))%day + day) % day
	text := fmt.Sprintf("%d:%02d", t/time.Hour, t/time.Minute%60)
	if d.unit < time.Minute || t%time.Minute != 0 {
		text += fmt.Sprintf(":%02d", t/time.Second%60)
	}
	if d.unit < time.Second {
		text += "." + strconv.Itoa(int((time.Second + t%time.Second) / d.unit))[1:]
	}
	return text
}

// inUnit writes a duration with the given suffix, or else in milliseconds. Minutes and hours get no fraction.
func inUnit(d time.Duration, suffix string) string {
	unit, err := duration.Parse("1" + suffix)
	switch {
	case suffix == "" || err != nil:
		unit, suffix = time.Millisecond, "ms"
	case unit > time.Second && d%unit != 0:
		return timetext.Compact(d)
	}
	amount := float64(d.Round(min(unit, time.Microsecond))) / float64(unit)
	return strings.Replace(strconv.FormatFloat(amount, 'f', -1, 64), "-", "−", 1) + suffix
}

// isNothing reports whether a duration is no more than what the rounding of a mean leaves.
func isNothing(d time.Duration) bool { return d.Abs() <= time.Nanosecond }

// signed writes an offset or a correction.
func signed(d time.Duration) string { return timetext.Signed(timetext.Compact, d) }
