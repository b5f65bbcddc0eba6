package crawler

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/url"
	"sync"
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
	c := &crawl{
		client:  client,
		config:  config,
		total:   make(semaphore, config.Total),
		perHost: map[string]semaphore{},
		pages:   map[string]Page{},
	}
	for _, host := range config.Hosts {
		c.perHost[host] = make(semaphore, config.PerHost)
	}

	if target, err := url.Parse(seed); err == nil {
		c.follow(ctx, target)
	}

	// Each goroutine starts the ones for its links before it exits, so this waits for the whole crawl.
	c.visits.Wait()
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return c.pages, nil
}

// A semaphore has as many slots as the channel's capacity.
type semaphore chan struct{}

func (s semaphore) acquire(ctx context.Context) error {
	select {
	case s <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (s semaphore) release() {
	<-s
}

type crawl struct {
	client  Client
	config  Config
	total   semaphore
	perHost map[string]semaphore // Read-only once the crawl starts, so it needs no lock.
	visits  sync.WaitGroup

	mu    sync.Mutex
	pages map[string]Page // A URL has an entry from the moment that it is claimed.
}

// follow starts to visit target, unless it is out of scope or already claimed.
func (c *crawl) follow(ctx context.Context, target *url.URL) {
	isWeb := target.Scheme == "http" || target.Scheme == "https"
	_, isAllowedHost := c.perHost[target.Hostname()]
	if !isWeb || !isAllowedHost {
		return
	}

	// A fragment is never sent to the server, so /c#top and /c are the same page.
	target.Fragment = ""
	if c.claim(target.String()) {
		c.visits.Go(func() { c.visit(ctx, target) })
	}
}

// claim checks and marks a URL in one critical section, so that only one goroutine visits it.
func (c *crawl) claim(address string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()

	if _, seen := c.pages[address]; seen || len(c.pages) >= c.config.MaxPages {
		return false
	}
	c.pages[address] = Page{}
	return true
}

// visit fetches a claimed URL, records its page and follows its links.
func (c *crawl) visit(ctx context.Context, target *url.URL) {
	result := c.fetchWithRetries(ctx, target)

	c.mu.Lock()
	c.pages[target.String()] = result.Page
	c.mu.Unlock()

	for _, link := range result.links {
		if next, err := target.Parse(link); err == nil {
			c.follow(ctx, next)
		}
	}
}

type fetchResult struct {
	Page
	links      []string
	retryAfter time.Duration
}

// fetchWithRetries retries a 503 with exponential backoff, and returns the last attempt's result.
func (c *crawl) fetchWithRetries(ctx context.Context, target *url.URL) fetchResult {
	backoff := c.config.Backoff
	for attempt := 1; ; attempt++ {
		result := c.fetch(ctx, target)
		if result.Status != http.StatusServiceUnavailable || attempt == c.config.Attempts {
			return result
		}

		delay := backoff
		if result.retryAfter > 0 {
			delay = result.retryAfter
		}

		// fetch has released its slots, so other URLs can use them during the wait.
		select {
		case <-time.After(delay):
		case <-ctx.Done():
			return result
		}
		backoff *= 2
	}
}

// fetch makes one request, within both concurrency limits.
func (c *crawl) fetch(ctx context.Context, target *url.URL) fetchResult {
	// The host comes first, so that a URL doesn't hold a global slot while it waits for a busy host.
	host := c.perHost[target.Hostname()]
	if err := host.acquire(ctx); err != nil {
		return fetchResult{Page: Page{Err: err}}
	}
	defer host.release()

	if err := c.total.acquire(ctx); err != nil {
		return fetchResult{Page: Page{Err: err}}
	}
	defer c.total.release()

	response, err := c.client.Get(ctx, target.String())
	if err != nil {
		return fetchResult{Page: Page{Err: err}}
	}
	defer response.Body.Close() // Deferred calls run in reverse, so the slots are released after this.

	result := fetchResult{Page: Page{Status: response.Status}, retryAfter: response.RetryAfter}
	switch response.Status {
	case http.StatusOK:
		body, err := readBody(response.Body, c.config.MaxBytes)
		if err != nil {
			result.Err = err
			return result
		}
		result.Size = len(body)
		result.links = Links(body)
	case http.StatusMovedPermanently, http.StatusFound, http.StatusSeeOther,
		http.StatusTemporaryRedirect, http.StatusPermanentRedirect:
		result.links = []string{response.Location}
	}
	return result
}

func readBody(r io.Reader, maxBytes int) ([]byte, error) {
	// One extra byte reveals a body that is too large, without reading the rest of it.
	body, err := io.ReadAll(io.LimitReader(r, int64(maxBytes)+1))
	if len(body) > maxBytes {
		return nil, ErrTooLarge
	}
	return body, err
}
