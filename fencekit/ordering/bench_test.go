package ordering

import (
	"fmt"
	"testing"

	"fence/internal/testenv"
)

// BenchmarkMillionEntities takes ten changes of each of a million entities, 5 % of them late and 5 % repeated. It reports what a
// consumer holds in memory in the end, the keys of its map included.
func BenchmarkMillionEntities(b *testing.B) {
	const entities, versions = 1_000_000, 10
	names := make([]string, entities)
	for i := range names {
		names[i] = fmt.Sprint("order-", i)
	}
	for _, recall := range []int{1, DefaultRecall} {
		b.Run(fmt.Sprint("recall=", recall), func(b *testing.B) {
			events := 0
			for b.Loop() {
				before := testenv.LiveHeap()
				orders := map[string]*Buffer[string]{}
				take := func(entity int, version int64) {
					events++
					order := orders[names[entity]]
					if order == nil {
						order = &Buffer[string]{Recall: recall}
						orders[names[entity]] = order
					}
					if _, err := order.Add(version, statusAt(version%4)); err != nil {
						b.Fatal(err)
					}
					for range order.Ready() {
					}
				}
				for version := int64(1); version <= versions; version++ {
					for entity := range entities {
						deliver(entity, version, versions, take)
					}
				}
				b.ReportMetric(float64(testenv.LiveHeap()-before)/entities, "B/entity")
				for _, order := range orders {
					if order.Last() != versions {
						b.Fatal(order.Last(), order)
					}
				}
			}
			b.ReportMetric(float64(events)/b.Elapsed().Seconds(), "events/s")
		})
	}
}

// deliver delivers a version: one in 20 only after the next one, and one in 20 twice.
func deliver(entity int, version, last int64, take func(int, int64)) {
	chance := func(version int64) int64 { return (int64(entity)*7 + version*13) % 20 }
	if chance(version) == 0 && version < last {
		return // comes with the next one
	}
	take(entity, version)
	if version > 1 && chance(version-1) == 0 {
		take(entity, version-1)
	}
	if chance(version) == 10 {
		take(entity, version)
	}
}
