package crawler

import (
	"context"
	"io"
	"strings"
	"time"
)

// A Client is a simplified http.Client that doesn't follow redirects. It is safe for concurrent use.
type Client interface {
	// Get returns either a response or an error. Once ctx is done, Get and the body's Read both fail.
	Get(ctx context.Context, address string) (*Response, error)
}

// A Response always has a body, whatever its status.
type Response struct {
	Status     int
	Location   string        // Empty without a Location header.
	RetryAfter time.Duration // Zero without a Retry-After header.
	Body       io.ReadCloser
}

// Links returns the value of each href attribute in body.
func Links(body []byte) []string {
	var links []string
	for _, rest := range strings.Split(string(body), `href="`)[1:] {
		if link, _, ok := strings.Cut(rest, `"`); ok {
			links = append(links, link)
		}
	}
	return links
}
