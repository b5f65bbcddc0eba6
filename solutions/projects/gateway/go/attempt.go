package main

import (
	"context"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"time"
)

// On a reused connection, the transport would resend some failed requests by itself.
var transport = &http.Transport{DisableCompression: true, DisableKeepAlives: true}

var errAbandoned = errors.New("the client abandoned its request")

// A request is what the gateway sends to a backend.
type request struct {
	*http.Request
	trace trace
	user  string // empty for a service without auth
}

// An attempt is one call to one backend.
type attempt struct {
	status   int
	response *http.Response // nil if the status is the gateway's own
	cancel   context.CancelFunc
	refused  bool
	release  func()
}

// send waits for the head of the response. Unless it returns an error, the caller closes the attempt.
func send(r *request, address string, timeout time.Duration, release func()) (*attempt, error) {
	ctx, cancel := context.WithCancel(r.Context())
	out := r.Clone(ctx)
	out.RequestURI, out.URL.Scheme, out.URL.Host = "", "http", address
	out.Header.Set("Traceparent", r.trace.newTraceparent())
	// A deadline on the context would also cut off the response's body.
	timer := time.AfterFunc(timeout, cancel)
	response, err := transport.RoundTrip(out)
	timedOut := !timer.Stop()

	a := &attempt{cancel: cancel, release: release}
	switch {
	case err == nil && !timedOut:
		a.status, a.response = response.StatusCode, response
	case r.Context().Err() != nil || errors.Is(err, errAbandoned):
		a.close()
		return nil, errAbandoned
	case timedOut:
		a.status = http.StatusGatewayTimeout
	default:
		log.Printf("%s %s: %v", r.Method, r.URL, err)
		a.status = http.StatusBadGateway
		var netErr *net.OpError
		a.refused = errors.As(err, &netErr) && netErr.Op == "dial"
	}
	return a, nil
}

func (a *attempt) close() {
	a.cancel()
	if a.response != nil {
		a.response.Body.Close()
	}
	a.release()
}

// An uploadReader marks a body's errors as the client's, so that the backend isn't blamed.
type uploadReader struct{ io.ReadCloser }

func (r uploadReader) Read(block []byte) (int, error) {
	n, err := r.ReadCloser.Read(block)
	if err != nil && err != io.EOF {
		err = errAbandoned
	}
	return n, err
}
