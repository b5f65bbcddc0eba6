package main

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"time"
)

var errUnavailable = errors.New("the service can't take the request")

type service struct {
	serviceConfig
	pool    pool
	budget  budget
	breaker breaker
	slots   chan struct{} // the bulkhead
	limiter limiter
}

func newService(c serviceConfig) *service {
	s := &service{
		serviceConfig: c,
		budget:        budget{config: c.Retry, balance: c.Retry.BudgetMax * token},
		breaker:       breaker{config: c.Breaker},
		slots:         make(chan struct{}, c.MaxInFlight),
		limiter:       limiter{config: c.RateLimit, buckets: map[string]bucket{}},
	}
	for _, address := range c.Backends {
		b := &backend{address: address}
		s.pool.backends = append(s.pool.backends, b)
		if c.HealthCheck != nil {
			go c.HealthCheck.watch(b)
		}
	}
	return s
}

// call returns the attempt whose result the client gets. The caller closes it.
func (s *service) call(r *request) (*attempt, error) {
	generation, ok := s.breaker.admit()
	if !ok {
		return nil, errUnavailable
	}
	a, err := s.callWithRetries(r)
	s.breaker.record(generation, a)
	return a, err
}

func (s *service) callWithRetries(r *request) (*attempt, error) {
	deadline := time.Now().Add(s.Timeout.duration())
	tryTimeout := cmp.Or(s.Retry.TryTimeout, s.Timeout).duration()
	body, err := bufferBody(r)
	if err != nil {
		return nil, err
	}
	var tried []string
	b := s.pool.pick(tried, r.user)
	if b == nil {
		return nil, errUnavailable
	}
	s.budget.deposit()
	for {
		tried = append(tried, b.address)
		if len(body) > 0 {
			r.Body = io.NopCloser(bytes.NewReader(body))
		}
		a, err := send(r, b.address, min(tryTimeout, time.Until(deadline)), b.release)
		if err != nil {
			return nil, err
		}
		if a.status >= 500 {
			s.pool.recordFailure(b)
		}
		if len(tried) >= s.Retry.Attempts || time.Until(deadline) <= 0 || !retryable(r, a) {
			return a, nil
		}
		if b = s.pool.pick(tried, r.user); b == nil {
			return a, nil
		}
		if !s.budget.withdraw() {
			b.release()
			return a, nil
		}
		a.close()
	}
}
