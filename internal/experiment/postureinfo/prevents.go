package postureinfo

import "fence/fencekit/lease"

// Prevents reports whether a posture keeps a counter at 0 by construction, whatever the faults are.
func Prevents(posture lease.Posture, p *lease.Params, k lease.Counter) bool {
	fences := posture.Rule == lease.NotBelow || posture.Rule == lease.Above
	uniqueTokens := p.Failover != lease.Lossy
	validates := posture.Rule == lease.LiveAtService
	switch k {
	case lease.Aborted, lease.MarginsCancelled:
		return !posture.Check
	case lease.UnlockedApplied:
		return validates
	case lease.WorkDestroyed:
		return fences || validates && uniqueTokens
	case lease.NewerOverwritten:
		return validates || fences && uniqueTokens
	case lease.SameToken:
		return uniqueTokens || posture.Rule == lease.Above
	case lease.Refused, lease.RefusedLive:
		return posture.Rule == lease.Always
	case lease.ReleasedStranger:
		return p.Release == lease.ByOwnerAndToken || p.Release == lease.ByToken && uniqueTokens
	case lease.LostUpdates:
		return !p.ReadModifyWrite || validates || fences && uniqueTokens && p.Fence == lease.OnReadsAndWrites
	}
	return false
}
