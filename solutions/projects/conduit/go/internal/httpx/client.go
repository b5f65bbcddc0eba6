package httpx

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"time"

	"conduit/internal/tracing"
)

const maxResponseBytes = 1 << 20

// Client calls another service, and leaves retries to its caller. It is safe for concurrent use.
type Client struct {
	client *http.Client
}

// Response is the result of a call. Its Status is 0 if no response arrived.
type Response struct {
	Status int
	Body   []byte
}

// Retryable reports whether the status means that a later attempt may succeed.
func (r Response) Retryable() bool {
	return r.Status == 0 || r.Status == http.StatusTooManyRequests || r.Status/100 == 5
}

// NewClient returns a client whose timeout covers a whole call, from connecting to reading the body.
func NewClient(timeout time.Duration) *Client {
	transport := http.DefaultTransport.(*http.Transport).Clone()
	// With the default of 2, most concurrent calls would need a new connection.
	transport.MaxIdleConnsPerHost = 32
	return &Client{client: &http.Client{
		Transport: transport,
		Timeout:   timeout,
		// Following a 302 would turn a POST into a GET, whose 200 would look like success.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
}

// PostJSON sends body with an Idempotency-Key header. Its results are those of Do.
func (c *Client) PostJSON(ctx context.Context, url, idempotencyKey string, body any) (Response, error) {
	data, err := json.Marshal(body)
	if err != nil {
		return Response{}, fmt.Errorf("encode the request: %w", err)
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(data))
	if err != nil {
		return Response{}, err
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("Idempotency-Key", idempotencyKey)
	// With that header and a body that it can rewind, net/http would silently resend the request
	// when a reused connection breaks.
	req.GetBody = nil
	return c.Do(req)
}

// Get sends a GET request with these headers, which may be nil. Its results are those of Do.
func (c *Client) Get(ctx context.Context, url string, header http.Header) (Response, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return Response{}, err
	}
	maps.Copy(req.Header, header)
	return c.Do(req)
}

// Do sends a request and reads the response. No status counts as an error. If the body is
// incomplete, Do returns the status along with the error.
func (c *Client) Do(req *http.Request) (Response, error) {
	tracing.FromContext(req.Context()).Inject(req.Header)
	resp, err := c.client.Do(req)
	if err != nil {
		return Response{}, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxResponseBytes))
	return Response{Status: resp.StatusCode, Body: body}, err
}
