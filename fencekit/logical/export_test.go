package logical

// Forget makes an Order answer as one that has too many components to keep them.
func (o *Order) Forget() { o.known = nil }

// AllEdges returns the edges from which the Order was built.
func (o *Order) AllEdges() []Edge { return o.edges }

// NextHybrid is the rule by which [Order.Hybrid] stamps an event, given the latest stamp in its past.
var NextHybrid = laterOf
