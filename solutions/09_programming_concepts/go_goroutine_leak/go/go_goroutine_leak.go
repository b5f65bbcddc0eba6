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
	// Returning cancels the lookups that are still in flight.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	// With room for every result, no sender blocks after an early return.
	prices := make(chan result[int], len(cart))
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
	// Returning stops the prefetching goroutine.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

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
	// Without a buffer, the goroutine stays at most one page ahead.
	pages := make(chan result[[]string])
	go func() {
		for number := 0; ctx.Err() == nil; number++ {
			products, err := fetch(ctx, number)

			// Find may have returned already, and then a plain send would block forever.
			select {
			case pages <- result[[]string]{products, err}:
			case <-ctx.Done():
				return
			}

			if err != nil || len(products) == 0 {
				return
			}
		}
	}()
	return pages
}

// receive waits for the next result. Once ctx is done, its error takes precedence.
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
	ticker := time.NewTicker(interval)
	ctx, cancel := context.WithCancel(context.Background())
	exited := make(chan struct{})

	go func() {
		defer close(exited)
		// Stop doesn't close the ticker's channel, so the loop needs a signal of its own.
		defer ticker.Stop()
		for {
			select {
			case <-ticker.C:
				refresh()
			case <-ctx.Done():
				return
			}
		}
	}()

	return func() {
		// Both steps are safe to repeat. The second waits for any refresh that is in progress.
		cancel()
		<-exited
	}
}
