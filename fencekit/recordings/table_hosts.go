package recordings

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/internal/durationtable"
	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
)

// readHosts gives each pod or host of a table a reading of its own, if the table shows how long each ran. It does if it
// states that, or has times on one clock: only they show whether the hosts shared the recorded time.
func (r *reading) readHosts(t *durationtable.Table) error {
	hasOneClock := r.times.At != nil && !r.times.Uptimes
	switch {
	case t.Header.Hosts != nil && t.Hosts.Cells == nil:
		return fmt.Errorf("%s states the recorded times of hosts, but no column names the host of each duration; "+
			"add a line such as \"# host column: worker\"", r.Name)
	case t.Header.Hosts != nil:
		return r.splitByStatedHosts(t.Hosts.Cells, t.Header.Hosts)
	case !r.stated && r.role != drawn: // the missing length is the first thing to report
	case t.Hosts.Cells == nil && hasOneClock:
		return r.checkPossibleHosts(t.PossibleHosts)
	case t.Hosts.Cells == nil:
	case hasOneClock:
		r.processes = r.splitByHost(t.Hosts.Cells, nil)
		share := shareAmong(r.Recorded, len(r.processes), concurrency(r.processes))
		for _, p := range r.processes {
			p.Recorded = share
		}
	case r.ofProcess && r.stated:
		r.remark("its rows name several processes, which count as one, since no dates show when each ran")
	}
	return nil
}

// splitByStatedHosts is readHosts for a table that states the times of its hosts. A host may then have no rows.
func (r *reading) splitByStatedHosts(cells []string, stated []durationtable.HostTime) error {
	names := sliceutil.Map(stated, func(h durationtable.HostTime) string { return h.Name })
	if len(sliceutil.Distinct(names)) < len(names) {
		return fmt.Errorf("%s states the recorded time of a host twice", r.Name)
	}
	r.processes = r.splitByHost(cells, names)
	for i, p := range r.processes {
		p.Recorded = r.Recorded
		if i < len(stated) {
			p.Recorded = stated[i].Recorded
		}
		if p.Recorded == 0 {
			return fmt.Errorf("%s does not say how long host %q was recorded; add a line such as %q",
				r.Name, textfile.Clip(p.label), "# recorded for host "+textfile.Clip(p.label)+": 24h")
		}
	}
	return nil
}

// splitByHost returns a reading for each of the given hosts, and then for each other one that the cells name.
func (r *reading) splitByHost(cells, given []string) (hosts []*reading) {
	byName := map[string]*reading{}
	for _, name := range sliceutil.Distinct(slices.Concat(given, cells)) {
		p := &reading{role: r.role, stated: true, requests: r.requests, times: r.times, service: source{host: name},
			ofProcess: r.ofProcess, label: name}
		p.Name = r.Name + " (" + textfile.Clip(name) + ")"
		p.times.At = slices.Clip(r.times.At[:0]) // it stays nil without times
		byName[name] = p
		hosts = append(hosts, p)
	}
	for i, name := range cells {
		p := byName[name]
		p.Durations = append(p.Durations, r.Durations[i])
		if r.times.At != nil {
			p.times.At = append(p.times.At, r.times.At[i])
			p.lifetime.add(r.times.At[i])
		}
	}
	hosts[0].omitted = r.omitted
	return hosts
}

// concurrency returns how many of the hosts ran at once, as far as their rows show.
func concurrency(hosts []*reading) int {
	return max(1, mostAtOnce(sliceutil.Map(hosts, func(p *reading) span { return p.lifetime })))
}

// checkPossibleHosts refuses a table that would give another result if one of the columns named hosts.
func (r *reading) checkPossibleHosts(columns []durationtable.Labels) error {
	for _, c := range columns {
		changesRate := r.stated && concurrency(r.splitByHost(c.Cells, nil)) > 1
		if !changesRate && !r.hasNeighboursIn(c.Cells) {
			continue
		}
		name := textfile.Clip(c.Column)
		names := sliceutil.Distinct(c.Cells)
		return fmt.Errorf("%s: column %q may name hosts, such as %q and %q, and the result depends on that. "+
			"Add the line %q above the table if each ran a process of its own, or %q if all rows are from one process",
			r.Name, name, textfile.Clip(names[0]), textfile.Clip(names[1]),
			"# host column: "+name, "# host column: "+durationtable.NoHosts)
	}
	return nil
}

// hasNeighboursIn reports whether two pauses with different labels are so close that they may count as one.
func (r *reading) hasNeighboursIn(labels []string) bool {
	at := r.times.At
	order := sliceutil.UpTo(len(at))
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(at[a], at[b]) })
	for k := 1; k < len(order); k++ {
		a, b := order[k-1], order[k]
		longer := max(r.Durations[a], r.Durations[b])
		if labels[a] != labels[b] && at[b]-at[a]-longer < min(longer, MinGap) {
			return true
		}
	}
	return false
}

// shareAmong returns the part of a stated time for which each of some processes ran, if so many ran at once.
func shareAmong(stated time.Duration, processes, together int) time.Duration {
	if together == processes {
		return stated
	}
	return stated / time.Duration(processes) * time.Duration(together)
}
