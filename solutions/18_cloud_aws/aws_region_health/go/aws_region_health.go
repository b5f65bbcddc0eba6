package health

type Health struct {
	threshold int
	healthy   bool
	streak    int
}

func New(threshold int) *Health {
	return &Health{threshold: threshold, healthy: true}
}

func (h *Health) Check(ok bool) bool {
	h.streak++
	if ok == h.healthy {
		h.streak = 0
	}
	if h.streak == h.threshold {
		h.healthy, h.streak = ok, 0
	}
	return h.healthy
}
