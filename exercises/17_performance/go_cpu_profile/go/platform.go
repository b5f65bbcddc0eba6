// This file stands in for other teams' libraries. Let the profile tell you which parts to read.

package billing

import (
	"crypto/sha256"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
)

// Steps counts the work that this file does, roughly in proportion to its CPU time.
var Steps atomic.Int64

// A Customer is billed in one currency. IDs are unique, but names aren't.
type Customer struct {
	ID       int
	Name     string
	Currency string
}

// LogValue keeps personal data out of the logs by replacing it with a pseudonym.
func (c Customer) LogValue() slog.Value {
	const rounds = 128
	sum := sha256.Sum256(fmt.Append(nil, c.ID, c.Name))
	for range rounds {
		sum = sha256.Sum256(sum[:])
	}
	Steps.Add(20 * rounds)
	return slog.StringValue(fmt.Sprintf("%x", sum[:4]))
}

var accents = []string{"aàáâãäå", "cçč", "eèéêë", "iìíîï", "nñ", "oòóôõöø", "sš", "uùúûü", "yýÿ", "zž"}

// SortKey returns a string that orders names without regard to case or accents.
func (c Customer) SortKey() string {
	Steps.Add(int64(len(c.Name) * len(accents)))
	return strings.Map(func(letter rune) rune {
		for _, variants := range accents {
			if strings.ContainsRune(variants, letter) {
				return rune(variants[0])
			}
		}
		return letter
	}, strings.ToLower(c.Name))
}

// A Quote says that one unit of From buys Rate units of To. It says nothing about the other direction.
type Quote struct {
	From, To string
	Rate     float64
}

// Rates is a table of exchange rates.
type Rates struct{ Quotes []Quote }

// Get returns the rate between two currencies, by way of as few others as possible.
func (r *Rates) Get(from, to string) (rate float64, ok bool) {
	known := map[string]float64{from: 1}
	for queue := []string{from}; len(queue) > 0 && queue[0] != to; queue = queue[1:] {
		Steps.Add(int64(len(r.Quotes)))
		for _, quote := range r.Quotes {
			if quote.From == queue[0] && known[quote.To] == 0 {
				known[quote.To] = known[quote.From] * quote.Rate
				queue = append(queue, quote.To)
			}
		}
	}
	rate, ok = known[to]
	return rate, ok
}
