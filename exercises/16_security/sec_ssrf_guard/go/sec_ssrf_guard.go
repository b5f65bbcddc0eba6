// # Fix SSRF in a fetcher for user-supplied URLs
//
// Your service downloads profile pictures from URLs that users submit. It already blocks internal
// hosts, yet a bug bounty report shows your admin page saved as someone's picture. This is
// server-side request forgery (SSRF). Read how `fetch.go` sets up its `http.Client`, and then
// implement the fixes in this file. To reject something, return an error that matches `ErrBlocked`.
//
// 1. An address is public if it is valid and isn't in one of the `Internal` networks.
// 2. An IPv4-mapped address (`::ffff:10.0.0.5`) counts as the IPv4 address in it, and an IPv6 zone
//    (the `%eth0` in `fe80::1%eth0`) makes no difference.
// 3. `CheckURL` accepts a URL if it uses `http` or `https`, has a hostname but no credentials, and
//    has no port other than 80 or 443.
// 4. `Dial` rejects a host that has no addresses, or any address that isn't public, without
//    connecting.
// 5. Otherwise, it connects to the first address that it validated, even if a second DNS lookup
//    would return another one.
// 6. `Dial` passes `ctx` to the `Network`, and returns its errors.
// 7. Rule 3 also applies to the target of each redirect.
// 8. Follow up to `MaxRedirects` redirects, and reject the next one.
// 9. `ReadBody` rejects a body of more than `MaxBytes`, and reads at most 64 KiB beyond that limit.
// 10. If a read fails, it returns that error.
//
// Example: `http://pics.example/go` has a public address and redirects to `http://admin.example/`,
// which resolves to 127.0.0.1. One connection is made, and `Fetch` returns `ErrBlocked`.
//
// How it's tested: a fake `Network` records your calls. It opens no sockets, so all addresses are
// just data, and documentation ranges such as 203.0.113.0/24 stand in for the internet. The tests
// refuse to call code that could use the real network, such as `net.Dial`, `net.LookupIP` or
// `http.Get`.

package fetcher

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
)

// IsPublic reports whether users may reach an address.
func IsPublic(addr netip.Addr) bool {
	// TODO step 1: classify any IPv4 or IPv6 address correctly
	return !addr.IsLoopback() && !addr.IsPrivate()
}

// CheckURL rejects a URL that is unsafe wherever its host leads.
func CheckURL(u *url.URL) error {
	// TODO step 2: replace this denylist
	if u.Scheme == "file" || u.Host == "localhost" {
		return ErrBlocked
	}
	return nil
}

// Dial opens the connection for each request. The address is the URL's "host:port".
func Dial(ctx context.Context, network Network, address string) (net.Conn, error) {
	// TODO step 3: validate the address that the connection really goes to
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	if addr, err := netip.ParseAddr(host); err == nil && !IsPublic(addr) {
		return nil, ErrBlocked
	}
	return network.Connect(ctx, address)
}

// CheckRedirect decides whether the client may send next. via holds the requests that it has sent so far.
func CheckRedirect(next *http.Request, via []*http.Request) error {
	// TODO step 4: don't trust a redirect any more than the user
	return nil
}

// ReadBody returns the whole body of a response.
func ReadBody(body io.Reader) ([]byte, error) {
	// TODO step 5: keep a huge response from exhausting your memory
	data, err := io.ReadAll(body)
	if len(data) > MaxBytes {
		return nil, fmt.Errorf("%w: the picture is too large", ErrBlocked)
	}
	return data, err
}
