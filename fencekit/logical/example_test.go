package logical_test

import (
	"fmt"
	"strings"

	"fence/fencekit/logical"
	"fence/fencekit/trace"
)

// read reads a log that is written in the program.
func read(text string) *trace.Log {
	log, err := trace.Read(strings.NewReader(text))
	if err != nil {
		panic(err)
	}
	return log
}

func order(text string) *logical.Order {
	o, err := logical.OrderOf(read(text))
	if err != nil {
		panic(err)
	}
	return o
}

// Three processes: a local event A, a message from B to C, one from D to F, and an event E that knows of none of them.
func ExampleOrderOf() {
	o := order(`
		0  | P1 | local | id=A
		1  | P3 | local | id=E
		2  | P1 | send  | id=B msg=m1 to=P2
		5  | P2 | recv  | id=C msg=m1 from=P1
		6  | P2 | send  | id=D msg=m2 to=P3
		9  | P3 | recv  | id=F msg=m2 from=P2`)
	vectors := o.Vectors()
	event := func(id string) int { e, _ := o.Find(id); return e }
	for _, id := range []string{"A", "B", "C", "D", "E", "F"} {
		fmt.Printf("%s = %v\n", id, vectors[event(id)])
	}
	fmt.Println("A → F:", o.HappenedBefore(event("A"), event("F")))
	fmt.Println("A → D:", o.HappenedBefore(event("A"), event("D")))
	fmt.Println("A ∥ E:", o.Concurrent(event("A"), event("E")))
	for _, words := range o.Words(o.Path(event("A"), event("F"))) {
		fmt.Println(words)
	}
	// Output:
	// A = [1,0,0]
	// B = [2,0,0]
	// C = [2,1,0]
	// D = [2,2,0]
	// E = [0,0,1]
	// F = [2,2,2]
	// A → F: true
	// A → D: true
	// A ∥ E: true
	// P1 logs "A" (line 2)
	// P1 then sends "m1" (id B, line 4)
	// P2 receives "m1" (id C, line 5), which P1 had sent
	// P2 then sends "m2" (id D, line 6)
	// P3 receives "m2" (id F, line 7), which P2 had sent
}

// Two services exchange one message. The receipt counts on from the sender.
func ExampleLamport() {
	var checkout, inventory logical.Lamport
	fmt.Println("create:", checkout.Tick())
	sent := checkout.Tick()
	fmt.Println("send:", sent)
	fmt.Println("receive:", inventory.Receive(sent))
	fmt.Println("reserve:", inventory.Tick())
	// Output:
	// create: 1
	// send: 2
	// receive: 3
	// reserve: 4
}

// The first experiment of a lab: what if the receiver's clock is ahead already?
func ExampleLamport_fiveTicksFirst() {
	var checkout, inventory logical.Lamport
	for range 5 {
		inventory.Tick()
	}
	fmt.Println("initially: checkout", checkout.Value(), "and inventory", inventory.Value())
	checkout.Tick()
	sent := checkout.Tick()
	fmt.Println("predicted: send 2, receive 6, since 1 + max(5, 2) = 6")
	fmt.Printf("actual:    send %d, receive %d\n", sent, inventory.Receive(sent))
	fmt.Println("in production: every message has to carry the counter, and every event that matters to raise it")
	// Output:
	// initially: checkout 0 and inventory 5
	// predicted: send 2, receive 6, since 1 + max(5, 2) = 6
	// actual:    send 2, receive 6
	// in production: every message has to carry the counter, and every event that matters to raise it
}

// A message that was sent at 4 reaches a process at 7.
func ExampleLamport_Receive() {
	var c logical.Lamport
	for range 7 {
		c.Tick()
	}
	fmt.Println(c.Receive(4))
	// Output: 8
}

// Two edits that know nothing of each other, and one that has seen both.
func ExampleVector() {
	editA, editB, seen := logical.Vector{1, 0}, logical.Vector{0, 1}, logical.Vector{1, 2}
	fmt.Println(editA, editB, "concurrent:", editA.Concurrent(editB))
	fmt.Println(seen, "after both:", editA.HappenedBefore(seen) && editB.HappenedBefore(seen))
	// Output:
	// [1,0] [0,1] concurrent: true
	// [1,2] after both: true
}

