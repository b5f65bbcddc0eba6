// # Concurrent web crawler with concurrency limits
//
// A link checker has to crawl an entire site quickly, without overloading it or missing any pages.
// Implement `Crawl`. It makes its requests through the `Client` in web.go, so none leave your machine.
//
// 1. Visit the seed URL and everything reachable from it, each URL once.
// 2. Skip any URL, even the seed, that isn't an `http` or `https` URL on one of `Hosts`. The port is not
//    part of the host.
// 3. Visit at most `MaxPages` URLs in total.
// 4. Close the body of every response. A request is in flight until then, or until `Get` fails.
// 5. At most `Total` requests may be in flight, and at most `PerHost` to any one host.
// 6. Start each request as soon as these limits allow.
// 7. Retry only on 503, making up to `Attempts` requests for a URL.
// 8. Use exponential backoff: wait `Backoff` after the first request, twice as long after the second, and
//    so on. Don't wait after the last one.
// 9. A URL that is waiting to retry doesn't count toward the limits in rule 5.
// 10. Once `ctx` is done, abort the requests, leave no goroutine behind, and return `ctx.Err()`.
//
// The comments in the code specify the rest.
//
// Example: `/a/b` links to `../c#top` and `/c`, which results in a single request for `/c`.
//
// How it's tested: a fake web logs every request with a timestamp. The clock is fake too, so don't sleep
// or block while holding a lock, which includes calling `Get` or reading a body. The tests run your
// goroutines in many different orders, and report deadlocks, goroutine leaks and data races.

package crawler

import (
	"context"
	"errors"
	"time"
)

// ErrTooLarge means that a body has more than MaxBytes bytes. Stop reading as soon as you know that.
var ErrTooLarge = errors.New("the body is too large")

// Config limits a crawl. All of its numbers are positive.
type Config struct {
	Hosts    []string
	MaxPages int
	Total    int
	PerHost  int
	MaxBytes int
	Attempts int
	Backoff  time.Duration
}

// A Page is the outcome of the last request for a URL.
type Page struct {
	Status int   // Zero if Get failed.
	Size   int   // The length of the body if it was read completely, and otherwise zero.
	Err    error // ErrTooLarge, or an error from Get or Read. A status such as 404 is not an error.
}

// Crawl returns a Page for each URL that it visited. A page that fails doesn't stop the crawl.
//
//   - Read a body only if the status is 200, and follow its [Links] only if you read all of it.
//   - The Location of a 301, 302, 303, 307 or 308 counts as a link.
//   - Resolve each link against the URL of its page, and strip the fragment from every URL, including
//     the seed. Don't normalize URLs any further, and skip those that net/url rejects.
//   - A positive RetryAfter replaces the backoff delay for that one retry.
func Crawl(ctx context.Context, client Client, seed string, config Config) (map[string]Page, error) {
	panic("step 1: start a goroutine for each new URL, until none are left")
}
