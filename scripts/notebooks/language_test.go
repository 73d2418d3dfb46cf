//go:build notebook

package notebooks

import "testing"

// These are the additions of Go 1.26 and 1.27. Package cells type-checks more of their forms.

func TestGenericMethodsRun(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "rng := rand.New(rand.NewPCG(1, 2))\nrng.N[int](1) + 40", shows: "40"},
		{code: `type Counter struct{ n int }
			func (c *Counter) Next[T ~int | ~float64](step T) T { c.n++; return T(c.n) * step }
			type Box[T any] struct{ v T }
			func (b Box[T]) Map[U any](f func(T) U) Box[U] { return Box[U]{f(b.v)} }
			type Clock struct{ Counter }
			var counter Counter
			var clock Clock
			draw := rng.N[time.Duration]
			next := counter.Next[int]
			var half func(float64) float64 = counter.Next
			promoted, unbound := clock.Next[int], (*Counter).Next[int]
			box := Box[int]{6}.Map[string](strconv.Itoa)`},
		{code: "fmt.Println(draw(1), next(10), half(0.25), promoted(3), unbound(&counter, 100), counter.n, box.v)",
			shows: "0s 10 0.5 3 300 3 6\n"},
		{code: "fmt.Println(next(10), promoted(3), clock.n, box.Map(func(s string) int { return len(s) }))",
			shows: "40 6 2 {1}\n"},
		{code: "func (c *Counter) Next[T ~int | ~float64](step T) T { return -step }\n" +
			"fmt.Println(counter.Next[int](1), next(2))", shows: "-1 -2\n"},
		{code: "func (Counter) Parse[T any](string) (v T, err error) { return v, io.EOF }\ncounter.Parse[int](``)\n1",
			fails: true, shows: "line 2: Counter.Parse"},
		{code: "%rm Counter.Next\ncounter.Next[int](1)", fails: true, shows: "Next undefined"},
	}...)
}

func TestNewLiteralsAndInferenceRun(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: `type Base struct{ ID int }
			type User struct{ Base; Age *int }
			type Formatter func(int) string
			type Adder[A Adder[A]] interface{ Add(A) A }
			func (b Base) Add(other Base) Base { return Base{b.ID + other.ID} }
			func twice[A Adder[A]](a A) A { return a.Add(a) }
			func format[T any](v T) string { return fmt.Sprint("<", v, ">") }
			ID := 7`},
		{code: `user := User{ID: ID, Age: new(ID + 1)}
			converted, listed := Formatter(format), []Formatter{format}
			queue := make(chan Formatter, 1)
			queue <- format`},
		{code: "fmt.Println(twice(user.Base).ID, *user.Age, converted(1), listed[0](2), (<-queue)(3))",
			shows: "14 8 <1> <2> <3>\n"},
	}...)
}
