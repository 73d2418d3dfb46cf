package protocol

import (
	"cmp"
	"maps"
	"slices"

	"fence/internal/textutil"
)

// settleInForce is like settleAsGiven, but applies [Family.Presets]. Logs and lessons run as they were stored.
func (f *Family) settleInForce(a *Algorithm, given Setting) (Setting, *expressions, error) {
	s, x, err := f.settleAsGiven(a, given)
	if err != nil || !f.adjusts(given) {
		return s, x, err
	}
	if err := f.Presets.Require(a, given); err != nil {
		return s, x, f.wrap(a, err)
	}
	if corrected := f.Presets.Correct(s); len(corrected) > 0 {
		given = given.withAll(corrected)
		if s, x, err = f.settleAsGiven(a, given); err != nil {
			return s, x, err
		}
	}
	if derived := f.Presets.Derive(a, given, s); len(derived) > 0 {
		return f.settleAsGiven(a, given.withAll(derived))
	}
	return s, x, nil
}

func (f *Family) adjusts(s Setting) bool { return f.Presets != nil && !s.isLogged && s.Lesson == nil }

func (s Setting) withAll(values map[string]string) Setting {
	knobs := map[string]string{}
	maps.Copy(knobs, s.Knobs)
	maps.Copy(knobs, values)
	s.Knobs = knobs
	return s
}

// A correction is the change that a real system makes to the value of a knob.
type correction struct{ from, to string }

// corrections returns the knobs of a valid setting that its system changes, by key.
func (f *Family) corrections(a *Algorithm, given Setting) map[string]correction {
	if !f.adjusts(given) {
		return nil
	}
	s, _, _ := f.settleAsGiven(a, given)
	corrected := f.Presets.Correct(s)
	changes := map[string]correction{}
	for _, key := range slices.Sorted(maps.Keys(corrected)) {
		if from := s.valueAt(splitKey(key)); !sameValue(from, corrected[key]) {
			changes[key] = correction{from, corrected[key]}
		}
	}
	return changes
}

// Assumptions returns sentences on the values that a run has although its setting does not give them: those that the
// real system corrects, and the defaults of the knobs with [Knob.Assumed]. It returns nil for an invalid setting.
func (f *Family) Assumptions(algorithm string, given Setting) (sentences []string) {
	a, evaluated, err := f.evaluateKnobs(algorithm, given)
	if err != nil {
		return nil
	}
	var changes []string
	corrections := f.corrections(a, given)
	for _, key := range slices.Sorted(maps.Keys(corrections)) {
		changes = append(changes, key+" from "+corrections[key].from+" to "+corrections[key].to)
	}
	if changes != nil {
		sentences = append(sentences, "like the real system, "+a.Name+" corrects "+textutil.Join(changes, "and"))
	}
	for _, k := range f.Knobs {
		isDefault := cmp.Or(given.Knobs[k.Name], a.Preset[k.Name]) == "" && evaluated.Knobs[k.Name] == k.Default
		if k.Assumed && isDefault && f.mayUse(k.Name, evaluated) {
			sentences = append(sentences, "the default "+k.Name+"="+k.Default+" is assumed")
		}
	}
	return sentences
}

// checkRow returns an error if a sweep cannot run an algorithm in a setting.
func (f *Family) checkRow(algorithm string, given Setting) error {
	a, evaluated, err := f.evaluateKnobs(algorithm, given)
	if err != nil || f.Presets == nil {
		return err
	}
	if err := f.Presets.Refuse(evaluated); err != nil {
		return f.wrap(a, err)
	}
	return nil
}
