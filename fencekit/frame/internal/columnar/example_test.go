package columnar_test

import (
	"fmt"

	"fence/fencekit/frame/internal/columnar"
)

func ExampleBudget() {
	b := columnar.Budget{Limit: 100}
	fmt.Println(b.Take(100))
	fmt.Println(columnar.Damage(b.Take(1)))
	// Output:
	// <nil>
	// it takes more than 100 bytes of memory, the most that is given
}
