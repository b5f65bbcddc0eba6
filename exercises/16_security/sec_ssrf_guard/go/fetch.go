package fetcher

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
)

const (
	MaxRedirects = 3
	MaxBytes     = 100_000
)

// ErrBlocked means that a URL isn't safe to fetch.
var ErrBlocked = errors.New("blocked")

// Internal lists the networks that users must not reach.
var Internal = []netip.Prefix{
	netip.MustParsePrefix("0.0.0.0/8"), // On Linux, 0.0.0.0 reaches this machine.
	netip.MustParsePrefix("10.0.0.0/8"),
	netip.MustParsePrefix("100.64.0.0/10"),
	netip.MustParsePrefix("127.0.0.0/8"),
	netip.MustParsePrefix("169.254.0.0/16"),
	netip.MustParsePrefix("172.16.0.0/12"),
	netip.MustParsePrefix("192.168.0.0/16"),
	netip.MustParsePrefix("::/127"), // The unspecified and loopback addresses.
	netip.MustParsePrefix("fc00::/7"),
	netip.MustParsePrefix("fe80::/10"),
}

// A Network stands for a net.Resolver and a net.Dialer.
type Network interface {
	// Lookup returns the addresses of a hostname, or of an IP address in any notation.
	Lookup(ctx context.Context, host string) ([]netip.Addr, error)
	// Connect opens a TCP connection to "host:port". If the host is a name, Connect looks it up.
	Connect(ctx context.Context, address string) (net.Conn, error)
}

// Fetch downloads a URL that a user has submitted.
func Fetch(ctx context.Context, network Network, rawURL string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, rawURL, nil)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrBlocked, err)
	}
	if err := CheckURL(request.URL); err != nil {
		return nil, err
	}
	client := &http.Client{
		CheckRedirect: CheckRedirect,
		// This transport has no proxy. It uses the URL's host for the Host header and for TLS,
		// whichever address Dial connects to.
		Transport: &http.Transport{
			DisableKeepAlives: true,
			DialContext: func(ctx context.Context, _, address string) (net.Conn, error) {
				return Dial(ctx, network, address)
			},
		},
	}
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the server responded with status %d", response.StatusCode)
	}
	return ReadBody(response.Body)
}
