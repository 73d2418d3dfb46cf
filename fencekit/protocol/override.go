package protocol

import (
	"maps"
	"slices"

	"fence/fencekit/internal/recorded"
)

// Override returns a setting of [Family.Logged] with some knobs changed.
//
// A log has every knob, also those that nobody chose. If a change gives a fault a recording, or takes it away, such
// knobs no longer say when the fault comes, as they would not in a new setting.
func (f *Family) Override(logged Setting, changes map[string]string) Setting {
	s := logged
	s.isLogged = logged.isLogged && len(changes) == 0
	s.Knobs = map[string]string{}
	maps.Copy(s.Knobs, logged.Knobs)
	for _, key := range slices.Sorted(maps.Keys(changes)) {
		process, fault := splitKey(key)
		if NamesFile(changes[key]) == NamesFile(logged.valueAt(process, fault)) {
			continue
		}
		wasRecorded := logged.valueAt(process, fault+"-every") == recorded.Times
		for _, k := range f.Knobs {
			isCount := k.Name == fault+"s"
			isTiming := isCount || k.Name == fault+"-at" || k.Name == fault+"-every"
			value := logged.valueAt(process, k.Name)
			cameFromRecording := value == recorded.Times || isCount && wasRecorded
			isUnchosen := value == k.Default || cameFromRecording
			if isTiming && isUnchosen {
				delete(s.Knobs, k.Name)
				delete(s.Knobs, process+k.Name)
			}
		}
	}
	maps.Copy(s.Knobs, changes)
	return s
}
