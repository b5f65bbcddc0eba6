// # Find the goroutine leaks
//
// A storefront returns the right responses, but it gains 30,000 goroutines a day and has to be restarted
// every week. Each of the three functions below leaks. Write the fixes without changing the results or
// giving up the concurrency. A failing test shows where a leaked goroutine started and where it is stuck.
//
// 1. When `Total` or `Find` returns, the context of every call that it still has in flight is canceled.
// 2. Their goroutines exit as soon as those calls return.
// 3. Neither function waits for those calls, which may be slow to notice the cancellation.
// 4. Both return `ctx.Err()` as soon as `ctx` is done.
// 5. `Total` looks up all prices concurrently, and returns the first error as soon as it occurs.
// 6. `Find` fetches the next page while it searches the current one, and never gets further ahead.
// 7. `stop` waits for a `refresh` that is in progress.
// 8. Once `stop` has returned, `refresh` isn't called again, and the goroutine exits.
// 9. `stop` may be called repeatedly, from any goroutine except the one that runs `refresh`.
//
// Example: a cart has three items. One lookup fails after 1 s, and the others would take an hour. `Total`
// returns that error after 1 s, the other two lookups are canceled, and no goroutine remains.
//
// How it's tested: the tests take every way out of each function, and then look for goroutines that
// still exist. They use a fake clock, which requires that you don't sleep while holding a lock.

package storefront

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"
)

// ErrNotFound means that no product in the catalog matches.
var ErrNotFound = errors.New("no such product")

// A PriceFunc looks up a product's price in cents.
type PriceFunc func(ctx context.Context, product string) (int, error)

// A PageFunc fetches a page of the catalog. Pages start at 0, and an empty page marks the end.
type PageFunc func(ctx context.Context, number int) ([]string, error)

type result[T any] struct {
	value T
	err   error
}

// Total adds up the prices of the products in a cart.
func Total(ctx context.Context, cart []string, price PriceFunc) (int, error) {
	// TODO step 1: leave nothing behind, however Total returns
	prices := make(chan result[int], 1)
	for _, product := range cart {
		go func() {
			cents, err := price(ctx, product)
			prices <- result[int]{cents, err}
		}()
	}
	total := 0
	for range cart {
		cents, err := receive(ctx, prices)
		if err != nil {
			return 0, err
		}
		total += cents
	}
	return total, nil
}

// Find returns the first product in the catalog that matches.
func Find(ctx context.Context, fetch PageFunc, matches func(product string) bool) (string, error) {
	// TODO step 2: leave nothing behind, however Find returns
	pages := prefetch(ctx, fetch)
	for {
		products, err := receive(ctx, pages)
		if err != nil {
			return "", err
		}
		if len(products) == 0 {
			return "", ErrNotFound
		}
		if i := slices.IndexFunc(products, matches); i >= 0 {
			return products[i], nil
		}
	}
}

func prefetch(ctx context.Context, fetch PageFunc) <-chan result[[]string] {
	pages := make(chan result[[]string])
	go func() {
		for number := 0; ctx.Err() == nil; number++ {
			products, err := fetch(ctx, number)
			pages <- result[[]string]{products, err}
			if err != nil || len(products) == 0 {
				return
			}
		}
	}()
	return pages
}

func receive[T any](ctx context.Context, results <-chan result[T]) (T, error) {
	select {
	case r := <-results:
		return r.value, cmp.Or(ctx.Err(), r.err)
	case <-ctx.Done():
		var zero T
		return zero, ctx.Err()
	}
}

// KeepFresh calls refresh once per interval, until stop is called.
func KeepFresh(interval time.Duration, refresh func()) (stop func()) {
	// TODO step 3: make stop end the goroutine, and wait for it
	ticker := time.NewTicker(interval)
	go func() {
		for range ticker.C {
			refresh()
		}
	}()
	return ticker.Stop
}
