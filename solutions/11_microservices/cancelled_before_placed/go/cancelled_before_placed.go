package payments

// Payments is used by one goroutine.
type Payments struct {
	orders map[int64]payment
}

type payment struct {
	cents    int64
	canceled bool
}

func New() *Payments {
	return &Payments{orders: map[int64]payment{}}
}

func (p *Payments) OnPlaced(order, cents int64) (charge int64, ok bool) {
	if _, known := p.orders[order]; known {
		return 0, false
	}
	p.orders[order] = payment{cents: cents}
	return cents, true
}

func (p *Payments) OnCanceled(order int64) (refund int64, ok bool) {
	previous, known := p.orders[order]
	p.orders[order] = payment{canceled: true} // A tombstone, in case the order arrives later.
	if !known || previous.canceled {
		return 0, false
	}
	return previous.cents, true
}
