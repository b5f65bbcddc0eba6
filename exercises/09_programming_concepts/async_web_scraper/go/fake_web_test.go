package crawler_test

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/url"
	"sync"
	"sync/atomic"
	"time"

	. "exercises/09_programming_concepts/async_web_scraper/go"
	"kit/turns"
)

var errReset = errors.New("connection reset")

// A reply takes one second for its headers, and bodyTime for its body.
type reply struct {
	status     int // Zero makes Get fail.
	location   string
	retryAfter time.Duration
	body       string
	bodyTime   time.Duration
	readErr    error // Replaces io.EOF.
}

func linksTo(links ...string) reply {
	r := reply{status: 200}
	for _, link := range links {
		r.body += `<a href="` + link + `">`
	}
	return r
}

// A site has each URL's replies. The last one repeats, and any other URL is an empty page.
type site map[string][]reply

type fakeWeb struct {
	site           site
	start          time.Time
	beforeResponse func(address string)

	mu        sync.Mutex
	requests  map[string][]float64 // The seconds at which each URL was requested.
	inFlight  map[string]int       // By host, and under "" for all hosts.
	peak      map[string]int
	bytesRead int
}

func newWeb(s site) *fakeWeb {
	return &fakeWeb{site: s, start: time.Now(), beforeResponse: func(string) {},
		requests: map[string][]float64{}, inFlight: map[string]int{}, peak: map[string]int{}}
}

func (w *fakeWeb) Get(ctx context.Context, address string) (*Response, error) {
	r := w.nextReply(address)
	w.count(address, 1)
	if err := turns.Sleep(ctx, time.Second); err != nil || r.status == 0 {
		w.count(address, -1)
		return nil, cmp.Or(err, errReset)
	}
	w.beforeResponse(address)
	b := &body{web: w, ctx: ctx, address: address, reply: r}
	return &Response{Status: r.status, Location: r.location, RetryAfter: r.retryAfter, Body: b}, nil
}

func (w *fakeWeb) nextReply(address string) reply {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.requests[address] = append(w.requests[address], time.Since(w.start).Seconds())
	// Pages lose their links eventually, so that a crawler that goes in circles still returns.
	if replies, n := w.site[address], len(w.requests[address]); len(replies) > 0 && n < 10 {
		return replies[min(n, len(replies))-1]
	}
	return linksTo()
}

func (w *fakeWeb) count(address string, change int) {
	host := "invalid"
	if parsed, err := url.Parse(address); err == nil {
		host = cmp.Or(parsed.Hostname(), host)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, key := range []string{"", host} {
		w.inFlight[key] += change
		w.peak[key] = max(w.peak[key], w.inFlight[key])
	}
}

type body struct {
	web     *fakeWeb
	ctx     context.Context
	address string
	reply   reply
	closed  atomic.Bool
}

// Read returns short chunks, and the last one together with its error, as io.Reader allows.
func (b *body) Read(buffer []byte) (int, error) {
	if b.closed.Load() {
		return 0, errors.New("read on a closed body")
	}
	r := &b.reply
	if err := turns.Sleep(b.ctx, r.bodyTime); err != nil {
		return 0, err
	}
	n := copy(buffer, r.body[:min(len(r.body), 25)])
	r.body, r.bodyTime = r.body[n:], 0
	b.web.mu.Lock()
	defer b.web.mu.Unlock()
	b.web.bytesRead += n
	if r.body == "" {
		return n, cmp.Or(r.readErr, io.EOF)
	}
	return n, nil
}

func (b *body) Close() error {
	turns.Yield()
	if !b.closed.Swap(true) {
		b.web.count(b.address, -1)
	}
	return nil
}
