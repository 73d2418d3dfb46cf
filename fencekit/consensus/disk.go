package consensus

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// Fsync saves a value on stable storage and records that, so that it can be counted.
func Fsync(env *sim.Env, key string, value any) {
	env.Save(key, value)
	env.Local("", "fsync")
}

// IsFsync reports whether an event was recorded by [Fsync].
func IsFsync(e trace.Event) bool { return e.Kind == trace.KindLocal && e.First("text") == "fsync" }

// disk is a write-ahead log, which survives a crash, and the copy in memory that the library reads.
type disk struct {
	*raft.MemoryStorage
	voters []uint64
	state  *raftpb.HardState // term, vote and commit index
	wal    []record
}

// record is one synced write. Its entries replace all from their first index on.
type record struct {
	state   *raftpb.HardState
	entries []*raftpb.Entry
}

func openDisk(env *sim.Env, members int) *disk {
	d := &disk{MemoryStorage: raft.NewMemoryStorage(), state: &raftpb.HardState{}}
	for n := range sim.NodeID(members) {
		d.voters = append(d.voters, raftID(n))
	}
	d.wal = sim.LoadOr[[]record](env, "wal", nil)
	for _, r := range d.wal {
		d.state = r.state
		must(d.Append(r.entries))
	}
	return d
}

// InitialState names the members, so that the log needs no entries that add them.
func (d *disk) InitialState() (*raftpb.HardState, *raftpb.ConfState, error) {
	return d.state, &raftpb.ConfState{Voters: d.voters, AutoLeave: new(false)}, nil
}

// Snapshot is called when a leader lacks the entry at which a follower stands. No log is compacted here, so committed entries were lost.
func (d *disk) Snapshot() (*raftpb.Snapshot, error) {
	panic(corrupt("a follower has committed entries that the leader lacks"))
}

// write syncs only when the library demands it. So a crash can lose the latest commit index, which the member then learns again.
func (d *disk) write(env *sim.Env, ready raft.Ready) {
	if !raft.IsEmptyHardState(ready.HardState) {
		d.state = ready.HardState
	}
	must(d.Append(ready.Entries))
	if ready.MustSync {
		d.wal = append(d.wal, record{d.state, ready.Entries})
		Fsync(env, "wal", d.wal)
	}
}
