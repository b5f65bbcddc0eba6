package fetcher

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
)

// IsPublic reports whether users may reach an address.
func IsPublic(addr netip.Addr) bool {
	// Contains never matches a mapped address to an IPv4 prefix, or a zoned address to any prefix.
	addr = addr.Unmap().WithZone("")
	for _, prefix := range Internal {
		if prefix.Contains(addr) {
			return false
		}
	}
	return addr.IsValid()
}

// CheckURL rejects a URL that is unsafe wherever its host leads.
func CheckURL(u *url.URL) error {
	switch port := u.Port(); {
	case u.Scheme != "http" && u.Scheme != "https":
		return fmt.Errorf("%w: the scheme is %q", ErrBlocked, u.Scheme)
	case u.Hostname() == "" || u.User != nil:
		return fmt.Errorf("%w: the URL needs a host and no credentials", ErrBlocked)
	case port != "" && port != "80" && port != "443":
		return fmt.Errorf("%w: the port is %s", ErrBlocked, port)
	}
	return nil
}

// Dial opens the connection for each request. The address is the URL's "host:port".
func Dial(ctx context.Context, network Network, address string) (net.Conn, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}

	addrs, err := network.Lookup(ctx, host)
	if err != nil {
		return nil, err
	}

	// Check the addresses instead of the name, because anyone can point a DNS name at an internal one.
	isInternal := func(addr netip.Addr) bool { return !IsPublic(addr) }
	if len(addrs) == 0 || slices.ContainsFunc(addrs, isInternal) {
		return nil, fmt.Errorf("%w: %s is not a public host", ErrBlocked, host)
	}

	// Connecting by name would cause a second lookup, whose result nobody has checked (DNS rebinding).
	return network.Connect(ctx, net.JoinHostPort(addrs[0].String(), port))
}

// CheckRedirect decides whether the client may send next. via holds the requests that it has sent so far.
func CheckRedirect(next *http.Request, via []*http.Request) error {
	if len(via) > MaxRedirects {
		return fmt.Errorf("%w: too many redirects", ErrBlocked)
	}

	// The remote server chooses the target, so it is as untrusted as the original URL.
	return CheckURL(next.URL)
}

// ReadBody returns the whole body of a response.
func ReadBody(body io.Reader) ([]byte, error) {
	// The extra byte tells a body that just fits from one that was cut off.
	data, err := io.ReadAll(io.LimitReader(body, MaxBytes+1))
	if len(data) > MaxBytes {
		return nil, fmt.Errorf("%w: the picture is too large", ErrBlocked)
	}
	return data, err
}
