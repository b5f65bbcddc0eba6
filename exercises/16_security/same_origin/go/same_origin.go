// # Same-origin check for URLs
//
// After login, your service redirects the user to a URL supplied in the request. To avoid an open
// redirect, it should do so only if that URL has the same origin as your service. Write the
// comparison.
//
// 1. Two URLs have the same origin if their scheme, hostname and port are all equal.
// 2. Hostnames are case-insensitive.
// 3. The port defaults to 80 for `http` and 443 for `https`.
// 4. A URL with any other scheme, or without a hostname, matches no URL, not even itself.
//
// ```text
// https://a.example/notes   https://A.example:443/login   true
// https://a.example         https://a.example:8443        false
// file:///notes.html        file:///notes.html            false
// ```
//
// How it's tested: the tests compare every pair from a list of URLs, which come from `url.Parse`.
// Hostnames are ASCII, and ports have no leading zeros.

package origin

import "net/url"

// SameOrigin reports whether a and b have the same origin. It modifies neither.
func SameOrigin(a, b *url.URL) bool {
	panic("step 1: compare the scheme, hostname and port")
}
