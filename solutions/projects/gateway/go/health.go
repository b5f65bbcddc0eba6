package main

import (
	"context"
	"log"
	"net/http"
	"time"
)

type healthCheck struct {
	Path     string `json:"path"`
	Interval millis `json:"interval_ms"`
	Timeout  millis `json:"timeout_ms"`
	Fall     int    `json:"fall"`
	Rise     int    `json:"rise"`
}

// watch probes a backend for as long as the gateway runs.
func (h *healthCheck) watch(b *backend) {
	passes, failures := 0, 0
	for {
		if h.probe(b.address) {
			passes, failures = passes+1, 0
		} else {
			passes, failures = 0, failures+1
		}
		if failures == h.Fall && b.unhealthy.CompareAndSwap(false, true) {
			log.Printf("%s is unhealthy", b.address)
		}
		if passes == h.Rise && b.unhealthy.CompareAndSwap(true, false) {
			log.Printf("%s is healthy", b.address)
		}
		time.Sleep(h.Interval.duration())
	}
}

func (h *healthCheck) probe(address string) bool {
	ctx, cancel := context.WithTimeout(context.Background(), h.Timeout.duration())
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+h.Path, nil)
	if err != nil {
		return false
	}
	response, err := transport.RoundTrip(r)
	if err != nil {
		return false
	}
	response.Body.Close()
	return response.StatusCode/100 == 2
}
