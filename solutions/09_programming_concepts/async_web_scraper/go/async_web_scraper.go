package crawler

import (
	"cmp"
	"context"
	"errors"
	"io"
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
	c.visits.Wait()
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return c.pages, nil
}

type semaphore chan struct{}

type crawl struct {
	client  Client
	config  Config
	total   semaphore
	perHost map[string]semaphore
	visits  sync.WaitGroup

	mu    sync.Mutex
	pages map[string]Page // A URL has an entry from the moment that it is claimed.
}

// follow starts to visit target, unless it is out of scope or already claimed.
func (c *crawl) follow(ctx context.Context, target *url.URL) {
	target.Fragment = ""
	isWeb := target.Scheme == "http" || target.Scheme == "https"
	if !isWeb || c.perHost[target.Hostname()] == nil || !c.claim(target.String()) {
		return
	}
	c.visits.Go(func() {
		result := c.visit(ctx, target)
		c.mu.Lock()
		c.pages[target.String()] = result.Page
		c.mu.Unlock()
		for _, link := range result.links {
			if next, err := target.Parse(link); err == nil {
				c.follow(ctx, next)
			}
		}
	})
}

func (c *crawl) claim(address string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, seen := c.pages[address]; seen || len(c.pages) >= c.config.MaxPages {
		return false
	}
	c.pages[address] = Page{}
	return true
}

type fetched struct {
	Page
	links      []string
	retryAfter time.Duration
}

func (c *crawl) visit(ctx context.Context, target *url.URL) fetched {
	backoff := c.config.Backoff
	for attempt := 1; ; attempt++ {
		result := c.fetch(ctx, target)
		if result.Status != 503 || attempt == c.config.Attempts {
			return result
		}
		select {
		case <-time.After(cmp.Or(result.retryAfter, backoff)):
		case <-ctx.Done():
			return result
		}
		backoff *= 2
	}
}

func (c *crawl) fetch(ctx context.Context, target *url.URL) (result fetched) {
	// The host comes first, so that a URL doesn't hold a global slot while it waits for a busy host.
	for _, limit := range []semaphore{c.perHost[target.Hostname()], c.total} {
		select {
		case limit <- struct{}{}:
			defer func() { <-limit }()
		case <-ctx.Done():
			return fetched{Page: Page{Err: ctx.Err()}}
		}
	}
	response, err := c.client.Get(ctx, target.String())
	if err != nil {
		return fetched{Page: Page{Err: err}}
	}
	defer response.Body.Close()

	result.Status, result.retryAfter = response.Status, response.RetryAfter
	switch response.Status {
	case 200:
		body, err := io.ReadAll(io.LimitReader(response.Body, int64(c.config.MaxBytes)+1))
		if len(body) > c.config.MaxBytes {
			result.Err = ErrTooLarge
		} else if err != nil {
			result.Err = err
		} else {
			result.Size, result.links = len(body), Links(body)
		}
	case 301, 302, 303, 307, 308:
		result.links = []string{response.Location}
	}
	return result
}