// Checkout asks Inventory for stock while Analytics refreshes a report.
func ExampleOrder_Concurrent() {
	const story = `
		0  | Checkout  | local | id=a text="create order"
		1  | Checkout  | send  | id=b msg=reserve to=Inventory
		2  | Analytics | local | id=x text="refresh report"
		6  | Inventory | recv  | id=c msg=reserve
		7  | Inventory | local | id=d text="reserve stock"
		8  | Inventory | send  | id=e msg=reserved to=Checkout`
	say := func(o *logical.Order) {
		x, _ := o.Find("x")
		for _, id := range []string{"a", "b", "c", "d", "e", "f"} {
			e, _ := o.Find(id)
			fmt.Printf("%s: concurrent with x %t, after x %t\n", id, o.Concurrent(e, x), o.HappenedBefore(x, e))
		}
	}
	say(order(story + "\n12 | Checkout | recv | id=f msg=reserved"))
	fmt.Println("once a message leaves x for Checkout:")
	say(order(story + `
		9  | Analytics | send | id=y msg=report to=Checkout
		11 | Checkout  | recv | id=z msg=report
		12 | Checkout  | recv | id=f msg=reserved`))
	// Output:
	// a: concurrent with x true, after x false
	// b: concurrent with x true, after x false
	// c: concurrent with x true, after x false
	// d: concurrent with x true, after x false
	// e: concurrent with x true, after x false
	// f: concurrent with x true, after x false
	// once a message leaves x for Checkout:
	// a: concurrent with x true, after x false
	// b: concurrent with x true, after x false
	// c: concurrent with x true, after x false
	// d: concurrent with x true, after x false
	// e: concurrent with x true, after x false
	// f: concurrent with x false, after x true
}

// Two threads of one machine are ordered by what they declare, and by nothing else.
func ExampleOrder_HappenedBefore_threads() {
	o := order(`
		0 | P | local | id=a thread=1
		1 | P | local | id=b thread=2
		2 | P | local | id=c thread=2 after=a
		3 | P | local | id=d thread=1`)
	for _, pair := range []string{"ab", "ac", "cd"} {
		x, _ := o.Find(pair[:1])
		y, _ := o.Find(pair[1:])
		fmt.Printf("%s before %s: %t; concurrent: %t\n", pair[:1], pair[1:], o.HappenedBefore(x, y), o.Concurrent(x, y))
	}
	// Output:
	// a before b: false; concurrent: true
	// a before c: true; concurrent: false
	// c before d: false; concurrent: true
}

// Alice leaves because of a telephone call that no log has: her leaving and the call that caused it are concurrent.
func ExampleOrder_Concurrent_hiddenChannel() {
	o := order(`
		0 | Bob   | local | id=fire text="sees smoke"
		1 | Bob   | note  | text="calls Alice"
		2 | Alice | note  | text="is called by Bob"
		3 | Alice | local | id=leave text="leaves"`)
	fire, _ := o.Find("fire")
	leave, _ := o.Find("leave")
	fmt.Println("concurrent:", o.Concurrent(fire, leave))
	// Output: concurrent: true
}

// A receipt is logged three seconds before its sending. Causality is intact: the clocks differ.
func ExampleOrder_Contradictions() {
	log := trace.New(trace.Header{Family: "example"})
	log.Add(0, "Checkout", trace.KindSend, trace.S("msg", "reserve"), trace.S("to", "Inventory")).Clock = 5e9
	log.Add(1e6, "Inventory", trace.KindRecv, trace.S("msg", "reserve")).Clock = 2e9
	o, err := logical.OrderOf(log)
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, c := range o.Contradictions() {
		fmt.Printf("by %s: the clocks are at least %v apart; the send still happened before: %t\n",
			c.Why, c.By, o.HappenedBefore(c.From, c.To))
	}
	// Output: by message: the clocks are at least 3s apart; the send still happened before: true
}

// Someone who buffers messages and reads them by Lamport stamp sees a question before its answers.
func ExampleOrder_Stamps() {
	o := order(`
		0 | Ann | send | id=question msg=q to=all
		1 | Bob | recv | msg=q
		2 | Bob | send | id=answer msg=a to=all
		3 | Cy  | recv | id=first msg=a
		4 | Cy  | recv | id=second msg=q`)
	q, _ := o.Find("question")
	a, _ := o.Find("answer")
	fmt.Println("question", o.Stamps()[q], "answer", o.Stamps()[a], "in order:", o.Stamps()[q].Before(o.Stamps()[a]))
	// Output: question (1, 0) answer (3, 1) in order: true
}

// Process 10 as a decimal fraction is process 1. A pair keeps them apart.
func ExampleStamp() {
	fraction := func(s logical.Stamp) float64 {
		var f float64
		fmt.Sscan(fmt.Sprintf("%d.%d", s.Counter, s.ID), &f)
		return f
	}
	one, ten := logical.Stamp{Counter: 3, ID: 1}, logical.Stamp{Counter: 3, ID: 10}
	fmt.Println("as fractions equal:", fraction(one) == fraction(ten))
	fmt.Println(one, "before", ten, one.Before(ten))
	// Output:
	// as fractions equal: true
	// (3, 1) before (3, 10) true
}

// The first copy is lost, the second arrives, and of the answer no one hears.
func ExamplePassages() {
	log := read(`
		0 | Ann | send | msg=question to=Bob
		1 | net | drop | msg=question reason=loss
		5 | Ann | send | msg=question to=Bob
		6 | Bob | recv | msg=question
		7 | Bob | send | msg=answer to=Ann`)
	for _, p := range logical.Passages(log) {
		fmt.Printf("%+v\n", p)
	}
	// Output:
	// {Send:0 End:1 To:Bob Lost:true}
	// {Send:2 End:3 To:Bob Lost:false}
	// {Send:4 End:-1 To:Ann Lost:false}
}
