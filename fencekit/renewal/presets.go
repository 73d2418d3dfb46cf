package renewal

import (
	"sync"
	"time"

	"fence/fencekit/dist"
	"fence/internal/sliceutil"
)

// A Preset is a system's lease with its defaults. A copy of the lease obeys the system too, however it is changed.
type Preset struct {
	Name, Title string
	Lease
	Source string // the address of the code that has the defaults
	Note   string // what is to know about them
	Token  string // whether the lock gives a token to fence with, and where to get one
}

// Presets returns the systems whose defaults are known.
func Presets() []Preset {
	described.Do(func() {
		systems = []*system{kubernetes(), openShift(), etcd(), redlock(), redisson(), consul(), zooKeeper(), dynamoDB(),
			shedLock(), kafka(), patroni(), sqs()}
	})
	return sliceutil.Map(systems, func(s *system) Preset {
		p := s.preset
		p.Replicas, p.Renewals = 3, s.renewals
		p.system = s
		return p
	})
}

// An initializer would link the parser of distributions into every notebook cell.
var (
	described sync.Once
	systems   []*system
)

func every(text string) dist.Dist { return dist.Must(dist.Parse(text)) }

const (
	second   = time.Second
	github   = "https://github.com/"
	ownToken = " Keep a counter in your store instead. Each new leader increments it before starting work, " +
		"and sends that number with every write."
	noToken = "The lock provides no fencing token." + ownToken
)
