package meter

import (
	"maps"
	"sync"
)

// Usage is what one API key has spent.
type Usage struct {
	Total      int
	ByEndpoint map[string]int
}

// A Meter enforces a quota for each API key.
type Meter struct {
	quotaOf func(key string) int

	mu       sync.RWMutex
	accounts map[string]*account
	rejected int
}

type account struct {
	quota int

	mu    sync.Mutex
	usage Usage
}

// New returns an empty meter. quotaOf is safe for concurrent use, and a key's quota never changes.
func New(quotaOf func(key string) int) *Meter {
	return &Meter{quotaOf: quotaOf, accounts: map[string]*account{}}
}

// Charge records a request with a positive cost, and reports whether it was accepted.
func (m *Meter) Charge(key, endpoint string, cost int) bool {
	a := m.open(key)
	if !a.spend(endpoint, cost) {
		m.reject()
		return false
	}
	return true
}

// Usage returns what a key has spent so far, which is nothing for an unknown key.
func (m *Meter) Usage(key string) Usage {
	a := m.find(key)
	if a == nil {
		return Usage{ByEndpoint: map[string]int{}}
	}

	a.mu.Lock()
	defer a.mu.Unlock()

	// Copying the struct would share its map, so clone the map while the lock is held.
	return Usage{Total: a.usage.Total, ByEndpoint: maps.Clone(a.usage.ByEndpoint)}
}

// Rejected returns the number of rejected charges, for all keys together.
func (m *Meter) Rejected() int {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.rejected
}

func (m *Meter) find(key string) *account {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.accounts[key]
}

func (m *Meter) reject() {
	// An increment is a write, so a read lock isn't enough.
	m.mu.Lock()
	defer m.mu.Unlock()
	m.rejected++
}

// open returns a key's account, and creates it on first use.
func (m *Meter) open(key string) *account {
	if a := m.find(key); a != nil {
		return a
	}

	// Query before locking, so that a slow database doesn't delay other keys.
	a := &account{quota: m.quotaOf(key), usage: Usage{ByEndpoint: map[string]int{}}}

	m.mu.Lock()
	defer m.mu.Unlock()

	// Another goroutine may have created the account during the query.
	if existing := m.accounts[key]; existing != nil {
		return existing
	}
	m.accounts[key] = a
	return a
}

// spend checks the quota and records the charge in a single critical section. Otherwise, two charges
// could both pass the check. The race detector can't find such a check-then-act race.
func (a *account) spend(endpoint string, cost int) bool {
	a.mu.Lock()
	defer a.mu.Unlock()

	if cost > a.quota-a.usage.Total {
		return false
	}

	a.usage.Total += cost
	a.usage.ByEndpoint[endpoint] += cost
	return true
}
