package colname

import (
	"cmp"
	"strings"
)

// A Column declares a result of the lease model.
type Column struct{ Label, Unit, Meaning string }

// Lease declares the results of the lease model by name. The names of the others add suffixes to these.
var Lease = map[string]Column{
	"grants": {"grants", "grants", "grants of the lock before the horizon"},
	"attempts": {"attempts", "attempts",
		"holds that began before the horizon, or with end=cut, that ended before it"},
	"sent":             {"writes sent", "writes", "writes sent"},
	"aborted":          {"writes aborted", "writes", "writes that the expiry check stopped"},
	"unlocked_arrived": {"unlocked writes arrived", "writes", "writes that arrived without a valid lease"},
	"unlocked_applied": {"unlocked writes applied", "writes",
		"writes that arrived without a valid lease and were applied"},
	"work_destroyed": {"work destroyed", "writes",
		"writes that overwrote another client's value with a higher token"},
	"newer_overwritten": {"newer work overwritten", "writes",
		"writes that overwrote what another client wrote under a newer grant; differs from work_destroyed " +
			"when tokens are granted twice"},
	"refused": {"writes refused", "writes", "writes that the store refused"},
	"refused_live": {"refused under a valid lease", "writes",
		"writes refused before their lease was due to end"},
	"same_token": {"same-token overwrites", "writes",
		"writes that overwrote another client's value with the same token"},
	"released_stranger": {"releases of another's lock", "releases",
		"releases that freed a lease granted to another client"},
	"margins_cancelled": {"margins cancelled", "writes",
		"writes that passed the expiry check only because the client's clock was wrong"},
	"both_held": {"two holders at once", "moments",
		"moments at which a client began to act as holder of the lock while another still did"},
	"both_held_ms": {"time with two holders", "ms", "time in which two or more clients acted as holder"},
	"lost_updates": {"lost updates", "writes",
		"read-modify-write: writes that overwrote what another client wrote after this client's read"},
	"abort_pct":   {"writes aborted (%)", "%", "writes aborted, of those sent and aborted"},
	"refused_pct": {"writes refused (%)", "%", "writes that the store refused, of those sent and aborted"},
	"applied_pct": {"unlocked writes applied (% of those that arrive)", "%",
		"unlocked writes applied, of those that arrived"},
	"sent_over": {"sent after expiry", "writes",
		"writes sent although the lease had expired before their check"},
	"trials_paired": {"paired trials", "trials",
		"with a precision: seeds that both the row and its baseline ran, on which its _diff columns rest"},
	"trials_unlocked_arrived": {"trials with an unlocked write arriving", "trials",
		"trials with at least one of unlocked_arrived"},
	"trials_unlocked_applied": {"trials with an unlocked write applied", "trials",
		"trials with at least one of unlocked_applied"},
}

// Shares names the counter of each result that is a percentage of the writes sent and aborted.
var Shares = map[string]string{"abort_pct": "aborted", "refused_pct": "refused"}

// OfLease returns the label of a result of the lease model, and the declared column that it is computed from. Both are
// empty for any other name.
func OfLease(name string) (label, source string) {
	if c, ok := Lease[name]; ok {
		return c.Label, name
	}
	if count, ok := strings.CutSuffix(name, "_pct"); ok && Lease[count].Unit == "trials" {
		return Join(Lease[count].Label, "%"), count
	}
	for _, s := range suffixes {
		if base, ok := strings.CutSuffix(name, s[0]); ok {
			isTotal := Lease[base].Unit != "" && Lease[base].Unit != "%"
			if isTotal && (s[0] == "_diff" || s[0] == "_ratio") { // the model compares means
				base += "_per_trial"
			}
			label, source = OfLease(base)
			switch words, unit := Split(label); {
			case s[0] == "_ratio":
				label = words
			case s[0] == "_diff" && unit == "%":
				label = Join(words, "percentage points")
			}
			return Suffixed(label, s[0]), source
		}
	}
	return "", ""
}

// InLease returns the label of any column of a lease experiment, with its unit.
func InLease(name string) string {
	label, _ := OfLease(name)
	words, unit := Split(cmp.Or(label, Derived(name)))
	_, named := CutUnit(name)
	return Join(words, cmp.Or(unit, named))
}
