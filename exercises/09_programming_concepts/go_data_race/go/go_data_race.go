// # Find the data races with Go's race detector
//
// This API usage meter has locks everywhere and passed code review. In production, its totals come out
// too low, customers exceed their quotas, and the dashboard once crashed the process with "concurrent map
// iteration and map write". Write the fixes. Start with `go test -race` in this directory, but expect
// the race detector to find only some of the bugs.
//
// 1. Any number of goroutines may call the methods at the same time.
// 2. `Charge` accepts a charge if and only if the key's total stays within its quota.
// 3. Every accepted charge appears in `Usage`.
// 4. `Rejected` counts every rejected charge.
// 5. `Usage` returns a consistent snapshot, in which `Total` is the sum of `ByEndpoint`.
// 6. The snapshot belongs to the caller, who may keep it or modify it.
// 7. `quotaOf` is a slow database query, and must not delay calls for other keys.
// 8. Once a `Charge` for a key has returned, later calls don't query that key's quota again.
//
// Example: a key has used 6 of its quota of 10, and two charges of 3 arrive together. Exactly one is
// accepted, so `Total` is 9 and `Rejected` returns 1.
//
// How it's tested: the tests make calls concurrently under the race detector, and switch between
// goroutines at many different points. Don't sleep while holding a lock, because that stops their clock.

package meter

import "sync"

// TODO step 1: fix the data races that the race detector reports
// TODO step 2: fix the race conditions that remain although every access is locked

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
	if cost > a.remaining() {
		m.reject()
		return false
	}
	a.spend(endpoint, cost)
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
	return a.usage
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
	m.mu.RLock()
	defer m.mu.RUnlock()
	m.rejected++
}

// open returns a key's account, and creates it on first use.
func (m *Meter) open(key string) *account {
	if a := m.find(key); a != nil {
		return a
	}
	a := &account{quota: m.quotaOf(key), usage: Usage{ByEndpoint: map[string]int{}}}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.accounts[key] = a
	return a
}

func (a *account) remaining() int {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.quota - a.usage.Total
}

func (a *account) spend(endpoint string, cost int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.usage.Total += cost
	a.usage.ByEndpoint[endpoint] += cost
}
